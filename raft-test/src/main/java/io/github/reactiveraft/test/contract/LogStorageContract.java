package io.github.reactiveraft.test.contract;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.EntryType;
import io.github.reactiveraft.api.model.HardState;
import io.github.reactiveraft.api.model.Incarnation;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.Proposal;
import io.github.reactiveraft.api.model.Recovered;
import io.github.reactiveraft.api.model.TermRun;
import io.github.reactiveraft.api.spi.LogStorage;
import io.github.reactiveraft.api.spi.LogWrite;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.api.spi.StorageException.Reason;
import io.github.reactiveraft.api.spi.StorageIdentity;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/**
 * The tests that every {@link LogStorage} has to pass. To use it, implement this interface in a test class, and provide
 * {@link #storage}. The entries are small, but fill several files of 4 KiB. Power cuts are not tested: they need a disk
 * that can simulate them.
 */
public interface LogStorageContract extends LogCompactionContract, LogMembershipsContract {

    /** The largest payload of an entry, in bytes, that the default {@code identity()} of these tests allows. */
    int ENTRY_BYTES = 1024;

    /** Creates a membership in which the named nodes are the voters. */
    static Membership voters(String... names) {
        TreeSet<NodeId> voters = new TreeSet<>();
        for (String name : names) {
            voters.add(NodeId.of(name));
        }
        return new Membership(voters);
    }

    /** Commands of one term, from one index to another, inclusive. Their payloads differ by term and index. */
    static EntryBatch commands(long term, long from, long upTo, int payloadBytes) {
        List<Proposal> proposals = new ArrayList<>();
        for (long index = from; index <= upTo; index++) {
            byte[] payload = new byte[payloadBytes];
            for (int i = 0; i < payloadBytes; i++) {
                payload[i] = (byte) (term * 31 + index + i);
            }
            proposals.add(new Proposal(EntryType.COMMAND, 7, index, Bytes.of(payload)));
        }
        return EntryBatch.encode(from, term, 1_000 * term + upTo, proposals);
    }

    /** A write that only appends entries. */
    static LogWrite append(EntryBatch entries) {
        return new LogWrite(null, 0, entries);
    }

    /** All entries of a storage, read in parts. */
    static EntryBatch all(LogStorage storage, long lastIndex, int maxBytes) {
        return all(storage, 1, lastIndex, maxBytes);
    }

    /** The entries of a storage from one index to another, inclusive, read in parts. */
    static EntryBatch all(LogStorage storage, long firstIndex, long lastIndex, int maxBytes) {
        List<EntryBatch> parts = new ArrayList<>();
        for (long next = firstIndex; next <= lastIndex; ) {
            EntryBatch part = storage.read(next, maxBytes);
            assertFalse(part.isEmpty(), "a read in the log has at least one entry");
            assertEquals(next, part.firstIndex());
            parts.add(part);
            next = part.lastIndex() + 1;
        }
        return EntryBatch.join(parts);
    }

    /** Checks that a new storage has an empty log, and the initial term and vote. */
    @Test
    default void firstOpenFindsEmptyLogAndInitialState() {
        LogStorage storage = storage();

        Recovered recovered = storage.open(identity());

        Recovered expected = new Recovered(
                Incarnation.of(0xC0FFEE).opened(0xC0FFEE),
                HardState.INITIAL,
                List.of(),
                0,
                0,
                identity().founders());
        SnapshotSteps.requireSame(expected, recovered);
        storage.close();
    }

    /**
     * Checks that the storage keeps the random id from its first opening, and records every later opening in its
     * {@link Incarnation}.
     */
    @Test
    default void laterOpenContinuesTheFirstIncarnation() {
        LogStorage storage = storage();
        storage.open(identity());
        storage.close();

        StorageIdentity drawnAnew = new StorageIdentity(
                "counter", "main", NodeId.of("n1"), identity().founders(), 0xBEEF, ENTRY_BYTES);
        LogStorage again = storage();
        Recovered recovered = again.open(drawnAnew);
        again.close();
        Recovered third = storage().open(drawnAnew);

        Incarnation first = Incarnation.of(0xC0FFEE).opened(0xC0FFEE);
        assertEquals(first.opened(0xBEEF), recovered.incarnation());
        assertEquals(first.opened(0xBEEF).opened(0xBEEF), third.incarnation());
    }

    /** Checks that after {@link LogStorage#supersede}, the storage can be closed but never opened again. */
    @Test
    default void supersededDataIsRefusedForGood() {
        LogStorage storage = storage();
        storage.open(identity());
        storage.write(List.of(append(commands(1, 1, 3, 10))));

        storage.supersede();
        storage.close();

        for (int open = 0; open < 2; open++) {
            LogStorage again = storage();
            StorageException refused = assertThrows(StorageException.class, () -> again.open(identity()));
            assertEquals(StorageException.Reason.SUPERSEDED, refused.reason());
        }
    }

