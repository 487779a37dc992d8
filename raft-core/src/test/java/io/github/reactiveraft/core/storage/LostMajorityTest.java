package io.github.reactiveraft.core.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.Era;
import io.github.reactiveraft.api.model.HardState;
import io.github.reactiveraft.api.model.Member;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.Proposal;
import io.github.reactiveraft.api.model.Recovered;
import io.github.reactiveraft.api.model.SnapshotAdoption;
import io.github.reactiveraft.api.model.SnapshotMeta;
import io.github.reactiveraft.api.spi.LogStorage;
import io.github.reactiveraft.api.spi.LogWrite;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.api.spi.StorageIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What can be done with the directories that are left after a majority is lost for good. */
class LostMajorityTest {

    private static final Membership FIVE = voters("n1", "n2", "n3", "n4", "n5");
    private static final String FIRST_SEGMENT = "segment-0000000001-0000000000000000001.log";

    @TempDir
    Path directory;

    private static Membership voters(String... names) {
        return new Membership(new TreeSet<>(Stream.of(names).map(NodeId::of).toList()));
    }

    private static StorageIdentity identity(String cluster, String node, Membership initialMembers) {
        return new StorageIdentity(cluster, "main", NodeId.of(node), initialMembers, node.hashCode(), 2048);
    }

    private static StorageIdentity identity(String node) {
        return identity("counter", node, FIVE);
    }

    private RaftStorage of(String node) {
        return RaftStorage.in(directory.resolve(node)).with(new StorageSettings(4096));
    }

    private LostMajority left(String... nodes) {
        return LostMajority.of(Stream.of(nodes).map(this::of).toList());
    }

    /** Entries of these terms. */
    private void write(String node, long... terms) {
        write(identity(node), terms);
    }

    private void write(StorageIdentity identity, long... terms) {
        LogStorage storage = of(identity.node().value()).log();
        storage.open(identity);
        for (int i = 0; i < terms.length; i++) {
            HardState state = HardState.INITIAL.inTerm(terms[i], null);
            EntryBatch entry = EntryBatch.encode(i + 1, terms[i], 1_700_000_000_000L + i, List.of(Proposal.noop()));
            storage.write(List.of(new LogWrite(state, 0, entry)));
            storage.prepareAhead();
        }
        storage.close();
    }

    private Recovered start(String node) {
        LogStorage storage = of(node).log();
        Recovered recovered = storage.open(identity(node));
        storage.close();
        return recovered;
    }

    private static void assertRefused(ThrowingCallable call, String... words) {
        assertThatThrownBy(call)
                .isInstanceOf(StorageException.class)
                .hasMessageContainingAll(words)
                .hasMessageNotContaining("\n");
    }

    @Test
    void laterLastTermWinsThenTheLongerLogAndReadingChangesNothing() throws IOException {
        write("n1", 1, 1, 1, 1);
        write("n2", 1, 2);
        write("n3", 1, 2, 2);
        DirectoryBytes before = DirectoryBytes.of(directory.resolve("n2"));

        assertThat(left("n1", "n2").best().directory())
                .isEqualTo(directory.resolve("n2").toString());
        assertThat(left("n3", "n2").lastEntry()).isEqualTo(new EntryId(2, 3));
        assertThat(left("n1", "n2").voters()).isEqualTo(FIVE.voters());
        assertThat(DirectoryBytes.of(directory.resolve("n2"))).isEqualTo(before);
    }

    @Test
    void survivorBecomesTheOnlyVoterWithItsWholeLog() {
        write("n1", 1, 2, 2);

        left("n1").unsafeRecover();
        Recovered recovered = start("n1");

        long term = Era.of(2).next("n1".hashCode()).firstTerm();
        assertThat(recovered.lastIndex()).isEqualTo(4);
        assertThat(recovered.hardState()).isEqualTo(HardState.INITIAL.inTerm(term, NodeId.of("n1")));
        assertThat(of("n1").entries(1, Long.MAX_VALUE)
                        .map(entry -> entry.id().term())
                        .collectList()
                        .block())
                .containsExactly(1L, 2L, 2L, term);
        SortedMap<NodeId, Member> alone = new TreeMap<>();
        alone.put(NodeId.of("n1"), new Member("", "n1".hashCode()));
        assertThat(recovered.memberships())
                .isEqualTo(Collections.singletonMap(4L, new Membership(new TreeSet<>(alone.keySet()), alone)));
    }

