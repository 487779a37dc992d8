package io.github.reactiveraft.reach;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MutantsCommandTest {

    private final SampleProject sample;

    MutantsCommandTest(@TempDir Path root) throws IOException {
        sample = new SampleProject(root);
    }

    @Test
    void killsAMutantReportsASurvivorAndResumes() throws IOException {
        String line = SampleProject.onlyLine("if (amount > balance)");
        sample.addTest("AccountTest", "account.withdraw(4)", "!account.withdraw(11)");
        sample.reach("directed-tests");

        assertThat(sample.tryMutants(line, "--no-dense-seeds"))
                .as(sample.progress())
                .isEqualTo(1);
        String report = sample.output();
        assertThat(report)
                .containsSubsequence(
                        "SURVIVED", "Account.java:7", "if (amount > balance) {", "changed conditional boundary")
                .containsPattern("[1-9] killed, 1 survived");

        sample.tryMutants(line, "--no-dense-seeds");
        assertThat(sample.output()).isEqualTo(report);
        assertThat(sample.progress().lines()).allMatch(progress -> progress.endsWith("(0.0 s)"));
    }

    @Test
    @Tag("slow")
    void survivorMeetsANewTestUnlessItIsListedAsHarmless() throws IOException {
        String line = SampleProject.onlyLine("if (amount > balance)");
        sample.addTest("AccountTest", "account.withdraw(4)", "!account.withdraw(11)");
        sample.reach("directed-tests");
        sample.tryMutants(line, "--no-dense-seeds");
        String entry = Files.readString(sample.project().root().resolve("verification/target/reach/survivors.txt"));

        Files.writeString(sample.project().harmlessMutants(), entry.replace("reason:", "reason: Nobody minds."));
        assertThat(sample.tryMutants(line)).isZero();
        assertThat(sample.output()).contains("0 survived, 1 listed as harmless");

        Files.writeString(sample.project().harmlessMutants(), "");
        sample.addTest("BoundaryTest", "account.withdraw(10)");
        sample.reach("directed-tests");
        assertThat(sample.tryMutants(line)).isZero();
        assertThat(sample.progress()).contains("changed conditional boundary; BoundaryTest.check0");
    }

    @Test
    @Tag("slow")
    void denseSeedsKillWhatNoTestExecutes() throws IOException {
        sample.addTest("AccountTest", "account.withdraw(4)");
        sample.reach("directed-tests");

        sample.tryMutants(SampleProject.onlyLine("return isForeign"));

        assertThat(sample.progress())
                .containsPattern("KILLED .* with 0; the dense seeds: a finding")
                .containsPattern("SURVIVED .* no test executes the line, and the dense seeds pass");
    }

    @Test
    @Tag("slow")
    void endlessLoopIsKilledByItsProcessorTime() throws IOException {
        sample.addTest("AccountTest", "account.drain() == 10");
        sample.reach("directed-tests");

        assertThat(sample.tryMutants(SampleProject.onlyLine("return false;"))).isZero();

        assertThat(sample.progress()).containsPattern("KILLED .* not done after \\d+ s");
    }

    @Test
    void refusesToRunWithoutRecordings() {
        assertThat(sample.tryMutants()).isEqualTo(2);
        assertThat(sample.progress()).contains("Run scripts/reach first.");
    }
}
