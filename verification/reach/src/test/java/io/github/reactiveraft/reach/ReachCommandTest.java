package io.github.reactiveraft.reach;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ReachCommandTest {

    private final SampleProject sample;

    ReachCommandTest(@TempDir Path root) throws IOException {
        sample = new SampleProject(root);
        sample.addTest("AccountTest", "account.drain() == 10");
    }

    @Test
    void passesOnlyIfEachUntakenBranchHasAReason() throws IOException {
        Path results = sample.project().root().resolve("verification/target/reach");

        assertThat(sample.reach()).isEqualTo(1);
        assertThat(sample.output())
                .containsPattern("accounts +12 +8.3 % +58.3 % +4 +2")
                .contains("Account.java:17: 1 of 2 branches untaken: return isForeign ? 3 : 1;");
        assertThat(results.resolve("html/all/index.html")).exists();

        String entries = Files.readString(results.resolve("untaken.txt"));
        Files.writeString(sample.project().untakenBranches(), entries.replace("reason:", "reason: Nobody minds."));
        assertThat(sample.reach("--report")).isZero();

        sample.addTest("FeeTest", "account.fee(true) == 3");
        assertThat(sample.reach()).isZero();
        assertThat(sample.output()).contains("Stale entry: bank.Account#fee");
        assertThat(sample.progress().lines()).singleElement().asString().contains("FeeTest");
    }

    @Test
    void failedTestTakesNoBranch() throws IOException {
        sample.addTest("FeeTest", "account.fee(true) == 4", "account.fee(false) == 1");

        sample.reach("directed-tests");

        assertThat(sample.output()).contains("Failed: FeeTest.check0", "1 of 2 branches untaken: return isForeign");
    }

    @Test
    void changedClassIsRecordedAgain() throws IOException {
        sample.reach("directed-tests");
        sample.compileAccount("\n" + SampleProject.ACCOUNT);

        sample.reach("directed-tests", "--new");
        assertThat(sample.output()).contains("1 of 1 recorded, 1 outdated", "which have changed: Account");

        sample.reach("directed-tests");
        assertThat(sample.output()).contains("1 of 1 recorded, 0 outdated").doesNotContain("which have changed");
    }
}