    @Test
    void inspectionTellsBeforeAndAfterwards() {
        write("n1", 1, 2, 2);
        assertThat(of("n1").inspect().findings()).isEmpty();

        left("n1").unsafeRecover();
        assertThat(found("n1"))
                .contains("a majority was lost for good", "up to entry 3 of term 2")
                .endsWith("; the next start makes the node the only voter");
        assertThat(left("n1").isChosen()).isTrue();

        start("n1");
        assertThat(found("n1")).endsWith("up to entry 3 of term 2");
        assertThat(left("n1").isMajorityLeft()).isTrue();
        assertThat(left("n1").isChosen()).isFalse();
    }

    private String found(String node) {
        StorageInspection inspection = of(node).inspect();
        assertThat(inspection.verdict()).isEqualTo(StorageVerdict.CLEAN);
        assertThat(inspection.findings()).hasSize(1);
        return inspection.findings().get(0).what();
    }

    /** The node goes on, and gets other members; its next starts leave them alone. */
    @Test
    void itIsDoneOnce() {
        write("n1", 1);
        left("n1").unsafeRecover();
        long term = start("n1").hardState().term();
        LogStorage storage = of("n1").log();
        storage.open(identity("n1"));
        EntryBatch change = EntryBatch.encode(3, term + 1, 0, List.of(Proposal.membership(voters("n1", "n6"))));
        storage.write(List.of(new LogWrite(HardState.INITIAL.inTerm(term + 1, NodeId.of("n1")), 0, change)));
        storage.close();

        Recovered recovered = start("n1");

        assertThat(recovered.lastIndex()).isEqualTo(3);
        assertThat(left("n1").voters()).hasToString("[n1, n6]");
    }

    /** The log has no entries, because a snapshot of the leader replaced all of them. */
    @Test
    void snapshotWithoutALogIsEnough() {
        write("n1", 1);
        write("n2", 1, 1, 1);
        LogStorage storage = of("n1").log();
        storage.open(identity("n1"));
        SnapshotMeta meta = new SnapshotMeta(new EntryId(2, 7), 5, FIVE);
        storage.snapshots().create(meta).finish();
        SnapshotAdoption adoption = new SnapshotAdoption(meta, meta.lastIncluded(), true);
        storage.write(List.of(new LogWrite(HardState.INITIAL.inTerm(2, null), adoption, 0, EntryBatch.empty())));
        storage.close();

        LostMajority left = left("n1", "n2");
        assertThat(left.lastEntry()).isEqualTo(new EntryId(2, 7));
        assertThat(left.lastCommitted()).isEqualTo(new EntryId(2, 7));
        left.unsafeRecover();

        assertThat(start("n1").lastIndex()).isEqualTo(8);
        assertThat(left("n1").voters()).hasToString("[n1]");
    }

    @Test
    void directoryOfRelease01WillDo() throws IOException {
        Path golden = Path.of("src/test/resources/golden/storage-v1");
        Files.createDirectories(directory.resolve("n1"));
        for (String file : new SystemDisk(golden).list("")) {
            Files.copy(golden.resolve(file), directory.resolve("n1").resolve(file));
        }

        left("n1").unsafeRecover();
        LogStorage storage = of("n1").log();
        Recovered recovered = storage.open(GoldenFiles.IDENTITY);

        assertThat(storage.read(1, 100_000).upTo(6)).isEqualTo(GoldenFiles.LOG);
        assertThat(recovered.lastIndex()).isEqualTo(7);
        assertThat(recovered.hardState().incarnations()).isEqualTo(GoldenFiles.STATE.incarnations());
        storage.close();
    }

    @Test
    void damagedDirectoryIsRefused() throws IOException {
        write("n1", 1, 1, 1);
        write("n2", 1, 1);
        DirectoryBytes.flip(directory.resolve("n1").resolve(FIRST_SEGMENT), 100);

        assertRefused(() -> left("n2", "n1"), "No cluster can go on from " + directory.resolve("n1"), FIRST_SEGMENT);
        assertThat(left("n2").lastEntry().index()).isEqualTo(2);
    }

    @Test
    void directoryInUseIsRefused() {
        write("n1", 1);
        LostMajority left = left("n1");
        LogStorage running = of("n1").log();
        running.open(identity("n1"));

        assertRefused(() -> left("n1"), "is in use");
        assertRefused(left::unsafeRecover, "is in use");
        running.write(List.of(new LogWrite(null, 0, EntryBatch.encode(2, 1, 0, List.of(Proposal.noop())))));
        running.close();
        assertRefused(left::unsafeRecover, "has changed since it was read");
    }

