package io.github.reactiveraft.core.runtime.internal.role;

import static io.github.reactiveraft.core.runtime.Words.entries;
import static io.github.reactiveraft.core.runtime.Words.leader;
import static io.github.reactiveraft.core.runtime.Words.leaderBehind;
import static io.github.reactiveraft.core.runtime.Words.snapshot;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.model.RaftResponse.SnapshotWanted;
import io.github.reactiveraft.core.protocol.Event.AppendAnswered;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.protocol.ViewBuilder;
import io.github.reactiveraft.core.runtime.Images;
import io.github.reactiveraft.core.runtime.ScriptedPeer;
import io.github.reactiveraft.core.runtime.Words;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * An answer counts for the round of reads that was the latest when its request was built, however late it comes (thesis
 * §6.4): it says nothing of whether this node still led when later reads came.
 */
class ReadRoundAnswersTest extends PipelineFixture {

    @Test
    void entriesAndHeartbeatsAnswerForTheRoundTheyWereBuiltIn() {
        log(1, 10);
        follow(2);
        agree(10);
        tail.append(entries(11, 11));
        view = inRound(leader(11), 3);
        changed();
        ScriptedPeer.Call append = peer.last();
        view = inRound(leader(11), 4);
        changed();
        ScriptedPeer.Call heartbeat = peer.last();

        view = inRound(leader(11), 5);
        append.accept();
        heartbeat.accept();

        assertThat(rounds()).endsWith(3L, 4L);
    }

    @Test
    void snapshotAnswersForTheRoundItWasAnnouncedIn() {
        shelf = shelfWith(snapshot(10));
        bench.storage.having(snapshot(10), Images.state(100));
        tail.append(entries(11, 20));
        view = leaderBehind(10, 20);
        follow(2);
        peer.last().reject(3);
        view = inRound(view, 3);
        bench.pass(Words.HEARTBEAT);
        bench.io.runAll();

        view = inRound(view, 4);
        peer.last().answer(new SnapshotWanted(7));

        assertThat(rounds()).endsWith(3L);
    }

    private List<Long> rounds() {
        return events.stream().map(event -> ((AppendAnswered) event).round()).toList();
    }

    private static RaftView inRound(RaftView view, long round) {
        return ViewBuilder.from(view).readRound(round).build();
    }
}
