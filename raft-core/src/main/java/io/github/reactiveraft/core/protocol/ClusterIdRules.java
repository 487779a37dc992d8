package io.github.reactiveraft.core.protocol;

import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.Incarnation;
import io.github.reactiveraft.api.model.Member;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.Proposal;
import io.github.reactiveraft.api.model.RaftRequest.AppendEntries;
import io.github.reactiveraft.api.model.RaftResponse;
import io.github.reactiveraft.api.model.RaftResponse.AppendRejected;
import io.github.reactiveraft.api.model.RaftResponse.Appended;
import io.github.reactiveraft.api.model.Sender;
import io.github.reactiveraft.core.protocol.ClusterBindingState.Stage;
import io.github.reactiveraft.core.protocol.Event.HandshakeReceived;
import io.github.reactiveraft.core.protocol.Event.IdentityOffered;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * How a cluster gets its id, and how a node is bound to it.
 *
 * <p>A leader proposes the id in an entry: the first one of a new cluster, or a later one in a cluster of an earlier
 * release. It binds itself when a majority has that entry. All others are bound by the handshake of a node that is. The
 * entry counts as committed only when a majority is bound, so a node that is not bound has acknowledged nothing.
 */
final class ClusterIdRules {

    private final NodeState state;
    private final PeerIdentities identities;

    /** The id and the addresses for the next bootstrap. */
    private @Nullable IdentityOffered offer;

    ClusterIdRules(NodeState state, PeerIdentities identities) {
        this.state = state;
        this.identities = identities;
    }

    /** Records a handshake. Returns the cluster that it admits this node to, or null if there is none. */
    @Nullable
    ClusterIdentity onHandshake(HandshakeReceived event) {
        Sender from = event.from();
        Handshake told = event.handshake();
        ClusterBindingState binding = state.binding();
        if (from.node().equals(state.self()) || state.view().handshakeRefusal(from, told) != null) {
            return null;
        }
        state.bind(binding.with(binding.handshakes().with(from, told, state.membership())));
        identities.meet(from);
        boolean canBind = binding.stage() == Stage.UNBOUND && binding.options().supportedLevel() > 0;
        return told.isBound() && canBind && belongsToClusterOf(from, told) ? told.cluster() : null;
    }

    /**
     * A node joins only a cluster that its own log proposes, or whose membership names its directory.
     *
     * <p>Otherwise: C is empty and waits for A and B. X belongs to another cluster, and calls C's address by mistake. C
     * binds itself to X's cluster, and refuses A and B for good.
     */
    private boolean belongsToClusterOf(Sender from, Handshake told) {
        ClusterBindingState binding = state.binding();
        boolean isProposedHere = Objects.equals(told.cluster(), binding.cluster());
        boolean isNamed = told.receiver().directory() == binding.directory();
        return isProposedHere || (isNamed && (state.view().isEmpty() || knows(from)));
    }

    /**
     * A node with data and without the id has missed the switch, or has run in another cluster since it was named. Only
     * in the first case it knows the directories of the members.
     */
    private boolean knows(Sender from) {
        Incarnation met = state.hardState().incarnations().get(from.node());
        return state.membership().dataOf(from.node()) == from.incarnation().drawn()
                || (met != null && from.incarnation().continues(met));
    }

    /**
     * Whether the log begins with the bootstrap of another cluster than this one. Its terms would match by chance.
     *
     * @param cluster null for one without an id
     */
    boolean hasOtherBootstrap(@Nullable ClusterIdentity cluster) {
        ClusterBindingState binding = state.binding();
        return binding.stage() == Stage.UNBOUND
                && binding.entryIndex() == 1
                && !Objects.equals(cluster, binding.cluster());
    }

    /**
     * Handles a request that may belong to another bootstrap than this node's log does, and returns the answer. Returns
     * null if the ordinary rules apply. Only the first entry itself tells two bootstraps apart. A handshake may be
     * delayed, so it is only a reason to ask for that entry.
     *
     * <p>If terms were compared: A bootstraps in term 1 with B's vote. B loses its disk, and elects C in term 1 too. A
     * and C now have different entries 1/1, and A later acknowledges C's entry without having it.
     */
    @Nullable
    RaftResponse onAppendInBootstrap(Sender from, AppendEntries request) {
        boolean mayBeBootstrap =
                state.binding().stage() == Stage.UNBOUND && state.commitment().knownIndex() == 0;
        if (!mayBeBootstrap) {
            return null;
        }
        EntryBatch entries = request.entries();
        RaftResponse fromTheStart = new AppendRejected(state.term(), 0, 0, 1);
        if (request.previous().index() > 0) {
            Handshake told = state.binding().handshakes().of(from);
            return hasOtherBootstrap(told == null ? null : told.cluster()) ? fromTheStart : null;
        }
        if (entries.isEmpty()) {
            return null;
        }
        ClusterIdentity cluster = entries.clusterIdentity(1).orElse(null);
        // With an entry that does not name it, this node could neither lead nor help to elect anybody.
        if (cluster != null && !isNamedIn(entries)) {
            return fromTheStart;
        }
        if (hasOtherBootstrap(cluster)) {
            state.replaceLog(1, entries);
            return new Appended(state.term(), request.verifiedIndex());
        }
        return null;
    }

    private boolean isNamedIn(EntryBatch bootstrap) {
        Membership members = bootstrap.memberships().getOrDefault(1L, Membership.NONE);
        return members.dataOf(state.self()) == state.binding().directory();
    }

