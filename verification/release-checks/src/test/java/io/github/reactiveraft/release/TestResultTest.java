package io.github.reactiveraft.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.release.TestResult.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TestResultTest {

    @Test
    void reportGivesEachOutcomeToTheTopLevelClassAndTheBareMethod(@TempDir Path directory) throws IOException {
        Path report = Files.writeString(directory.resolve("TEST-sum.xml"), """
                <testsuite name="io.github.reactiveraft.api.SumTest$Large">
                  <testcase name="adds"><system-out>failure</system-out></testcase>
                  <testcase name="rounds(int)[2]"><failure><![CDATA[expected: 1
                     but was: 2]]></failure></testcase>
                  <testcase name=""><error>java.io.IOException</error></testcase>
                  <testcase name="draws{Path}"><skipped/></testcase>
                </testsuite>
                """);

        assertThat(TestResult.in(report))
                .containsExactly(
                        new TestResult("api.SumTest", "adds", Outcome.PASSED, ""),
                        new TestResult("api.SumTest", "rounds", Outcome.FAILED, "expected: 1 but was: 2"),
                        new TestResult("api.SumTest", "", Outcome.FAILED, "java.io.IOException"),
                        new TestResult("api.SumTest", "draws", Outcome.SKIPPED, ""));
    }
}