    /** Checks that the term, the vote, the incarnations of peers and the entries survive reopening. */
    @Test
    default void everythingWrittenIsThereAfterReopening() {
        HardState state = new HardState(
                3,
                NodeId.of("n2"),
                new TreeMap<>(Map.of(NodeId.of("n3"), new Incarnation(-5, 0x2_0000_0007L, 0x1_8000_0000L))));
        EntryBatch first = commands(1, 1, 3, 10);
        EntryBatch second = commands(3, 4, 5, 0);
        LogStorage storage = storage();
        storage.open(identity());

        storage.write(List.of(append(first), new LogWrite(state, 0, second)));
        storage.close();
        LogStorage again = storage();
        Recovered recovered = again.open(identity());

        List<TermRun> runs = List.of(new TermRun(1, 1), new TermRun(4, 3));
        SnapshotSteps.requireSame(
                new Recovered(openedTwice(), state, runs, 5, 3_005, identity().founders()), recovered);
        assertEquals(EntryBatch.join(List.of(first, second)), all(again, 5, ENTRY_BYTES));
        again.close();
    }

    private static Incarnation openedTwice() {
        return Incarnation.of(0xC0FFEE).opened(0xC0FFEE).opened(0xC0FFEE);
    }

    /** Checks that reopening returns the term and vote that were written last, even if a later term has no vote. */
    @Test
    default void newestHardStateCounts() {
        for (long term = 1; term <= 5; term++) {
            LogStorage storage = storage();
            HardState before = storage.open(identity()).hardState();
            assertEquals(term - 1, before.term());
            HardState voted = before.inTerm(term, NodeId.of("n1"));
            HardState unvoted = before.inTerm(term, null);
            storage.write(List.of(new LogWrite(term % 2 == 0 ? voted : unvoted, 0, EntryBatch.empty())));
            storage.close();
        }

        assertEquals(
                HardState.INITIAL.inTerm(5, null), storage().open(identity()).hardState());
    }

    /** Checks that a truncation removes the entry at its index and all later ones, and that new entries can follow. */
    @Test
    default void truncatedEntriesAreReplaced() {
        LogStorage storage = storage();
        storage.open(identity());
        storage.write(List.of(append(commands(1, 1, 10, 20))));

        storage.write(List.of(new LogWrite(null, 4, commands(2, 4, 6, 20))));

        EntryBatch expected = EntryBatch.join(List.of(commands(1, 1, 10, 20).upTo(3), commands(2, 4, 6, 20)));
        assertEquals(expected, all(storage, 6, 50));
        assertThrows(IllegalArgumentException.class, () -> storage.read(7, 1));
        storage.close();
        LogStorage again = storage();
        Recovered recovered = again.open(identity());
        assertAll(
                () -> assertEquals(List.of(new TermRun(1, 1), new TermRun(4, 2)), recovered.termRuns()),
                () -> assertEquals(2_006, recovered.lastTimestamp()),
                () -> assertEquals(expected, all(again, recovered.lastIndex(), 100_000)));
        again.close();
    }

    /**
     * Checks that several truncations in one call are applied in order, including across files and down to an empty
     * log.
     */
    @Test
    default void truncationsOfOneCallAreCarriedOutInOrder() {
        LogStorage storage = storage();
        storage.open(identity());
        for (long index = 1; index <= 40; index++) {
            storage.write(List.of(append(commands(1, index, index, 500))));
        }

        storage.write(List.of(
                new LogWrite(null, 30, commands(2, 30, 35, 500)),
                new LogWrite(null, 32, EntryBatch.empty()),
                new LogWrite(null, 99, EntryBatch.empty()),
                append(commands(3, 32, 33, 500)),
                new LogWrite(null, 5, commands(4, 5, 20, 500))));
        storage.close();

        LogStorage again = storage();
        Recovered recovered = again.open(identity());
        EntryBatch kept = EntryBatch.join(List.of(commands(1, 1, 4, 500), commands(4, 5, 20, 500)));
        assertEquals(20, recovered.lastIndex());
        for (long index = 1; index <= 20; index++) {
            assertEquals(
                    kept.entry(index).id(), again.read(index, 1).entry(index).id());
            assertEquals(kept.payload(index), again.read(index, 1).payload(index));
        }
        again.write(List.of(new LogWrite(null, 1, EntryBatch.empty())));
        again.close();
        assertEquals(0, storage().open(identity()).lastIndex());
    }

