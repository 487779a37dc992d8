package io.github.reactiveraft.test.arch;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.session.ProblemCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Each problem code is named by a test of a class {@code …AdviceTest}, which follows the advice of that problem. */
class AdviceCoverageTest {

    private static final Pattern TEST_METHOD = Pattern.compile("(?sm)^    @(Parameterized)?Test$.*?^    }$");

    /** The tests that follow an advice beside the fixture that they need. */
    private static final Map<ProblemCode, String> ELSEWHERE = Map.of(
            ProblemCode.UNKNOWN_HOST, "RealAddressesTest#hostNameThatNobodyKnows",
            ProblemCode.WRONG_ADDRESS, "RealAddressesTest#portOfAnotherMember",
            ProblemCode.NOT_A_MEMBER, "RealAddressesTest#portOfAnotherProgram",
            ProblemCode.TLS, "MemberIdentityTest#memberWithTheRightCertificateIsAccepted",
            ProblemCode.CERTIFICATE_EXPIRING, "TlsFilesTest#certificateThatExpiresSoonIsAWarningUntilItIsRenewed",
            ProblemCode.JOURNAL_KEPT, "HostJournalTest#emptyDirectoryInPlaceOfAMovedOneDoesNotEndItsJournal",
            ProblemCode.DISK_LOW, "ClusterReportTest#lowDiskEndsWhenSpaceIsFreed");

    @Test
    void eachCodeHasATestThatFollowsItsAdvice() throws IOException {
        String tests = testsOf("AdviceTest.java");
        Set<ProblemCode> untested = EnumSet.allOf(ProblemCode.class);
        untested.removeIf(
                code -> Pattern.compile("\\b" + code + "\\b").matcher(tests).find());

        // Its advice is that of another release.
        untested.remove(ProblemCode.OTHER);

        assertThat(untested).containsExactlyInAnyOrderElementsOf(ELSEWHERE.keySet());
    }

    @Test
    void testsElsewhereExist() throws IOException {
        for (String test : ELSEWHERE.values()) {
            int hash = test.indexOf('#');
            assertThat(testsOf(test.substring(0, hash) + ".java")).contains("void " + test.substring(hash + 1) + "(");
        }
    }

    private static String testsOf(String ending) throws IOException {
        StringBuilder all = new StringBuilder();
        for (Path file : TidyTest.sources()
                .filter(source -> source.toString().endsWith(ending))
                .toList()) {
            all.append(TEST_METHOD
                    .matcher(Files.readString(file))
                    .results()
                    .map(MatchResult::group)
                    .collect(Collectors.joining("\n")));
        }
        return all.toString();
    }
}
