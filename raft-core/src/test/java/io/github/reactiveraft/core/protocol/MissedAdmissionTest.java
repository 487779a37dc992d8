package io.github.reactiveraft.core.protocol;

import static io.github.reactiveraft.core.protocol.Fixture.N2;
import static io.github.reactiveraft.core.protocol.Fixture.N3;
import static io.github.reactiveraft.core.protocol.Fixture.N5;
import static io.github.reactiveraft.core.protocol.Fixture.follower;
import static io.github.reactiveraft.core.protocol.Fixture.id;
import static io.github.reactiveraft.core.protocol.Fixture.sender;
import static io.github.reactiveraft.core.protocol.Fixture.voters;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.Incarnation;
import io.github.reactiveraft.api.model.Member;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.RaftRequest.AppendEntries;
import io.github.reactiveraft.api.model.RaftRequest.PreVote;
import io.github.reactiveraft.api.model.RaftResponse.PreVoteReply;
import io.github.reactiveraft.api.model.Sender;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("n2 was taken in again with other data while n1 was away")
class MissedAdmissionTest {

    private static final Sender NEW_N2 = new Sender(N2, Incarnation.of(77));
    private static final EntryId ADMITTED = id(1, 9);

    private final RaftCore core = follower(3, 1, 1);

    private void tell(Sender from) {
        SortedMap<NodeId, Member> members = new TreeMap<>(voters(3).members());
        members.put(N2, new Member("", 77));
        core.step(new Event.MembershipReported(
                from, ADMITTED, new Membership(voters(3).voters(), members)));
    }

    private boolean isFollowed() {
        core.step(new Event.AppendReceived(1, NEW_N2, new AppendEntries(1, N2, id(1, 1), 1, EntryBatch.empty())));
        return N2.equals(core.view().leader());
    }

    private boolean getsPreVote(EntryId lastEntry) {
        return core.step(new Event.PreVoteReceived(1, NEW_N2, new PreVote(2, N2, lastEntry)))
                .contains(Fixture.reply(1, new PreVoteReply(1, true)));
    }

    @Test
    void onlyAKnownMemberIsBelieved() {
        tell(NEW_N2);
        tell(new Sender(N3, Incarnation.of(78)));
        tell(sender(N5));
        assertThat(isFollowed()).isFalse();

        tell(sender(N3));
        assertThat(isFollowed()).isTrue();
    }

    @Test
    void itGetsNoVoteBeforeItsLogHasItsAdmission() {
        tell(sender(N3));

        assertThat(getsPreVote(id(1, 8))).isFalse();
        assertThat(getsPreVote(ADMITTED)).isTrue();
    }

    @Test
    void itsVoteDoesNotCountInPlaceOfTheLostOne() {
        tell(sender(N3));

        assertThat(isFollowed()).isTrue();
        assertThat(core.view().recognises(NEW_N2)).isFalse();
    }
}
