package io.github.reactiveraft.core.protocol;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.Member;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.Recovered;
import io.github.reactiveraft.api.model.SnapshotMeta;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The memberships of a log by the index of their entries. Each counts as soon as its entry is in the log, committed or
 * not, and until that is truncated (thesis §4.1). Immutable.
 */
public final class MembershipHistory {

    private final NavigableMap<Long, Membership> byIndex;

    private MembershipHistory(NavigableMap<Long, Membership> byIndex) {
        this.byIndex = byIndex;
    }

    /** The initial membership, or that of the snapshot, and what later entries have made of it. */
    static MembershipHistory of(Recovered recovered) {
        SnapshotMeta snapshot = recovered.snapshot();
        MembershipHistory base =
                snapshot == null ? of(0, recovered.membership()) : of(snapshot.index(), snapshot.membership());
        SortedMap<Long, Membership> changes = recovered.memberships();
        if (changes != null) {
            base.byIndex.putAll(changes.tailMap(base.index() + 1));
        }
        return base;
    }

    /** One membership that counts from an index on. */
    static MembershipHistory of(long index, Membership membership) {
        NavigableMap<Long, Membership> only = new TreeMap<>();
        only.put(index, membership);
        return new MembershipHistory(only);
    }

    /** The latest membership, which counts. */
    public Membership current() {
        return byIndex.lastEntry().getValue();
    }

    /** The index of the entry that brought the latest membership; 0 if that is the initial one. */
    public long index() {
        return byIndex.lastKey();
    }

    /** The membership as of an entry of the log. */
    public Membership at(long index) {
        Map.Entry<Long, Membership> found = byIndex.floorEntry(index);
        return (found == null ? byIndex.firstEntry() : found).getValue();
    }

    /**
     * Whether a node may start an election. One that has just lost its vote still may, as long as that is not known to
     * be committed: perhaps no voter has that entry yet, and its longer log keeps all others from leading (thesis
     * §4.2.2).
     *
     * <p>Otherwise: A and B are the voters. A appends the step that leaves only B, and restarts before B has it. B
     * still needs A's vote, which A denies to a shorter log, so nobody is ever elected.
     */
    boolean mayLead(Predicate<Membership> votesIn, long committed) {
        Map.Entry<Long, Membership> before = byIndex.lowerEntry(index());
        boolean mayStillBeNeeded = index() > committed && before != null && votesIn.test(before.getValue());
        return votesIn.test(current()) || mayStillBeNeeded;
    }

    /** Whether any of these memberships up to an index names this directory. */
    public boolean hasNamed(NodeId node, long directory, long upTo) {
        return byIndex.headMap(upTo, true).values().stream().anyMatch(members -> members.dataOf(node) == directory);
    }

    /** The index of the entry since which a member has had its present data. */
    long admittedAt(NodeId node) {
        Member now = current().members().get(node);
        long since = index();
        for (Map.Entry<Long, Membership> earlier : byIndex.descendingMap().entrySet()) {
            Member then = earlier.getValue().members().get(node);
            if (now == null || then == null || then.data() != now.data()) {
                return since;
            }
            since = earlier.getKey();
        }
        return since;
    }

    MembershipHistory append(EntryBatch entries) {
        SortedMap<Long, Membership> changes = entries.memberships();
        if (changes.isEmpty()) {
            return this;
        }
        NavigableMap<Long, Membership> all = new TreeMap<>(byIndex);
        all.putAll(changes);
        return new MembershipHistory(all);
    }

    MembershipHistory truncateFrom(long index) {
        Invariants.check(index > byIndex.firstKey(), "The first membership would be removed", index, this);
        return index > index() ? this : new MembershipHistory(new TreeMap<>(byIndex.headMap(index)));
    }

    /** Forgets what a log that starts behind this index does not need. */
    MembershipHistory startBehind(long index) {
        Long first = byIndex.floorKey(index);
        return first == null || first.equals(byIndex.firstKey())
                ? this
                : new MembershipHistory(new TreeMap<>(byIndex.tailMap(first, true)));
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof MembershipHistory history && byIndex.equals(history.byIndex);
    }

    @Override
    public int hashCode() {
        return byIndex.hashCode();
    }

    @Override
    public String toString() {
        return byIndex.toString();
    }
}
