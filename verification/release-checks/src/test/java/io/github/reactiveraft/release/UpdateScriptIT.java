package io.github.reactiveraft.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.processes.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the script that updates pods against a mock of kubectl, for a StatefulSet of three. */
class UpdateScriptIT {

    private static final Path SCRIPT =
            Path.of("../../deploy/kubernetes/update.sh").toAbsolutePath();

    /** Each line of the file "rounds" has the numbers of ready and of updated pods. No eviction is allowed. */
    private static final String MOCKS = """
            round=1
            sleep() { round=$((round + 1)); }
            kubectl() {
                case $* in
                    "get poddisruptionbudget "*) echo 1 ;;
                    "get statefulset "*) sed -n "${round}s/^/shop 2 2 new 3 /p" rounds | grep . ;;
                    "get pods "*controller-revision-hash*) echo raft-0 ;;
                    "get pods "*) printf %s "$(cat pods)" ;;
                    "create --raw "*) cat > /dev/null; echo "Error from server (TooManyRequests)" >&2; return 1 ;;
                    *) return 2 ;;
                esac
            }
            cd "$1"
            script=$2
            set -- raft
            . "$script"
            """;

    @TempDir
    Path directory;

    private final List<String> rounds = new ArrayList<>();

    private void stay(int roundCount, int ready, int updated) {
        rounds.addAll(Collections.nCopies(roundCount, ready + " " + updated));
    }

    private ChildProcess update(String pods) throws IOException {
        Files.write(directory.resolve("rounds"), rounds);
        Files.writeString(directory.resolve("pods"), pods);
        return ChildProcess.start(directory, List.of("sh", "-c", MOCKS, "sh", directory.toString(), SCRIPT.toString()));
    }

    @ParameterizedTest
    @ValueSource(strings = {" raft-0=False raft-1=True raft-2=False", " raft-0= raft-1=True"})
    void stopsAndNamesTwoPodsThatStayUnreadyOrAreMissing(String pods) throws IOException {
        stay(40, 1, 0);

        try (ChildProcess script = update(pods)) {
            assertThat(script.exitCode()).isEqualTo(1);
            assertThat(script.errLines()).anyMatch(line -> line.endsWith("are not ready: raft-0 raft-2"));
        }
    }

    @Test
    void waitsForElectionsAndForOnePodThatCatchesUp() throws IOException {
        stay(20, 0, 1);
        stay(40, 2, 1);
        stay(20, 0, 2);
        stay(1, 3, 3);

        try (ChildProcess script = update(" raft-0=True raft-1=True raft-2=False")) {
            assertThat(script.exitCode()).isZero();
            assertThat(script.errLines()).isEmpty();
            assertThat(script.outLines()).contains("1 of 3 pods are up to date, and 2 are ready; waiting for raft-2");
            assertThat(script.outLines()).endsWith("3 of 3 pods are up to date, and 3 are ready");
        }
    }
}