    /**
     * Binds this node. If it has the entries of another bootstrap, it must be a follower, and first removes them.
     *
     * <p>If they stayed: C keeps 1/1 of a failed bootstrap, and joins A's cluster, which begins with another 1/1. The
     * consistency check passes, and C runs with the wrong membership.
     */
    void begin(ClusterIdentity cluster) {
        boolean isClearing = hasOtherBootstrap(cluster);
        if (state.view().isEmpty() && !Objects.equals(cluster, state.binding().cluster())) {
            state.knownLeader().forgetLeaderOfTerm();
        }
        if (isClearing) {
            state.replaceLog(1, EntryBatch.empty());
        }
        state.bind(state.binding().at(isClearing ? Stage.CLEARING : Stage.WRITING, cluster));
    }

    /** All writes so far are on disk. */
    void onAllPersisted() {
        advance(Stage.CLEARING, Stage.WRITING);
    }

    /**
     * What peers have acknowledged before they were bound does not count.
     *
     * <p>Otherwise: A binds itself, and commits with the copy that B acknowledged earlier. B is not bound, so it still
     * counts as empty, and drops the committed entries for another bootstrap.
     */
    void onBound() {
        if (advance(Stage.WRITING, Stage.BOUND)) {
            state.commitment().startCounting();
        }
    }

    private boolean advance(Stage from, Stage to) {
        ClusterBindingState binding = state.binding();
        ClusterIdentity cluster = binding.cluster();
        if (binding.stage() != from || cluster == null) {
            return false;
        }
        state.bind(binding.at(to, cluster));
        return true;
    }

    /**
     * A majority has the leader's log up to an entry of its own term. Returns whether that commits the entry.
     *
     * <p>If an unbound leader committed: A commits its bootstrap and a command with B. Both still count as empty, so a
     * later bootstrap by C can replace their logs, and the command is lost.
     */
    boolean onAgreed(long index) {
        ClusterBindingState binding = state.binding();
        ClusterIdentity cluster = binding.cluster();
        if (binding.isBound() || cluster == null || index < binding.entryIndex()) {
            return true;
        }
        if (binding.stage() == Stage.UNBOUND) {
            begin(cluster);
        }
        return false;
    }

    /** Whether this node may start an election, which would bootstrap a cluster if the node is empty. */
    boolean allowsElection() {
        return BootstrapRules.obstacle(state.view()) == null;
    }

    /**
     * A node that was empty when its election began may have heard of a cluster since, or have been bound to one.
     *
     * <p>If it still won: A and B restart with empty disks, and B votes for A. A then learns that C has the cluster's
     * data, but bootstraps a second, empty cluster beside it.
     */
    boolean allowsWinning() {
        boolean isBoundWithoutLog = state.binding().hasId() && state.log().lastIndex() == 0;
        return !isBoundWithoutLog && allowsElection();
    }

    boolean allowsVoteFor(Sender candidate, EntryId lastEntry) {
        return BootstrapRules.mayVoteFor(candidate, lastEntry, state.view());
    }

    /** Keeps the offer for the next election. */
    void prepareBootstrap(IdentityOffered event) {
        offer = event;
    }

    /** The first entry of a new leader: the bootstrap if its log is empty, else a no-op (§8). */
    Proposal firstEntry() {
        IdentityOffered offered = offer;
        offer = null;
        boolean mayBootstrap = state.log().lastIndex() == 0 && mayGetId();
        return offered != null && mayBootstrap && allKnownMembersAllowId() ? entry(offered) : Proposal.noop();
    }

    private boolean allKnownMembersAllowId() {
        return state.binding().handshakes().latest().stream()
                .filter(received -> state.membership().hasMember(received.from().node()))
                .allMatch(received -> received.handshake().allowedLevel() > 0);
    }

    /**
     * The entry that gives a running cluster its id; null unless every member allows that.
     *
     * <p>Otherwise: A and B switch while C runs a release without handshakes. From then on they refuse all its
     * messages.
     */
    @Nullable
    Proposal switchEntry(IdentityOffered offered) {
        Membership now = state.membership();
        boolean isSettled = now.target() == null && !now.isJoint();
        boolean allAllowIt = now.members().keySet().stream().allMatch(node -> directoryOf(node) != 0);
        return mayGetId() && isSettled && allAllowIt ? entry(offered) : null;
    }

    private boolean mayGetId() {
        return !state.binding().hasId() && state.binding().options().allowedLevel() > 0;
    }

    private Proposal entry(IdentityOffered offered) {
        Membership now = state.membership();
        SortedMap<NodeId, Member> members = new TreeMap<>(now.members());
        members.replaceAll((node, member) -> new Member(
                member.address().isEmpty() ? offered.addresses().getOrDefault(node, "") : member.address(),
                directoryOf(node),
                member.isPreferred()));
        return Proposal.membership(new Membership(now.voters(), members), ClusterIdentity.of(offered.id()));
    }

    /** The directory of a member whose latest start allows a cluster id; else 0. */
    private long directoryOf(NodeId node) {
        if (node.equals(state.self())) {
            return state.binding().directory();
        }
        long named = state.membership().dataOf(node);
        Incarnation met = state.hardState().incarnations().get(node);
        LatestHandshakes handshakes = state.binding().handshakes();
        Handshake told = met == null ? handshakes.of(node, named) : handshakes.of(new Sender(node, met));
        long directory = met == null ? named : met.drawn();
        boolean allowsId = told != null && !told.isBound() && told.allowedLevel() > 0;
        boolean fitsMembership = named == 0 || named == directory;
        return allowsId && fitsMembership ? directory : 0;
    }
}
