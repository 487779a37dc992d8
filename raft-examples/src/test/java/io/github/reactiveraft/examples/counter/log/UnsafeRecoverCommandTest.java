package io.github.reactiveraft.examples.counter.log;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.HardState;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.Proposal;
import io.github.reactiveraft.api.spi.LogStorage;
import io.github.reactiveraft.api.spi.LogWrite;
import io.github.reactiveraft.api.spi.StorageIdentity;
import io.github.reactiveraft.core.storage.RaftStorage;
import io.github.reactiveraft.core.storage.StorageSettings;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** n1 and n2 of five nodes are left; n2 has the better log. */
class UnsafeRecoverCommandTest {

    private static final Path MANUAL = Path.of("..", "docs", "operate", "backups.md");
    private static final String CHAPTER = "## Recover from the loss of a majority";

    @TempDir
    private Path directory = Path.of("given by JUnit");

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @BeforeEach
    void twoAreLeft() {
        write("n1", 4);
        write("n2", 6);
    }

    private static StorageIdentity identity(String node) {
        Membership five = new Membership(new TreeSet<>(
                Stream.of("n1", "n2", "n3", "n4", "n5").map(NodeId::of).toList()));
        return new StorageIdentity("counter", "main", NodeId.of(node), five, node.hashCode(), 1024);
    }

    private LogStorage opened(String node) {
        LogStorage storage = RaftStorage.in(directory.resolve(node))
                .with(new StorageSettings(4096))
                .log();
        storage.open(identity(node));
        return storage;
    }

    private void write(String node, int count) {
        LogStorage storage = opened(node);
        EntryBatch entries = EntryBatch.encode(1, 3, 1_700_000_000_123L, Collections.nCopies(count, Proposal.noop()));
        storage.write(List.of(new LogWrite(HardState.INITIAL.inTerm(3, null), 0, entries)));
        storage.close();
    }

    /** Runs a line such as {@code counter log verify data/n1}. */
    private int run(String line) {
        out.getBuffer().setLength(0);
        err.getBuffer().setLength(0);
        String[] arguments = Stream.of(line.split(" ", -1))
                .skip(2)
                .map(word -> word.replace("data/", directory + "/"))
                .toArray(String[]::new);
        return new CommandLine(new LogCommand())
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(arguments);
    }

    private Path decision() {
        return directory.resolve("n2").resolve("recovery");
    }

    @Test
    void itTellsWhatMayBeLostAndChangesNothing() {
        assertThat(run("counter log unsafe-recover data/n1 data/n2")).isZero();

        assertThat(out.toString().lines())
                .containsExactly(
                        "Of the voters [n1, n2, n3, n4, n5], [n3, n4, n5] are missing.",
                        "The logs that are left: n1 up to entry 4 of term 3, n2 up to entry 6 of term 3.",
                        "n2 has the best one, in " + directory.resolve("n2") + ".",
                        "Its entries 1 to 6 may or may not have been acknowledged. All of them will be kept.",
                        "Entries that only missing members had are gone, even if they were acknowledged.",
                        "Members that come back later are refused. They have to start anew in empty directories.",
                        "If any of [n3, n4, n5] still has its directory on another machine, run this command there too.",
                        "If a majority of the voters is left with the same cluster id, only start them: nothing is lost.",
                        "Otherwise recover on one machine only: the one with the highest term, and then the highest entry.",
                        "Nothing was changed. To go on from n2 alone, add --accept-data-loss.");
        assertThat(err.toString()).isEmpty();
        assertThat(decision()).doesNotExist();
    }

    @Test
    void onlyVoterThatHasLostTheEndOfItsLogIsToldSoAndHowToGoOn() throws IOException {
        Membership alone = new Membership(new TreeSet<>(List.of(NodeId.of("n9"))));
        LogStorage storage = RaftStorage.in(directory.resolve("n9"))
                .with(new StorageSettings(4096))
                .log();
        storage.open(new StorageIdentity("counter", "main", NodeId.of("n9"), alone, 9, 1024));
        for (String command : List.of("kept", "lost")) {
            Proposal entry = Proposal.command(Bytes.of(command.getBytes(ISO_8859_1)));
            EntryBatch entries = EntryBatch.encode(command.equals("kept") ? 1 : 2, 3, 0, List.of(entry));
            storage.write(List.of(new LogWrite(HardState.INITIAL.inTerm(3, null), 0, entries)));
        }
        storage.close();
        Path segment = directory.resolve("n9").resolve("segment-0000000001-0000000000000000001.log");
        byte[] bytes = Files.readAllBytes(segment);
        Arrays.fill(bytes, new String(bytes, ISO_8859_1).indexOf("lost"), bytes.length, (byte) 0);
        Files.write(segment, bytes);

        assertThat(run("counter log unsafe-recover data/n9")).isZero();
        assertThat(out.toString())
                .contains(
                        "n9 up to entry 1 ",
                        "The log of n9 is damaged, and has lost its end. It lacks the entries 2 to 2 ",
                        "If any other member has a leader, do not recover",
                        "add --accept-data-loss")
                .doesNotContain("Start n9");
        assertThat(run("counter log unsafe-recover data/n9 --json")).isZero();
        assertThat(JsonMapper.shared()
                        .readTree(out.toString())
                        .at("/survivors/0/lostEnd/firstIndex")
                        .asLong())
                .isEqualTo(2);
        assertThat(run("counter log verify data/n9")).isNotZero();

        assertThat(run("counter log unsafe-recover data/n9 --accept-data-loss")).isZero();
        assertThat(out.toString()).contains("Start n9 now");
        assertThat(run("counter log verify data/n9")).isZero();
    }

