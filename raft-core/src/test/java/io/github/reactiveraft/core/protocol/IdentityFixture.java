package io.github.reactiveraft.core.protocol;

import static io.github.reactiveraft.core.protocol.Fixture.N1;
import static io.github.reactiveraft.core.protocol.Fixture.N2;
import static io.github.reactiveraft.core.protocol.Fixture.N3;
import static io.github.reactiveraft.core.protocol.Fixture.N4;
import static io.github.reactiveraft.core.protocol.Fixture.N5;
import static io.github.reactiveraft.core.protocol.Fixture.answer;
import static io.github.reactiveraft.core.protocol.Fixture.hard;
import static io.github.reactiveraft.core.protocol.Fixture.sender;
import static io.github.reactiveraft.core.protocol.Fixture.voters;
import static io.github.reactiveraft.core.protocol.Fixture.yes;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.HardState;
import io.github.reactiveraft.api.model.Incarnation;
import io.github.reactiveraft.api.model.Member;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.Proposal;
import io.github.reactiveraft.api.model.RaftResponse.Appended;
import io.github.reactiveraft.api.model.Recovered;
import io.github.reactiveraft.api.model.TermRun;
import io.github.reactiveraft.core.protocol.ClusterBindingState.Stage;
import io.github.reactiveraft.core.protocol.Effect.Persist;
import io.github.reactiveraft.core.protocol.Event.BallotClosed;
import io.github.reactiveraft.core.protocol.Event.ElectionTimeout;
import io.github.reactiveraft.core.protocol.Event.HandshakeReceived;
import io.github.reactiveraft.core.protocol.Event.IdentityOffered;
import io.github.reactiveraft.core.protocol.Event.Persisted;
import io.github.reactiveraft.core.protocol.Handshake.Listing;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Adds to {@link Fixture} what tests of cluster ids need. The core under test is n1, with directory 1. */
final class IdentityFixture {

    static final ClusterIdentity OURS = ClusterIdentity.of(ClusterId.of(0, 0xA));
    static final ClusterIdentity OTHER = ClusterIdentity.of(ClusterId.of(0, 0xB));
    static final IdentityOptions OPTIONS = new IdentityOptions(1, 1, false, true, 1);
    static final IdentityOptions STRICT = new IdentityOptions(1, 1, true, true, 1);
    static final IdentityOptions HELD_BACK = new IdentityOptions(1, 0, false, true, 0);

    private static final Listing UNLISTED = new Listing(0, false, false, 0);

    private IdentityFixture() {}

    /** The voters n1, n2 and so on, with these directories. */
    static Membership named(long... directories) {
        SortedMap<NodeId, Member> members = new TreeMap<>();
        for (int i = 0; i < directories.length; i++) {
            members.put(NodeId.of("n" + (i + 1)), new Member("", directories[i]));
        }
        return new Membership(new TreeSet<>(members.keySet()), members);
    }

    /** The entry that bootstraps a cluster. */
    static EntryBatch first(long term, ClusterIdentity cluster, Membership members) {
        return EntryBatch.encode(1, term, 0, List.of(Proposal.membership(members, cluster)));
    }

    /** A node with so many initial members that starts for the first time. */
    static RaftCore emptyNode(int voterCount, IdentityOptions options) {
        HardState nothing = new HardState(0, null, new TreeMap<>());
        return new RaftCore(
                N1,
                new Recovered(Incarnation.of(1), nothing, List.of(), 0, 0, voters(voterCount)),
                ClusterBindingState.unbound(1, options));
    }

    /** The leader of term 1, with the bootstrap of {@link #OURS} on its own disk only. */
    static RaftCore bootstrapLeader() {
        RaftCore core = emptyNode(3, OPTIONS);
        hear(core, N2, empty(3));
        hear(core, N3, empty(3));
        core.step(new IdentityOffered(OURS.id(), new TreeMap<>()));
        elect(core, N2);
        return core;
    }

    /** A bound follower of term 1 that has just started. Its log has these memberships, and nothing else. */
    static RaftCore member(Membership... log) {
        SortedMap<Long, Membership> changes = new TreeMap<>();
        for (Membership membership : log) {
            changes.put(changes.size() + 1L, membership);
        }
        Recovered recovered =
                new Recovered(Incarnation.of(1), hard(1, null), List.of(new TermRun(1, 1)), log.length, 0, voters(3));
        RaftCore core = new RaftCore(
                N1,
                recovered.withMemberships(changes),
                ClusterBindingState.unbound(1, OPTIONS).at(Stage.BOUND, OURS));
        List.of(N2, N3, N4, N5).forEach(node -> hear(core, node, boundTo(OURS, 1)));
        return core;
    }

    /** A bound leader of term 2, whose no-op at index 2 is committed. */
    static RaftCore boundLeader(Membership members) {
        RaftCore core = member(members);
        elect(core, N2, N3, N4, N5);
        List.of(N2, N3, N4, N5).forEach(node -> acknowledge(core, node, 2));
        return core;
    }

    /** A follower of term 1 in a cluster of three that has one entry and no id. */
    static RaftCore withoutId(IdentityOptions options) {
        return new RaftCore(
                N1,
                new Recovered(Incarnation.of(1), hard(1, null), List.of(new TermRun(1, 1)), 1, 0, voters(3)),
                ClusterBindingState.unbound(1, options));
    }

    /** The handshake of an empty node with so many initial members. */
    static Handshake empty(int voterCount) {
        return new Handshake(null, false, false, 1, 1, voters(voterCount).voters(), new Listing(0, false, true, 0));
    }

    /** The handshake of a node whose log begins with a bootstrap, and which is not bound yet. */
    static Handshake proposing(ClusterIdentity cluster) {
        return new Handshake(cluster, false, false, 1, 1, voters(3).voters(), new Listing(1, false, true, 1));
    }

    /** The handshake of a bound node whose membership names this directory for n1. */
    static Handshake boundTo(ClusterIdentity cluster, long directory) {
        return new Handshake(cluster, true, true, 1, 1, new TreeSet<>(), new Listing(1, true, true, directory));
    }

    /** The handshake of a member of a cluster without an id. */
    static Handshake withData(int allowedLevel) {
        return new Handshake(null, false, true, 1, allowedLevel, new TreeSet<>(), UNLISTED);
    }

    static void hear(RaftCore core, NodeId from, Handshake handshake) {
        run(core, new HandshakeReceived(sender(from), handshake));
    }

    /** Handles an event, and completes its write. Returns the effects of both. */
    static List<Effect> run(RaftCore core, Event event) {
        List<Effect> effects = new ArrayList<>(core.step(event));
        for (Effect effect : List.copyOf(effects)) {
            if (effect instanceof Persist write) {
                effects.addAll(core.step(new Persisted(write.writeId())));
            }
        }
        return effects;
    }

    /** Runs a pre-vote and an election in which these nodes say yes. Returns the effects of the last step. */
    static List<Effect> elect(RaftCore core, NodeId... voters) {
        run(core, new ElectionTimeout(core.view().epoch()));
        closeRound(core, voters);
        return closeRound(core, voters);
    }

    private static List<Effect> closeRound(RaftCore core, NodeId... voters) {
        RaftView view = core.view();
        return run(
                core,
                new BallotClosed(
                        view.epoch(),
                        Stream.of(voters).map(node -> yes(node, view.term())).toList()));
    }

    static List<Effect> acknowledge(RaftCore leader, NodeId from, long index) {
        return run(
                leader, answer(leader, from, index, new Appended(leader.view().term(), index)));
    }
}
