package io.github.reactiveraft.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.host.GroupStatus;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Flux;

/** The offline commands on the files of a busy host, as a crash leaves them. */
@Tag("slow")
@Timeout(120)
class HostJournalTest extends HostFixture {

    private static final List<String> GROUPS = List.of("a", "b");

    private void createGroups(int hostCount) {
        electionTimeout = ABOVE_ANY_PAUSE;
        bootstrap(hostCount);
        GROUPS.forEach(name -> raft("groups create --kind echo --replicas " + hostCount + " " + name)
                .done());
    }

    /** Returns an acknowledged value of the group "a" which on h1 only the journal has. */
    private String writeIntoJournal() throws IOException {
        var clients =
                GROUPS.stream().map(name -> first().group(name, new Echo())).toList();
        for (int round = 0; ; round++) {
            String value = "value-" + round + "-";
            Flux.fromIterable(clients).flatMap(client -> client.submit(value)).blockLast(LIMIT);
            boolean isInSegment = false;
            for (Path segment : files(replica(1, "a"), "segment-")) {
                isInSegment |=
                        Files.readString(segment, StandardCharsets.ISO_8859_1).contains(value);
            }
            if (!isInSegment) {
                return value;
            }
        }
    }

    /** {@code Files.walk} would fail if the running host renamed a temporary file meanwhile. */
    private static List<Path> files(Path path, String prefix) {
        Stream<Path> own = Stream.of(path)
                .filter(file -> String.valueOf(file.getFileName()).startsWith(prefix));
        Stream<Path> below = Stream.ofNullable(path.toFile().list())
                .flatMap(Stream::of)
                .flatMap(name -> files(path.resolve(name), prefix).stream());
        return Stream.concat(own, below).toList();
    }

    /** Copies the running host h1 to "crashed", stops all hosts, and returns the copy of the group "a". */
    private Path crash() throws IOException {
        Path host = root.resolve("h1");
        Path copy = root.resolve("crashed").resolve(host.relativize(replica(1, "a")));
        for (Path file : files(host, "")) {
            if (!file.toString().endsWith(".tmp")) {
                Files.copy(file, root.resolve("crashed").resolve(host.relativize(file)));
            }
        }
        List.copyOf(running.keySet()).forEach(this::stop);
        return copy;
    }

    @Test
    void inspectionAndStartFindTheJournalOrSayThatItIsMissing() throws IOException {
        createGroups(1);
        String value = writeIntoJournal();
        Path stopped = replica(1, "a");
        Path crashed = crash();

        assertThat(files(root.resolve("h1"), ""))
                .noneMatch(file -> root.relativize(file).toString().contains("journal"));
        assertThat(raft("log dump " + crashed).done().lines())
                .hasSameSizeAs(raft("log dump " + stopped).done().lines().toList());
        raft("log verify DIR/crashed").done();

        Path journal = files(root.resolve("crashed"), "journal-").get(0);
        Files.move(journal, root.resolve("aside"));
        Run verified = raft("log verify " + crashed);
        assertThat(verified.failed(1) + verified.out()).contains(journal + ", which is missing");
        start(1, root.resolve("crashed"));
        until(now -> Optional.ofNullable(now.groups().get("a"))
                .flatMap(GroupStatus::problem)
                .orElse("")
                .contains("which is missing"));
        stop(1);

        Files.move(root.resolve("aside"), journal);
        start(1, root.resolve("crashed"));
        assertThat(read("a")).isEqualTo(value);
    }

    @Test
    void emptyDirectoryInPlaceOfAMovedOneDoesNotEndItsJournal() throws IOException {
        createGroups(1);
        String value = writeIntoJournal();
        Path crashed = crash();
        Path journal = files(root.resolve("crashed"), "journal-").get(0);
        Files.move(crashed, root.resolve("aside"));

        start(1, root.resolve("crashed"));
        until(now -> now.problems().stream().anyMatch(problem -> problem.contains("keeps the journal " + journal)));
        assertThat(read("b")).isEqualTo(value);
        stop(1);
        Files.move(crashed, root.resolve("empty"));
        Files.move(root.resolve("aside"), crashed);
        start(1, root.resolve("crashed"));

        assertThat(read("a")).isEqualTo(value);
        until(now -> Files.notExists(journal) && now.problems().isEmpty());
    }

    @Test
    void recoveryFromOneHostKeepsWhatOnlyItsJournalHas() throws IOException {
        createGroups(2);
        String value = writeIntoJournal();
        crash();

        raft("log unsafe-recover-host DIR/crashed --accept-data-loss").done();
        start(1, root.resolve("crashed"));

        assertThat(read("a")).isEqualTo(value);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onlyVoterGoesOnWithoutItsJournalUnderANewId(boolean isMarkDeleted) throws IOException {
        createGroups(1);
        String value = writeIntoJournal();
        Optional<ClusterId> formerId = clusterIdOf("a");
        Path imported = root.resolve("crashed/import/a");
        Path crashed = crash();
        Files.createDirectories(root.resolve("crashed/import"));
        Files.move(crashed, imported);
        Files.delete(files(root.resolve("crashed"), "journal-").get(0));
        if (isMarkDeleted) {
            Files.delete(imported.resolve("needs-journal"));
        }

        String report =
                raft("log unsafe-recover --accept-data-loss " + imported).done();
        start(1, root.resolve("crashed"));
        raft("groups unsafe-replace a --directory DIR/crashed --accept-data-loss")
                .done();

        assertThat(report.contains("which is missing")).isEqualTo(!isMarkDeleted);
        assertThat(read("a")).isNotEqualTo(value);
        assertThat(clusterIdOf("a")).isPresent().isNotEqualTo(formerId);
    }

    private Optional<ClusterId> clusterIdOf(String group) {
        return Optional.ofNullable(first().placement().groups().get(group)).flatMap(GroupStatus::clusterId);
    }
}