    /** Checks that a log of several files can be read from any index, and that reads respect their byte limit. */
    @Test
    default void longLogIsReadFromAnyIndexWithinTheByteLimit() {
        LogStorage storage = storage();
        storage.open(identity());
        List<EntryBatch> batches = new ArrayList<>();
        for (long next = 1; next <= 200; ) {
            long upTo = next + next % 7;
            batches.add(commands(1 + next / 50, next, upTo, (int) (next % 3) * 100));
            next = upTo + 1;
        }
        EntryBatch written = EntryBatch.join(batches);

        batches.forEach(batch -> storage.write(List.of(append(batch))));

        for (int maxBytes : new int[] {0, 60, 1_000, 5_000, Integer.MAX_VALUE}) {
            for (long from = 1; from <= written.lastIndex(); from += 3) {
                EntryBatch read = storage.read(from, maxBytes);
                assertEquals(written.from(from).upTo(read.lastIndex()), read);
                assertTrue(read.count() == 1 || read.byteCount() <= maxBytes, "more than asked for");
            }
            assertEquals(written, all(storage, written.lastIndex(), maxBytes));
        }
        storage.close();
    }

    /** Checks that an entry of the largest allowed size, and a batch larger than a file, survive reopening. */
    @Test
    default void largestEntryAndLargeBatchAreKept() {
        EntryBatch largest = commands(1, 1, 1, ENTRY_BYTES);
        EntryBatch many = commands(1, 2, 60, ENTRY_BYTES);
        LogStorage storage = storage();
        storage.open(identity());

        storage.write(List.of(append(largest), append(many)));
        storage.close();

        LogStorage again = storage();
        assertEquals(60, again.open(identity()).lastIndex());
        assertEquals(EntryBatch.join(List.of(largest, many)), all(again, 60, 10_000));
        again.close();
    }

    /** Checks that reading an index outside the log throws {@link IllegalArgumentException}. */
    @Test
    default void readOutsideTheLogIsAnIllegalArgument() {
        LogStorage storage = storage();
        storage.open(identity());
        assertThrows(IllegalArgumentException.class, () -> storage.read(1, 100));

        storage.write(List.of(append(commands(1, 1, 2, 5))));

        assertThrows(IllegalArgumentException.class, () -> storage.read(0, 100));
        assertThrows(IllegalArgumentException.class, () -> storage.read(3, 100));
        storage.close();
    }

    /** Checks that a second storage cannot open the same data until the first one is closed. */
    @Test
    default void secondOpenIsRefusedUntilTheFirstIsClosed() {
        LogStorage first = storage();
        first.open(identity());
        LogStorage second = storage();

        StorageException refused = assertThrows(StorageException.class, () -> second.open(identity()));
        assertEquals(Reason.IN_USE, refused.reason());
        first.write(List.of(append(commands(1, 1, 1, 5))));
        first.close();
        first.close();

        assertEquals(1, second.open(identity()).lastIndex());
        second.close();
    }

    /** Checks that a storage that supports cluster ids returns the latest one after reopening. */
    @Test
    default void clusterIdIsThereAfterReopening() {
        LogStorage storage = storage();
        storage.open(identity());
        ClusterIdentity first = ClusterIdentity.of(ClusterId.of(1, 2));
        ClusterIdentity second = ClusterIdentity.restored(ClusterId.of(-3, 4), first.id());
        storage.clusterIdentity().ifPresent(cluster -> {
            assertEquals(Optional.empty(), cluster.read());
            cluster.write(first);
            cluster.write(second);
        });
        storage.close();

        LogStorage again = storage();
        again.open(identity());
        again.clusterIdentity().ifPresent(cluster -> assertEquals(Optional.of(second), cluster.read()));
        again.close();
    }

    /** Checks that the storage refuses to open the data of another cluster, group or node, and leaves it unchanged. */
    @Test
    default void foreignDataIsRefused() {
        LogStorage storage = storage();
        storage.open(identity());
        storage.write(List.of(append(commands(1, 1, 1, 5))));
        storage.close();
        Membership initialMembers = identity().founders();
        NodeId node = NodeId.of("n1");

        List<StorageIdentity> foreigners = List.of(
                new StorageIdentity("other", "main", node, initialMembers, 1, ENTRY_BYTES),
                new StorageIdentity("counter", "other", node, initialMembers, 1, ENTRY_BYTES),
                new StorageIdentity("counter", "main", NodeId.of("n2"), initialMembers, 1, ENTRY_BYTES));

        for (StorageIdentity foreigner : foreigners) {
            LogStorage asked = storage();
            StorageException refused = assertThrows(StorageException.class, () -> asked.open(foreigner));
            assertEquals(Reason.IDENTITY, refused.reason());
        }
        LogStorage again = storage();
        assertEquals(1, again.open(identity()).lastIndex());
        again.close();
    }

    /** Checks that reading or writing a closed storage throws {@link StorageException}. */
    @Test
    default void closedStorageRefusesToReadAndWrite() {
        LogStorage storage = storage();
        storage.open(identity());
        storage.write(List.of(append(commands(1, 1, 1, 5))));
        storage.close();

        assertThrows(StorageException.class, () -> storage.read(1, 100));
        assertThrows(StorageException.class, () -> storage.write(List.of(append(commands(1, 2, 2, 5)))));
    }
}
