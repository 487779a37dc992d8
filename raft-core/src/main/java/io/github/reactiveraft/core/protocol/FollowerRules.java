package io.github.reactiveraft.core.protocol;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.RaftRequest.AppendEntries;
import io.github.reactiveraft.api.model.RaftResponse;
import io.github.reactiveraft.api.model.RaftResponse.AppendRejected;
import io.github.reactiveraft.api.model.RaftResponse.Appended;
import io.github.reactiveraft.api.model.RaftResponse.Refused;
import io.github.reactiveraft.api.model.RaftResponse.Refused.Reason;
import io.github.reactiveraft.api.model.Sender;
import io.github.reactiveraft.core.protocol.Effect.RestartElectionTimer;
import io.github.reactiveraft.core.protocol.Event.AppendReceived;
import io.github.reactiveraft.core.protocol.Event.ContactLapsed;
import io.github.reactiveraft.core.protocol.Event.EntriesFound;
import io.github.reactiveraft.core.protocol.Event.LeaderLogReported;
import org.jspecify.annotations.Nullable;

/** How a follower handles a leader's requests (§5.3), and how long it trusts a leader (thesis §4.2.3). */
final class FollowerRules {

    private final NodeState state;
    private final RoleTransitions roles;
    private final PeerIdentities identities;
    private final ClusterIdRules bindings;

    FollowerRules(NodeState state, RoleTransitions roles, PeerIdentities identities, ClusterIdRules bindings) {
        this.bindings = bindings;
        this.state = state;
        this.roles = roles;
        this.identities = identities;
    }

    /** The receiver of AppendEntries in figure 2. {@link #follows} is step 1, and {@link #append} has the others. */
    void onAppendEntries(AppendReceived event) {
        AppendEntries request = event.request();
        if (follows(event.rpcId(), event.from(), refusal(event), request.term(), request.leader())) {
            RaftResponse inBootstrap = bindings.onAppendInBootstrap(event.from(), request);
            state.reply(event.rpcId(), inBootstrap != null ? inBootstrap : append(request));
        }
    }

    /**
     * Follows the sender as the leader of its term. Returns false, and answers the request, if it is refused or of an
     * earlier term.
     *
     * <p>If an earlier term were accepted: A leads term 1 and is cut off. C commits 2/5 with B, which has not heard of
     * the commit yet. A's request with 1/5 arrives, and B replaces the committed entry.
     *
     * @param refusal why the request is refused, or null
     */
    boolean follows(long rpcId, Sender from, @Nullable Refused refusal, long term, NodeId leader) {
        if (refusal != null) {
            state.reply(rpcId, refusal);
            return false;
        }
        identities.learn(from);
        if (term < state.term()) {
            long lastIndex = state.log().lastIndex();
            state.reply(rpcId, new AppendRejected(state.term(), lastIndex, 0, lastIndex + 1));
            return false;
        }
        follow(term, leader);
        return true;
    }

    private void follow(long term, NodeId leader) {
        if (term > state.term()) {
            roles.becomeFollower(term);
        } else {
            roles.becomeFollower();
        }
        state.knownLeader().follow(leader);
        state.stepEffects().add(new RestartElectionTimer());
    }

    /**
     * Step 2: rejects the request unless the log has the entry before the new ones.
     *
     * <p>Otherwise: B has 1/5 from its time as leader, where the leader A has 2/5. B appends A's 2/6. When that is
     * committed, B applies 1/5 and A applies 2/5.
     */
    private RaftResponse append(AppendEntries request) {
        if (!LogMatching.contains(state.log(), request.previous())) {
            return LogMatching.rejection(
                    state.log(),
                    state.term(),
                    request.previous(),
                    state.commitment().commitIndex());
        }
        boolean hasAppended = appendMissing(request);
        learnCommitIndex(request);
        // If this step writes entries, its reply waits for them, so all that was verified is on disk by then.
        return hasAppended ? new Appended(state.term(), request.verifiedIndex()) : matching(request.verifiedIndex());
    }

    /**
     * Steps 3 and 4: truncates the log at the first conflict, and appends what is new. Entries that match stay.
     *
     * <p>Otherwise: A sends 1/5, and then 1/5 and 1/6. B gets the second request first, and A commits 1/6 with B's
     * copy. The first request arrives, and B drops 1/6. Now B and C can elect a leader without it.
     */
    private boolean appendMissing(AppendEntries request) {
        if (request.entries().isEmpty()) {
            return false;
        }
        long from = LogMatching.firstMissing(state.log(), request.entries());
        if (from > request.entries().lastIndex()) {
            return false;
        }
        long truncateFrom = from <= state.log().lastIndex() ? from : 0;
        state.replaceLog(truncateFrom, request.entries().from(from));
        return true;
    }

