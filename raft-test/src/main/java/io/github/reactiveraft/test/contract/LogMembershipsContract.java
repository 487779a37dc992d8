package io.github.reactiveraft.test.contract;

import static io.github.reactiveraft.test.contract.LogStorageContract.append;
import static io.github.reactiveraft.test.contract.LogStorageContract.commands;
import static io.github.reactiveraft.test.contract.LogStorageContract.voters;
import static io.github.reactiveraft.test.contract.SnapshotSteps.adopt;
import static io.github.reactiveraft.test.contract.SnapshotSteps.state;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.Member;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.Proposal;
import io.github.reactiveraft.api.model.Recovered;
import io.github.reactiveraft.api.model.SnapshotMeta;
import io.github.reactiveraft.api.spi.LogStorage;
import io.github.reactiveraft.api.spi.LogWrite;
import io.github.reactiveraft.core.runtime.internal.log.LogMemberships;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Entries and snapshots that change the members. */
interface LogMembershipsContract extends StorageUnderTest {

    /** The initial members, and a learner of which more than the name is known. */
    private static Membership withLearner(String name) {
        Membership initialMembers = voters("n1", "n2", "n3");
        SortedMap<NodeId, Member> members = new TreeMap<>(initialMembers.members());
        members.put(NodeId.of(name), new Member(name + ".example:7000", -4));
        return new Membership(initialMembers.voters(), members);
    }

    private static EntryBatch change(long term, long index, Membership membership) {
        Proposal proposal = Proposal.membership(membership);
        return EntryBatch.encode(index, term, 1_000 * term + index, List.of(proposal));
    }

    /** An open storage with ten entries, of which the third and the eighth change the members. */
    private LogStorage changed() {
        LogStorage storage = storage();
        storage.open(identity());
        storage.write(List.of(append(commands(1, 1, 2, 10)), append(change(1, 3, withLearner("n4")))));
        storage.write(List.of(append(EntryBatch.join(
                List.of(commands(1, 4, 7, 700), change(1, 8, withLearner("n5")), commands(1, 9, 10, 700))))));
        return storage;
    }

    /** Opens the storage again, and compares the memberships that a node finds in its log. */
    private void reopen(LogStorage open, Map<Long, Membership> expected) {
        open.close();
        LogStorage again = storage();
        Recovered recovered = LogMemberships.complete(again.open(identity()), again);
        again.close();
        assertEquals(expected, recovered.memberships());
        assertEquals(identity().founders(), recovered.membership());
    }

    /** Checks that the memberships in the log are recovered after reopening. */
    @Test
    default void membershipsAreThereAfterReopening() {
        reopen(changed(), Map.of(3L, withLearner("n4"), 8L, withLearner("n5")));
    }

    /** Checks that truncating an entry also removes the membership that it contained. */
    @Test
    default void truncatedMembershipsAreGone() {
        LogStorage storage = changed();
        storage.write(List.of(new LogWrite(null, 8, commands(2, 8, 9, 10))));
        reopen(storage, Map.of(3L, withLearner("n4")));
        LogStorage again = storage();
        again.open(identity());
        again.write(List.of(new LogWrite(null, 2, change(3, 2, withLearner("n6")))));
        reopen(again, Map.of(2L, withLearner("n6")));
    }

    /**
     * Checks that a snapshot has the membership as of its last entry, and that only later ones are reported for the
     * log.
     */
    @Test
    default void snapshotKeepsTheMembershipThatItReplaces() {
        LogStorage storage = changed();
        SnapshotMeta meta = new SnapshotMeta(new EntryId(1, 5), 1_007, withLearner("n4"));
        SnapshotSteps.take(storage, meta, state(5, 100), 30);
        storage.write(List.of(adopt(meta, new EntryId(1, 2), false)));
        reopen(storage, Map.of(8L, withLearner("n5")));
        LogStorage again = storage();
        assertEquals(meta, again.open(identity()).snapshot());
        assertEquals(state(5, 100), SnapshotSteps.stateIn(again, meta));
        again.close();
    }

    /** Checks that the membership of a received snapshot replaces those of the log. */
    @Test
    default void receivedSnapshotBringsItsMembership() {
        LogStorage storage = changed();
        SnapshotMeta meta = new SnapshotMeta(new EntryId(2, 30), 2_030, withLearner("n7"));
        SnapshotSteps.receive(storage, meta, SnapshotSteps.image(identity(), meta, state(30, 100)), 50);
        storage.write(List.of(adopt(meta, meta.lastIncluded(), true), append(change(2, 31, withLearner("n8")))));
        reopen(storage, Map.of(31L, withLearner("n8")));
        assertEquals(meta, storage().open(identity()).snapshot());
    }
}