    @Test
    void damagedLogCountsUpToItsGapAlsoAfterAStartAndIsCleanOnceRepaired() throws IOException {
        append("n2", 7, "lost");
        append("n2", 8, "stranded");
        Path segment = directory.resolve("n2").resolve("segment-0000000001-0000000000000000001.log");
        byte[] bytes = Files.readAllBytes(segment);
        bytes[new String(bytes, ISO_8859_1).indexOf("lost")] ^= 1;
        Files.write(segment, bytes);
        opened("n2").close();

        assertThat(run("counter log unsafe-recover data/n1 data/n2")).isZero();
        assertThat(out.toString()).contains("n2 up to entry 6 ", "lacks the entries 7 to 8", "n2 has the best one");

        append("n2", 7, "lost");
        append("n2", 8, "stranded");
        assertThat(run("counter log verify data/n2")).isZero();
        assertThat(out.toString()).contains("nothing is lost").doesNotContain("are lost");
    }

    private void append(String node, long index, String command) {
        LogStorage storage = opened(node);
        Proposal entry = Proposal.command(Bytes.of(command.getBytes(ISO_8859_1)));
        storage.write(List.of(new LogWrite(null, 0, EntryBatch.encode(index, 3, 0, List.of(entry)))));
        storage.close();
    }

    /** And the last one shows that it was done. */
    @Test
    void commandsOfTheDocumentationDoWhatItSays() throws IOException {
        String chapter = Files.readString(MANUAL).split(Pattern.quote(CHAPTER), 2)[1];
        List<String> commands =
                chapter.lines().filter(line -> line.startsWith("raft log ")).toList();
        assertThat(commands).hasSize(3);

        assertThat(run(commands.get(0))).isZero();
        assertThat(decision()).doesNotExist();
        assertThat(run(commands.get(1))).isZero();
        assertThat(out.toString())
                .contains("Start n2 now: it will be the only voter. Then start [n1, n3] with empty")
                .contains("Do not recover on another machine too");
        opened("n2").close();
        assertThat(run(commands.get(2))).isZero();

        assertThat(out.toString())
                .contains("found      CLEAN recovery: a majority was lost for good")
                .contains("verdict    CLEAN");
        assertThat(run(commands.get(0))).isZero();
        assertThat(out.toString()).isEqualTo("n2 is the only voter. Start it." + System.lineSeparator());
    }

    @Test
    void jsonHasTheSame() {
        assertThat(run("counter log unsafe-recover data/n1 data/n2 --json --accept-data-loss"))
                .isZero();

        JsonNode report = JsonMapper.shared().readTree(out.toString());
        assertThat(report.get("best").asString()).isEqualTo("n2");
        assertThat(report.get("missing")).hasSize(3);
        assertThat(report.get("survivors").get(0).get("index").asLong()).isEqualTo(4);
        assertThat(report.get("isOnlyVoter").asBoolean()).isTrue();
        assertThat(decision()).exists();
    }

    @Test
    void membersWithoutTheSurvivorOrWithABadAddressAreRefusedAlreadyByTheTrial() {
        for (String members : List.of("n1,n3", "n2,n3=nowhere", "n2,n2", "n2=host:1,n3=host:1")) {
            assertThat(run("counter log unsafe-recover data/n2 --members " + members))
                    .isEqualTo(2);
            assertThat(run("counter log unsafe-recover data/n2 --accept-data-loss --members " + members))
                    .isEqualTo(2);
        }
        assertThat(decision()).doesNotExist();
    }

    @Test
    void majorityIsOnlyStarted() {
        write("n3", 1);

        assertThat(run("counter log unsafe-recover data/n1 data/n2 data/n3 --accept-data-loss"))
                .isZero();

        assertThat(out.toString()).contains("Start them: nothing is lost.");
        assertThat(decision()).doesNotExist();
    }

    @Test
    void refusalIsOneLine() {
        LogStorage running = opened("n2");

        assertThat(run("counter log unsafe-recover data/n1 data/n2 --accept-data-loss"))
                .isEqualTo(2);
        assertThat(err.toString().lines())
                .singleElement()
                .asString()
                .contains("n2 is in use", "raft diagnose")
                .doesNotContainIgnoringCase("stop");
        assertThat(run("counter log unsafe-recover data/n1 data/n1")).isEqualTo(1);
        assertThat(err.toString().lines()).singleElement().asString().contains("both belong to n1");
        assertThat(run("counter log unsafe-recover data")).isEqualTo(2);
        assertThat(run("counter log unsafe-recover")).isEqualTo(2);
        assertThat(err.toString()).contains("Usage: ");
        running.close();
    }
}
