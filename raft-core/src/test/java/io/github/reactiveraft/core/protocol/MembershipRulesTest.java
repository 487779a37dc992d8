package io.github.reactiveraft.core.protocol;

import static io.github.reactiveraft.core.protocol.Fixture.N1;
import static io.github.reactiveraft.core.protocol.Fixture.N2;
import static io.github.reactiveraft.core.protocol.Fixture.N3;
import static io.github.reactiveraft.core.protocol.Fixture.N4;
import static io.github.reactiveraft.core.protocol.Fixture.N5;
import static io.github.reactiveraft.core.protocol.Fixture.answer;
import static io.github.reactiveraft.core.protocol.Fixture.leader;
import static io.github.reactiveraft.core.protocol.Fixture.sender;
import static io.github.reactiveraft.core.protocol.Fixture.voters;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.Member;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.Proposal;
import io.github.reactiveraft.api.model.RaftResponse.Appended;
import io.github.reactiveraft.core.protocol.Event.MembershipProposed;
import io.github.reactiveraft.core.protocol.Event.PeerIntroduced;
import io.github.reactiveraft.core.protocol.Event.Persisted;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("thesis §4: a leader changes the membership")
class MembershipRulesTest {

    private static final SortedSet<NodeId> NOBODY = Collections.emptySortedSet();
    private static final int MOST_WRITES = 20;

    /** Leads n1 to n3 in term 2; entry 2 is the first of its term. */
    private final RaftCore core = leader(3, 1, 1);

    private static SortedMap<NodeId, Member> membersWithN4() {
        SortedMap<NodeId, Member> members = new TreeMap<>(voters(3).members());
        members.put(N4, new Member("", 4));
        return members;
    }

    /** The present members, with the data that the log names. */
    private SortedMap<NodeId, Member> present() {
        return core.view().membership().members();
    }

    private Membership propose(Membership next) {
        core.step(new MembershipProposed(core.view().epoch(), next));
        return core.view().membership();
    }

    private void replicate(NodeId... peers) {
        settle(core, peers);
    }

    /** Everything in the log gets to the disks of these peers and of the leader. */
    private static void settle(RaftCore core, NodeId... peers) {
        long last = core.view().log().lastIndex();
        // Those that there were not yet are ignored.
        for (long id = 1; id <= MOST_WRITES; id++) {
            core.step(new Persisted(id));
        }
        for (NodeId peer : peers) {
            core.step(answer(core, peer, last, new Appended(2, last)));
        }
    }

    /** The bug of the first single-server changes: two leaders could each commit one without the other's majority. */
    @Test
    void nothingChangesBeforeAnEntryOfTheOwnTermIsCommitted() {
        Membership learning = new Membership(voters(3).voters(), membersWithN4());

        assertThat(propose(learning)).isEqualTo(voters(3));
        replicate(N2);
        assertThat(propose(learning)).isEqualTo(learning);
    }

    @Test
    void secondChangeWaitsForTheFirst() {
        replicate(N2);
        Membership learning = propose(new Membership(voters(3).voters(), membersWithN4()));

        assertThat(propose(voters(3))).isEqualTo(learning);
        replicate(N2);
        assertThat(propose(voters(3))).isEqualTo(voters(3));
    }

    @Test
    void votersNeverChangeAtOnce() {
        replicate(N2);

        assertThat(propose(voters(2))).isEqualTo(voters(3));
        assertThat(propose(new Membership(
                        voters(2).voters(), voters(2).voters(), voters(3).members(), null)))
                .as("not from the present voters")
                .isEqualTo(voters(3));
    }

    @Test
    void bothMajoritiesDecideWhileVotersChange() {
        Membership joint = joint();

        replicate(N2);
        assertThat(core.view().commitIndex())
                .as("two of the new four")
                .isLessThan(core.view().memberships().index());
        replicate(N2, N4);

        assertThat(core.view().membership()).isEqualTo(joint);
        assertThat(core.view().commitIndex())
                .isEqualTo(core.view().memberships().index());
    }

    @Test
    void newVotersDoNotCommitWithoutTheOldOnes() {
        replicate(N2);
        SortedMap<NodeId, Member> members = membersWithN4();
        members.put(N5, new Member("", 5));
        propose(new Membership(voters(3).voters(), members));
        replicate(N2);
        propose(new Membership(new TreeSet<>(List.of(N1, N4, N5)), voters(3).voters(), members, null));

        replicate(N4, N5);
        assertThat(core.view().commitIndex())
                .as("all new voters, one of the old")
                .isLessThan(core.view().memberships().index());
        replicate(N2);
        assertThat(core.view().commitIndex())
                .isEqualTo(core.view().memberships().index());
    }

    @Test
    void leaderThatHasLostItsVoteDoesNotCountItself() {
        SortedSet<NodeId> others = new TreeSet<>(List.of(N2, N3));
        replicate(N2);
        propose(new Membership(others, voters(3).voters(), voters(3).members(), null));
        replicate(N2, N3);
        propose(new Membership(others, present()));

        replicate(N2);
        assertThat(core.view().commitIndex())
                .as("one of two voters")
                .isLessThan(core.view().memberships().index());
        replicate(N3);
        assertThat(core.view().commitIndex())
                .isEqualTo(core.view().memberships().index());
    }

    /** From n1 to n3 to n1 to n4. */
    private Membership joint() {
        replicate(N2);
        propose(new Membership(voters(3).voters(), membersWithN4()));
        replicate(N2, N4);
        replicate(N2, N4);
        return propose(new Membership(voters(4).voters(), voters(3).voters(), membersWithN4(), null));
    }