    @Test
    void directoriesThatDoNotBelongTogetherAreRefused() throws IOException {
        write("n1", 1);
        write(identity("other", "n2", FIVE), 1);
        write(identity("counter", "n3", voters("n3", "n4")), 1);
        write("n4");
        Files.createDirectories(directory.resolve("n5"));

        assertRefused(() -> left("n1", "n2"), "belong to different clusters: other, group main, and counter");
        assertRefused(() -> left("n1", "n3"), "two clusters of one name", "[n3, n4]");
        assertRefused(() -> left("n1", "n1"), "both belong to n1");
        assertRefused(() -> left("n1", "n4"), "n4 has no entries");
        assertRefused(() -> left("n1", "n5"), "holds no storage");
    }

    private void bind(String node, ClusterIdentity cluster) {
        LogStorage storage = of(node).log();
        storage.open(identity(node));
        storage.clusterIdentity().orElseThrow().write(cluster);
        storage.close();
    }

    /** n3 was stopped before its cluster got an id. */
    @Test
    void directoriesOfDifferentIdsAreRefused() {
        ClusterIdentity first = ClusterIdentity.of(ClusterId.of(1, 1));
        ClusterIdentity second = ClusterIdentity.restored(ClusterId.of(2, 2), first.id());
        write("n1", 1, 1);
        write("n2", Era.of(1).next(7).firstTerm());
        write("n3", 1);
        bind("n1", first);
        bind("n2", second);

        assertRefused(() -> left("n1", "n2"), "two clusters of one name", first.toString(), second.toString());
        assertRefused(() -> left("n3", "n2"), "two clusters of one name", "none");
        assertThat(left("n3", "n1").clusterIdentity()).contains(first);
    }

    /** Two only voters would be two clusters. */
    @Test
    void secondChoiceIsRefused() {
        write("n1", 1);
        write("n2", 1, 1);
        left("n1").unsafeRecover();

        assertRefused(() -> left("n1", "n2"), "n1 was chosen before, but n2 has a better log");

        left("n2").unsafeRecover();
        start("n1");
        start("n2");
        assertRefused(() -> left("n1", "n2"), "each has gone on without the other");
    }

    @Test
    void majorityNeedsNoRecovery() {
        write("n1", 1);
        write("n2", 1);
        write("n3", 1);

        LostMajority left = left("n1", "n2", "n3");

        assertThat(left.isMajorityLeft()).isTrue();
        assertThatIllegalStateException().isThrownBy(left::unsafeRecover).withMessageContaining("start its nodes");
        assertThat(left("n1", "n2").isMajorityLeft()).isFalse();
    }

    /** The majority was only cut off, and stopped when it met the node that somebody had made the only voter. */
    @Test
    void outdatedDirectoriesAreTheWayBackFromAMistake() {
        for (String node : List.of("n3", "n4", "n5")) {
            write(node, 1, 1);
            LogStorage storage = of(node).log();
            storage.open(identity(node));
            storage.supersede();
            storage.close();
        }
        assertRefused(() -> start("n3"), "was superseded");

        LostMajority left = left("n3", "n4", "n5");
        assertThat(left.isMajorityLeft()).isFalse();
        left.unsafeRecover();
        String best = Objects.requireNonNull(left.best().identity()).node().value();

        assertThat(found(best)).endsWith("; the next start makes the node the only voter");
        assertThat(start(best).lastIndex()).isEqualTo(3);
        assertThat(start(best).lastIndex()).isEqualTo(3);
        assertThat(of(best).inspect().verdict()).isEqualTo(StorageVerdict.CLEAN);
    }

    @Test
    void damagedRecordStopsTheStartOnlyBeforeItIsCarriedOut() throws IOException {
        write("n1", 1);
        left("n1").unsafeRecover();
        DirectoryBytes.flip(directory.resolve("n1").resolve("recovery"), 40);

        assertRefused(() -> start("n1"), "recovery is damaged");
        assertThat(of("n1").inspect().verdict()).isEqualTo(StorageVerdict.UNUSABLE);

        Files.delete(directory.resolve("n1").resolve("recovery"));
        assertThat(Objects.requireNonNull(start("n1").memberships())).isEmpty();
        left("n1").unsafeRecover();
        start("n1");
        DirectoryBytes.flip(directory.resolve("n1").resolve("recovery"), 40);
        assertThat(start("n1").lastIndex()).isEqualTo(2);
        assertThat(of("n1").inspect().verdict()).isEqualTo(StorageVerdict.CLEAN);
    }
}
