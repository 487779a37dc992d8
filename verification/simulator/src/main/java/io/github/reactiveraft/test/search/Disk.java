package io.github.reactiveraft.test.search;

import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.HardState;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.Recovered;
import io.github.reactiveraft.api.model.SnapshotAdoption;
import io.github.reactiveraft.api.model.SnapshotMeta;
import io.github.reactiveraft.core.protocol.Effect;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * What a member keeps through a crash.
 *
 * @param isBound whether it has the id of the cluster
 * @param log all entries from index 1 on; those that the snapshot covers stand for the snapshot's contents
 * @param lastKnown the last entry that the log had before it was damaged; {@link EntryId#NONE} if none is missing
 */
record Disk(boolean isBound, HardState hardState, @Nullable SnapshotMeta snapshot, List<Entry> log, EntryId lastKnown) {

    static final Disk EMPTY = new Disk(false, HardState.INITIAL, null, List.of(), EntryId.NONE);

    private static final Membership INITIAL_MEMBERS = new Membership(new TreeSet<>(Names.ALL));

    Disk {
        log = List.copyOf(log);
        if (!log.isEmpty() && new EntryId(log.get(log.size() - 1).term(), log.size()).compareTo(lastKnown) >= 0) {
            lastKnown = EntryId.NONE;
        }
    }

    /** The entries that the snapshot covers. */
    List<Entry> covered() {
        return log.subList(0, snapshot == null ? 0 : (int) snapshot.index());
    }

    /**
     * The states that this disk goes through during a write, beginning with the present one. A crash can leave any of
     * them.
     *
     * @param fetched the entries that the leader's snapshot covers, if the write adopts one
     */
    List<Disk> during(Effect.Persist write, List<Entry> fetched) {
        List<Disk> stages = new ArrayList<>(List.of(this));
        HardState state = Objects.requireNonNullElse(write.hardState(), hardState);
        stages.add(new Disk(isBound, state, snapshot, log, lastKnown));
        SnapshotAdoption adoption = write.adoption();
        SnapshotMeta adopted = adoption == null ? snapshot : adoption.snapshot();
        List<Entry> entries = new ArrayList<>(adoption != null && adoption.isReset() ? fetched : log);
        if (write.truncateFrom() > 0) {
            entries.subList((int) write.truncateFrom() - 1, entries.size()).clear();
        }
        stages.add(new Disk(isBound, state, adopted, entries, lastKnown));
        for (Entry entry : Entry.decode(write.entries())) {
            entries.add(entry);
            stages.add(new Disk(isBound, state, adopted, entries, lastKnown));
        }
        return IntStream.range(0, stages.size())
                .filter(i -> i == 0 || !stages.get(i).equals(stages.get(i - 1)))
                .mapToObj(stages::get)
                .toList();
    }

    /** What the storage would report at a start. */
    Recovered recover() {
        EntryId base = snapshot == null ? EntryId.NONE : snapshot.lastIncluded();
        EntryBatch entries = Entry.encode(log, base.index());
        return new Recovered(
                        Names.INCARNATION,
                        hardState,
                        snapshot,
                        base,
                        entries.termRuns(),
                        log.size(),
                        0,
                        INITIAL_MEMBERS,
                        lastKnown)
                .withMemberships(entries.memberships());
    }
}
