package io.github.reactiveraft.test.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.RaftRequest;
import io.github.reactiveraft.api.model.RaftResponse;
import io.github.reactiveraft.core.protocol.RaftView;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class FingerprintTest {

    @Test
    void stateThatNoViewShowsIsCovered() {
        MemberDriver member = start(Names.A);
        RaftRequest heartbeat = new RaftRequest.AppendEntries(2, Names.B, new EntryId(1, 1), 1, EntryBatch.empty());
        member.receive(new Message.Request(Names.B, Names.A, 2, 0, heartbeat, List.of()));
        RaftView view = member.state().view();
        long before = fingerprint(member, 0);

        member.lapseContact();

        assertThat(member.state().view()).isEqualTo(view);
        assertThat(fingerprint(member, 0)).isNotEqualTo(before);
    }

    @Test
    void epochsAndIdsOfFinishedWritesMakeNoDifference() {
        MemberDriver running = start(Names.A);
        running.winPreVote();
        running.receive(new Message.Answer(Names.B, Names.A, 3, 0, 0, new RaftResponse.VoteReply(4, false)));
        running.finishAllWrites();

        MemberDriver restarted =
                new MemberDriver(MemberState.start(Names.A, running.state().disk()));

        assertThat(fingerprint(restarted, 0)).isEqualTo(fingerprint(running, 0));
    }

    @Test
    void equalMembersDifferUntilTheyAreRenamed() {
        int swapOfBAndC = 1;

        assertThat(fingerprint(start(Names.B), 0))
                .isNotEqualTo(fingerprint(start(Names.C), 0))
                .isEqualTo(fingerprint(start(Names.C), swapOfBAndC));
    }

    @Test
    void unknownTypeIsRefusedRatherThanSkipped() {
        assertThatIllegalArgumentException().isThrownBy(() -> Fingerprint.of(new long[1], 0, 0));
    }

    @Test
    void setKeepsItsFingerprintsWhenItGrows() {
        FingerprintSet set = new FingerprintSet();

        LongStream.range(0, 10_000).forEach(number -> set.add(Fingerprint.mix(number % 5_000)));

        assertThat(set.size()).isEqualTo(5_000);
    }

    private static MemberDriver start(NodeId name) {
        return new MemberDriver(MemberState.start(name, Scenario.equalLogs().disk(name)));
    }

    private static long fingerprint(MemberDriver member, int renaming) {
        return Fingerprint.of(
                member.contents(), renaming, member.state().recording().finishedWrites());
    }
}
