package io.github.reactiveraft.core.protocol;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.HardState;
import io.github.reactiveraft.api.model.Incarnation;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.RaftRequest.TimeoutNow;
import io.github.reactiveraft.api.model.RaftResponse;
import io.github.reactiveraft.api.model.Recovered;
import io.github.reactiveraft.api.model.SnapshotAdoption;
import io.github.reactiveraft.api.model.SnapshotMeta;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The state that all rules read and change (figure 2). It is ahead of the disk; {@link #view} and {@link StepEffects}
 * hide everything that is not durable yet.
 */
final class NodeState {

    private final NodeId self;

    private final boolean isInitialMember;

    private final PendingWrites writes;
    private final Commitment commitment;
    private final ReadRounds rounds = new ReadRounds();
    private final LeadershipTransfer transfer = new LeadershipTransfer();
    private final RoleState roleState = new RoleState(transfer);
    private final KnownLeader knownLeader = new KnownLeader();
    private final StepEffects stepEffects = new StepEffects();

    private MembershipHistory memberships;
    private Quorum quorum;
    private ClusterBindingState binding;
    private HardState hardState;
    private boolean isHardStateChanged;
    private LogTerms log;
    /** The last entry that the log had before it was damaged, until it has as much again; otherwise none. */
    private EntryId lastKnown;

    private long lastTimestamp;

    NodeState(NodeId self, Recovered recovered, ClusterBindingState binding) {
        this.self = self;
        this.binding = binding;
        this.isInitialMember = recovered.membership().hasMember(self);
        this.hardState = recovered.hardState();
        this.log = new LogTerms(recovered.base(), recovered.termRuns(), recovered.lastIndex());
        this.lastKnown = recovered.lastKnown();
        SnapshotMeta snapshot = recovered.snapshot();
        this.commitment = new Commitment(snapshot == null ? 0 : snapshot.index());
        this.memberships = MembershipHistory.of(recovered);
        this.quorum = new Quorum(memberships.current());
        this.lastTimestamp = recovered.lastTimestamp();
        this.writes = new PendingWrites(hardState, log.lastIndex());
        Invariants.check(
                log.lastEntry().term() <= hardState.term(),
                "The log has a later term than the hard state",
                log.lastEntry(),
                hardState);
    }

    NodeId self() {
        return self;
    }

    ClusterBindingState binding() {
        return binding;
    }

    void bind(ClusterBindingState next) {
        binding = next;
    }

    boolean votesIn(Membership membership) {
        return binding.votesIn(membership, self, isInitialMember);
    }

    Membership membership() {
        return memberships.current();
    }

    MembershipHistory memberships() {
        return memberships;
    }

    /**
     * The latest membership in the log counts at once, and only as long as its entry is there (thesis §4.1).
     *
     * <p>If it counted only once committed: A commits a change to A, D, E, and goes on with D. B and C have the
     * entries, but restart and forget that they are committed, so they elect a second leader. If it outlived its entry,
     * B would count voters that the rest of the cluster has never agreed to.
     */
    private void use(MembershipHistory changed) {
        if (!changed.equals(memberships)) {
            for (NodeId node : changed.current().members().keySet()) {
                long now = changed.current().dataOf(node);
                long before = membership().dataOf(node);
                boolean namesKnownDirectory = before == 0 && isKnown(node, now);
                if (now != before && !namesKnownDirectory) {
                    commitment.forget(node);
                }
            }
            memberships = changed;
            quorum = new Quorum(changed.current());
        }
    }

    private boolean isKnown(NodeId node, long number) {
        Incarnation known = hardState.incarnations().get(node);
        return known != null && known.drawn() == number;
    }

    Quorum quorum() {
        return quorum;
    }

    Commitment commitment() {
        return commitment;
    }

    LeadershipTransfer transfer() {
        return transfer;
    }

    ReadRounds rounds() {
        return rounds;
    }

    StepEffects stepEffects() {
        return stepEffects;
    }

    HardState hardState() {
        return hardState;
    }

    HardState durableHardState() {
        return writes.durableHardState();
    }

    long term() {
        return hardState.term();
    }

    LogTerms log() {
        return log;
    }

    /**
     * Whether damage removed entries from the log that this node may have acknowledged. They may be committed, counting
     * this node's copy. So it must not lead without them, nor vote for a candidate that lacks them.
     */
    boolean isRecovering() {
        return !lastKnown.equals(EntryId.NONE);
    }

    /** The last entry that the log has, or had before it was damaged: a candidate needs at least as much (§5.4.1). */
    EntryId lastKnownEntry() {
        EntryId last = log.lastEntry();
        return last.compareTo(lastKnown) >= 0 ? last : lastKnown;
    }

    long durableIndex() {
        return writes.durableIndex();
    }

    long lastTimestamp() {
        return lastTimestamp;
    }

    RoleState roleState() {
        return roleState;
    }

    Role role() {
        return roleState.role();
    }

    /** Whether an event with this epoch belongs to the current role. */
    boolean isCurrent(long eventEpoch) {
        return roleState.isEntered() && eventEpoch == roleState.epoch();
    }

    KnownLeader knownLeader() {
        return knownLeader;
    }

    /**
     * Whether the node has heard from a leader so recently that it votes for nobody else (thesis §4.2.3).
     *
     * <p>Otherwise: C cannot hear the leader A, and deposes it with B's vote, although A and B work well.
     */
    boolean isSticky() {
        return role() == Role.LEADER || knownLeader.hasFreshContact();
    }

    /** Whether replies may leave at once, because no change of the hard state is still waiting for the disk. */
    boolean isHardStateDurable() {
        return !isHardStateChanged && writes.isHardStateDurable();
    }

    /** Whether term and vote are on disk; incarnations of peers may still be missing. */
    boolean isTermDurable() {
        HardState durable = writes.durableHardState();
        return durable.term() == hardState.term() && Objects.equals(durable.votedFor(), hardState.votedFor());
    }

    /**
     * Starts a later term, whose leader is unknown. The term is written even without a vote.
     *
     * <p>Otherwise, with voters A to E: D and E elect C, which commits 2/5 with B and D. B restarts in term 1. It must
     * either stop, or let A, which still leads that term, replace the entry by 1/5.
     */
    void startTerm(long term, @Nullable NodeId vote) {
        Invariants.check(term > term(), "The term would fall", term(), term);
        hardState = hardState.inTerm(term, vote);
        isHardStateChanged = true;
        knownLeader.forgetLeaderOfTerm();
        knownLeader.forget();
    }

    void vote(NodeId candidate) {
        Invariants.check(hardState.votedFor() == null, "A second vote in a term", hardState, candidate);
        hardState = hardState.inTerm(term(), candidate);
        isHardStateChanged = true;
    }

    void record(HardState withOtherStarts) {
        hardState = withOtherStarts;
        isHardStateChanged = true;
    }

    /** Appends entries, after removing everything from {@code truncateFrom} on unless that is 0. */
    void replaceLog(long truncateFrom, EntryBatch entries) {
        if (truncateFrom > 0) {
            Invariants.check(role() != Role.LEADER, "A leader would truncate its log", truncateFrom);
            Invariants.check(
                    truncateFrom > commitment.knownIndex(), "A committed entry would be removed", truncateFrom);
            log = log.truncateFrom(truncateFrom);
            use(memberships.truncateFrom(truncateFrom));
            writes.forgetFrom(truncateFrom);
        }
        log = log.append(entries);
        binding = binding.after(truncateFrom, entries);
        use(memberships.append(entries));
        if (!entries.isEmpty()) {
            lastTimestamp = entries.timestamp(entries.lastIndex());
        }
        stepEffects.write(truncateFrom, entries);
    }

    /**
     * Replaces the whole log by a snapshot whose last entry the log does not have (§7).
     *
     * <p>The old entries no longer count as durable. Otherwise: B has 1/5 on disk, and adopts A's snapshot up to 2/5.
     * Its commitIndex rises to 5 before the adoption is written, so it applies 1/5 from its disk.
     */
    void startBehind(SnapshotMeta snapshot) {
        EntryId last = snapshot.lastIncluded();
        Invariants.check(role() != Role.LEADER, "A leader would replace its log by a snapshot", snapshot);
        Invariants.check(last.index() > commitment.knownIndex(), "A committed entry would be removed", snapshot);
        log = LogTerms.behind(last);
        binding = binding.after(1, EntryBatch.empty());
        use(MembershipHistory.of(last.index(), snapshot.membership()));
        lastTimestamp = snapshot.timestamp();
        writes.forgetFrom(commitment.commitIndex() + 1);
        commitment.learn(last.index());
        stepEffects.adopt(new SnapshotAdoption(snapshot, last, true));
    }

    /** Adopts a snapshot of this node's own state, and removes the log up to {@code baseIndex} (§7). */
    void compact(SnapshotMeta snapshot, long baseIndex) {
        Invariants.check(
                snapshot.index() <= commitment.commitIndex(),
                "A snapshot has entries that are not committed",
                snapshot);
        Invariants.check(
                LogMatching.contains(log, snapshot.lastIncluded()), "A snapshot does not match the log", snapshot, log);
        log = log.startBehind(baseIndex);
        memberships = memberships.startBehind(baseIndex);
        stepEffects.adopt(new SnapshotAdoption(snapshot, log.base(), false));
    }

    void reply(long rpcId, RaftResponse response) {
        stepEffects.reply(rpcId, response);
    }

    /** Returns whether all writes are on disk now. */
    boolean persisted(long writeId) {
        writes.persisted(writeId);
        clearLastKnownIfRecovered();
        return writes.isEmpty();
    }

    /** Damage removed no entries after this one. */
    void limitLastKnown(EntryId last) {
        if (last.compareTo(lastKnown) < 0) {
            lastKnown = last;
        }
        clearLastKnownIfRecovered();
    }

    /**
     * The recovery ends only when the lost entries are on disk again.
     *
     * <p>Otherwise: B gets 1/5 back, reports that it has recovered, and crashes before the write ends. An operator who
     * has trusted the report has meanwhile removed A, which had the only other copy.
     */
    private void clearLastKnownIfRecovered() {
        if (isRecovering() && durableEntry().compareTo(lastKnown) >= 0) {
            lastKnown = EntryId.NONE;
        }
    }

    private EntryId durableEntry() {
        long index = writes.durableIndex();
        return index < log.base().index() ? EntryId.NONE : log.idAt(index);
    }

    /** Ends a step: advances commitIndex, and returns the effects. */
    List<Effect> drain() {
        if (commitment.advance(writes.durableIndex())) {
            stepEffects.add(new Effect.Commit(commitment.commitIndex()));
        }
        handOverIfDue();
        List<Effect> effects = stepEffects.drain(isHardStateChanged ? hardState : null, log.lastIndex(), writes);
        isHardStateChanged = false;
        return effects;
    }

    /** Asks the successor only when all is committed and on its disk, so that clients have learned all outcomes. */
    private void handOverIfDue() {
        NodeId successor = transfer.due(commitment, log.lastIndex());
        if (successor != null) {
            stepEffects.add(new Effect.HandOver(successor, new TimeoutNow(term(), self, log.lastEntry())));
        }
    }

    RaftView view() {
        boolean isTermDurable = durableHardState().term() == term();
        return new RaftView(
                self,
                roleState.enteredRole(),
                roleState.epoch(),
                durableHardState().term(),
                isTermDurable ? knownLeader.trusted() : null,
                memberships,
                log,
                writes.durableIndex(),
                commitment.commitIndex(),
                hardState.incarnations(),
                rounds.latest(),
                roleState.isHandover(),
                lastKnown,
                binding);
    }
}
