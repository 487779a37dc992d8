package io.github.reactiveraft.core.protocol;

import static io.github.reactiveraft.core.protocol.Fixture.N1;
import static io.github.reactiveraft.core.protocol.Fixture.N2;
import static io.github.reactiveraft.core.protocol.Fixture.append;
import static io.github.reactiveraft.core.protocol.Fixture.ballots;
import static io.github.reactiveraft.core.protocol.Fixture.entries;
import static io.github.reactiveraft.core.protocol.Fixture.follower;
import static io.github.reactiveraft.core.protocol.Fixture.hard;
import static io.github.reactiveraft.core.protocol.Fixture.id;
import static io.github.reactiveraft.core.protocol.Fixture.log;
import static io.github.reactiveraft.core.protocol.Fixture.voters;
import static io.github.reactiveraft.core.protocol.IdentityFixture.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.Incarnation;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.Recovered;
import io.github.reactiveraft.api.model.SnapshotMeta;
import org.junit.jupiter.api.Test;

/** Events that have the present epoch, but do not fit the role or the log. */
class MisplacedEventsTest {

    private final RaftCore recovering = new RaftCore(
            N1,
            new Recovered(
                    Incarnation.of(1),
                    hard(4, null),
                    null,
                    EntryId.NONE,
                    log(1, 2).runs(),
                    2,
                    2,
                    voters(3),
                    id(2, 5)));

    @Test
    void votesMakeNoFollowerALeader() {
        RaftCore core = follower(3, 1, 1);

        assertThat(core.step(new Event.BallotClosed(core.view().epoch(), ballots(3, 1))))
                .isEmpty();
        assertThat(core.view().role()).isEqualTo(Role.FOLLOWER);
    }

    @Test
    void followerAppendsNoMembershipOfItsOwn() {
        RaftCore core = follower(3, 1, 1);
        run(core, append(7, N2, 1, id(1, 1), 1, EntryBatch.empty()));

        Membership next = new Membership(voters(3).voters(), voters(4).members());

        assertThat(core.step(new Event.MembershipProposed(core.view().epoch(), next)))
                .isEmpty();
        assertThat(core.view().membership()).isEqualTo(voters(3));
    }

    @Test
    void foundEntriesOfAnEarlierTermThanTheEndOfTheLogAreDropped() {
        assertThat(recovering.step(new Event.EntriesFound(id(2, 2), entries(3, 1))))
                .isEmpty();
        assertThat(recovering.view().log().lastEntry()).isEqualTo(id(2, 2));
    }

    @Test
    void writeFromBeforeASnapshotDoesNotEndTheRecovery() {
        recovering.step(append(7, N2, 4, id(2, 2), 0, entries(3, 2)));
        recovering.step(new Event.SnapshotStaged(new SnapshotMeta(id(4, 9), 9, voters(3))));

        recovering.step(new Event.Persisted(1));
        assertThat(recovering.view().isRecovering()).isTrue();

        recovering.step(new Event.Persisted(2));
        assertThat(recovering.view().isRecovering()).isFalse();
    }
}