    /** The new voter has died before the change was committed: the old ones go on alone. */
    @Test
    void wayBackIsOpenAtOnce() {
        Membership joint = joint();
        assertThat(joint.isJoint()).isTrue();
        Membership back = new Membership(voters(3).voters(), NOBODY, present(), null);

        assertThat(propose(new Membership(voters(4).voters(), present())))
                .as("not forward")
                .isEqualTo(joint);
        assertThat(propose(back)).isEqualTo(back);
        replicate(N3);
        assertThat(core.view().commitIndex()).isEqualTo(core.view().log().lastIndex());
    }

    /** Its answers could be taken for those of other data after a crash. */
    @Test
    void nodeThatWasNeverMetCannotBecomeAVoter() {
        replicate(N2);
        SortedMap<NodeId, Member> members = membersWithN4();
        members.put(N4, new Member("", 99));
        Membership learning = propose(new Membership(voters(3).voters(), members));
        replicate(N2);

        assertThat(propose(new Membership(voters(4).voters(), voters(3).voters(), members, null)))
                .isEqualTo(learning);
    }

    /** The leader has met it, but would have forgotten it after a crash. */
    @Test
    void nodeThatIsNotOnDiskYetCannotBecomeAVoter() {
        NodeId newcomer = NodeId.of("n6");
        replicate(N2);
        SortedMap<NodeId, Member> members = new TreeMap<>(voters(3).members());
        members.put(newcomer, new Member("", 6));
        Membership learning = propose(new Membership(voters(3).voters(), members));
        replicate(N2);
        Membership joint =
                new Membership(new TreeSet<>(members.keySet()), voters(3).voters(), members, null);

        core.step(new PeerIntroduced(sender(newcomer)));
        assertThat(propose(joint)).isEqualTo(learning);
        replicate();
        assertThat(propose(joint).isJoint()).isTrue();
    }

    /** A new voter has not met the founders, and would take the vote of one that has lost its data. */
    @Test
    void dataOfInitialMembersAreNamedBeforeVotersChange() {
        Membership joint = joint();

        assertThat(joint.members().keySet())
                .allSatisfy(node -> assertThat(joint.dataOf(node))
                        .isEqualTo(sender(node).incarnation().drawn()));
        replicate(N2);
        assertThat(core.view().commitIndex())
                .as("what n2 and n3 had said before counts no less")
                .isEqualTo(core.view().memberships().index() - 1);
    }

    /** Nobody had met it when it lost its vote, so the log has no number of its data. */
    @Test
    void initialMemberThatBecameALearnerCanVoteAgain() {
        NodeId silent = NodeId.of("n6");
        RaftCore six = leader(6, 1, 1);
        Membership all = voters(6);
        Membership without = new Membership(voters(5).voters(), all.members());
        for (Membership next : List.of(
                new Membership(without.voters(), all.voters(), all.members(), null),
                without,
                new Membership(all.voters(), without.voters(), all.members(), null))) {
            settle(six, N2, N3, N4);
            six.step(new PeerIntroduced(sender(silent)));
            settle(six);
            SortedMap<NodeId, Member> members = six.view().membership().members();
            six.step(new MembershipProposed(
                    six.view().epoch(), new Membership(next.voters(), next.outgoing(), members, null)));
            assertThat(six.view().membership()).hasToString(next.toString());
        }
    }

    @Test
    void voterKeepsItsData() {
        replicate(N2);
        SortedMap<NodeId, Member> members = new TreeMap<>(voters(3).members());
        members.put(N2, new Member("", 99));

        assertThat(propose(new Membership(voters(3).voters(), members))).isEqualTo(voters(3));

        members.put(N2, new Member("", sender(N2).incarnation().drawn()));
        assertThat(propose(new Membership(voters(3).voters(), members)).members())
                .as("what is known may be written down")
                .isEqualTo(members);
    }

    @Test
    void followerTakesTheOldMembershipBackWhenTheEntryGoes() {
        RaftCore follower = Fixture.follower(3, 1, 1);
        var change = EntryBatch.encode(
                2, 1, 0, List.of(Proposal.membership(new Membership(voters(3).voters(), membersWithN4()))));
        follower.step(Fixture.append(1, N2, 1, Fixture.id(1, 1), 0, change));
        assertThat(follower.view().membership().hasMember(N4)).isTrue();

        follower.step(Fixture.append(2, N3, 2, Fixture.id(1, 1), 0, Fixture.entries(2, 2)));

        assertThat(follower.view().role()).isEqualTo(Role.FOLLOWER);
        assertThat(follower.view().membership()).isEqualTo(voters(3));
    }

    /** A learner that has lost its disk has nothing of what it acknowledged before. */
    @Test
    void otherDataBeginToCountAnew() {
        joint();
        replicate(N2, N3, N4);
        SortedMap<NodeId, Member> members = new TreeMap<>(present());
        propose(new Membership(voters(3).voters(), members));
        replicate(N2, N3, N4);
        members.put(N4, new Member("", 44));

        assertThat(propose(new Membership(voters(3).voters(), members)).dataOf(N4))
                .isEqualTo(44);
        replicate(N2);
        assertThat(propose(new Membership(voters(4).voters(), voters(3).voters(), members, null))
                        .isJoint())
                .as("n4 was not heard of with these data")
                .isFalse();
    }
}