    /**
     * Step 5: takes the leader's commitIndex, but only as far as this request has verified the log.
     *
     * <p>Otherwise: B has 1/5 from its time as leader, and A has committed 2/5 with C. A's heartbeat names 1/4 as the
     * previous entry, with commitIndex 5. B applies 1/5.
     */
    private void learnCommitIndex(AppendEntries request) {
        state.commitment().learn(Math.min(request.commitIndex(), request.verifiedIndex()));
    }

    /**
     * The answer to a request that appended nothing: what it verified and will be on disk when this is sent.
     *
     * <p>If it reported more: B is still writing 1/5 when A repeats the request. B answers at once, and A commits 1/5.
     * B crashes before the write ends, and then elects C, which lacks the entry too.
     */
    Appended matching(long verifiedIndex) {
        boolean isWaiting = !state.isHardStateDurable();
        return new Appended(state.term(), isWaiting ? verifiedIndex : Math.min(verifiedIndex, state.durableIndex()));
    }

    /**
     * No correct leader contradicts a committed entry (§5.4.3). Such a request is refused before it changes the term.
     */
    private @Nullable Refused refusal(AppendReceived event) {
        AppendEntries request = event.request();
        Refused refusal = refusal(event.from(), request.leader(), request.term());
        if (refusal != null || request.term() < state.term()) {
            return refusal;
        }
        long committed = state.commitment().knownIndex();
        return LogMatching.contradicts(state.log(), committed, request) ? contradiction(committed) : null;
    }

    /**
     * Why a node is not accepted as the leader of a term, or null if it is. Null for earlier terms, too.
     *
     * <p>Only a fault outside the protocol gives a term a second leader, such as a copied directory that votes twice.
     * If it were obeyed: B has 2/5 from A, and acknowledges C's different 2/5 without storing it.
     */
    @Nullable
    Refused refusal(Sender from, NodeId leader, long term) {
        Refused refusal = identities.leaderRefusal(from, leader, term);
        if (refusal != null || term < state.term()) {
            return refusal;
        }
        NodeId known = state.knownLeader().leaderOfTerm();
        boolean isSecondLeader = term == state.term() && known != null && !known.equals(leader);
        if (isSecondLeader) {
            return new Refused(Reason.MALFORMED, "Term " + state.term() + " is led by " + known + ", not by " + leader);
        }
        return null;
    }

    static Refused contradiction(long committed) {
        return new Refused(
                Reason.MALFORMED,
                "The request contradicts an entry up to " + committed
                        + ", which is committed: look for a member that runs with data of another cluster");
    }

    void onContactLapsed(ContactLapsed event) {
        if (state.isCurrent(event.epoch()) && state.role() == Role.FOLLOWER) {
            state.knownLeader().lapseContact();
        }
    }

    /**
     * Restores entries that were lost to damage. They do not come from a leader, so they have passed none of the checks
     * of AppendEntries.
     */
    void onEntriesFound(EntriesFound event) {
        boolean awaitsRepair = state.isRecovering() && state.role() == Role.FOLLOWER;
        if (awaitsRepair && continuesLog(event.previous(), event.entries()) && isWithinLostPart(event.entries())) {
            state.replaceLog(0, event.entries());
        }
    }

    /**
     * The log must still end where the search for the entries began.
     *
     * <p>Otherwise, with voters A to E: B looks for the entries after 1/4, and finds 3/5 at A. Meanwhile D and E elect
     * C in term 4, which replaces B's 1/4 by 2/4. B appends 3/5. Now A and B have the same entry after different ones,
     * and no consistency check will notice.
     */
    private boolean continuesLog(EntryId previous, EntryBatch entries) {
        return state.log().lastEntry().equals(previous)
                && entries.firstIndex() == previous.index() + 1
                && entries.term(entries.firstIndex()) >= previous.term();
    }

    /**
     * A repair only brings back what the log had. Anything later must come from a leader, together with its term.
     *
     * <p>Otherwise: B is in term 1 and has lost 1/5. It takes 1/5 and 2/6 from C. Its own term would not protect 2/6
     * from the leader of term 1, so B violates an invariant and stops.
     */
    private boolean isWithinLostPart(EntryBatch entries) {
        return entries.lastTerm() <= state.term() && entries.lastId().compareTo(state.lastKnownEntry()) <= 0;
    }

    /**
     * A recovering node need not wait for entries beyond the end of the leader's log, because these are not committed.
     * But a leader of an earlier term proves nothing.
     *
     * <p>Otherwise: C commits 2/6 with B, and damage removes it from B's log. A still leads term 1, and reports that
     * its log ends at 1/5. B ends its recovery and later votes for A, which overwrites 2/6.
     */
    void onLeaderLogReported(LeaderLogReported event) {
        if (state.isRecovering() && event.term() >= state.term()) {
            state.limitLastKnown(new EntryId(event.term(), event.lastIndex()));
        }
    }
}
