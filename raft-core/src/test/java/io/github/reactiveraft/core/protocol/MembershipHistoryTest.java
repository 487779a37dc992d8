package io.github.reactiveraft.core.protocol;

import static io.github.reactiveraft.core.protocol.Fixture.N2;
import static io.github.reactiveraft.core.protocol.Fixture.N3;
import static io.github.reactiveraft.core.protocol.Fixture.N4;
import static io.github.reactiveraft.core.protocol.Fixture.append;
import static io.github.reactiveraft.core.protocol.Fixture.ballots;
import static io.github.reactiveraft.core.protocol.Fixture.entries;
import static io.github.reactiveraft.core.protocol.Fixture.follower;
import static io.github.reactiveraft.core.protocol.Fixture.heartbeat;
import static io.github.reactiveraft.core.protocol.Fixture.id;
import static io.github.reactiveraft.core.protocol.Fixture.sender;
import static io.github.reactiveraft.core.protocol.Fixture.voters;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.Incarnation;
import io.github.reactiveraft.api.model.Member;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.Proposal;
import io.github.reactiveraft.api.model.Sender;
import io.github.reactiveraft.api.model.SnapshotMeta;
import io.github.reactiveraft.core.protocol.Event.BallotClosed;
import io.github.reactiveraft.core.protocol.Event.ElectionTimeout;
import io.github.reactiveraft.core.protocol.Event.PeerIntroduced;
import io.github.reactiveraft.core.protocol.Event.Persisted;
import io.github.reactiveraft.core.protocol.Event.SnapshotStaged;
import io.github.reactiveraft.core.protocol.Event.SnapshotTaken;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("thesis §4.1: the latest membership in the log counts")
class MembershipHistoryTest {

    private static final Membership WITH_N4 = learning(4);
    private static final Membership WITH_OTHER_N4 = learning(44);

    /** In term 1, with one entry; n2 leads. */
    private final RaftCore core = follower(3, 1, 1);

    /** n1 to n3 vote, and n4 learns, with these data. */
    private static Membership learning(long data) {
        SortedMap<NodeId, Member> members = new TreeMap<>(voters(3).members());
        members.put(N4, new Member("", data));
        return new Membership(voters(3).voters(), members);
    }

    private void follow(long index, Membership membership) {
        EntryBatch change = EntryBatch.encode(index, 1, 0, List.of(Proposal.membership(membership)));
        core.step(append(index, N2, 1, id(1, index - 1), 0, change));
    }

    /** All that the log has is on disk, and committed up to this index. */
    private void commit(long index) {
        long last = core.view().log().lastIndex();
        for (long write = 1; write <= last; write++) {
            core.step(new Persisted(write));
        }
        core.step(heartbeat(99, N2, 1, id(1, last), index));
        assertThat(core.view().commitIndex()).isEqualTo(index);
    }

    @Test
    void snapshotInPlaceOfTheLogBringsItsMembership() {
        core.step(new SnapshotStaged(new SnapshotMeta(id(1, 9), 9, WITH_N4)));

        assertThat(core.view().membership()).isEqualTo(WITH_N4);
    }

    @Test
    void whatCanBeTakenBackIsKnownAfterTheLogWasCutAtItsStart() {
        follow(2, WITH_N4);
        core.step(append(3, N2, 1, id(1, 2), 0, entries(3, 1)));
        follow(4, WITH_OTHER_N4);
        commit(3);

        core.step(new SnapshotTaken(new SnapshotMeta(id(1, 3), 3, WITH_N4), 4));
        assertThat(core.view().membership()).isEqualTo(WITH_OTHER_N4);
        assertThat(core.view().memberships().at(3)).isEqualTo(WITH_N4);
        core.step(append(4, N3, 2, id(1, 3), 3, entries(4, 2)));

        assertThat(core.view().membership()).isEqualTo(WITH_N4);
    }

    @Test
    void nextLeaderKnowsTheTarget() {
        follow(2, WITH_N4.towards(voters(4)));
        core.step(new Persisted(1));
        core.step(new ElectionTimeout(core.view().epoch()));
        core.step(new BallotClosed(core.view().epoch(), ballots(3, 1)));
        core.step(new Persisted(2));
        core.step(new BallotClosed(core.view().epoch(), ballots(3, 2)));

        assertThat(core.view().role()).isEqualTo(Role.LEADER);
        assertThat(core.view().membership().target()).isEqualTo(voters(4));
    }

    /** If their admission is taken back, n4 is again who it was before. */
    @Test
    void otherDataAreRecordedOnlyWhenTheirAdmissionIsCommitted() {
        Sender other = new Sender(N4, Incarnation.of(44));
        follow(2, WITH_N4);
        follow(3, WITH_OTHER_N4);
        commit(2);

        core.step(new PeerIntroduced(other));
        assertThat(core.view().recognises(other)).isTrue();
        assertThat(core.view().hasMet(sender(N4))).isTrue();
        commit(3);
        core.step(new PeerIntroduced(other));

        assertThat(core.view().hasMet(other)).isTrue();
    }
}
