package io.github.reactiveraft.core.runtime.internal.role;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.Proposal;
import io.github.reactiveraft.core.runtime.Words;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A peer that lacks entries, mostly 20 of 256 KiB, and answers at once. */
class ThrottledCatchUpTest extends PipelineFixture {
    private static final int LAST = 21;
    private static final int MANY = 30_000;

    private int answeredCount;

    @Test
    void committedEntriesAreSentSlowlyAndTheLogIsKeptMeanwhile() {
        ReplicationPipeline pipeline = behind(LAST);

        run(40, 1);
        assertThat(pipeline.progress().matchIndex()).isBetween(8L, 13L);
        assertThat(pipeline.retention().retainedIndex())
                .isEqualTo(pipeline.progress().matchIndex());

        run(100, 1);
        assertThat(pipeline.progress().matchIndex()).isEqualTo(LAST);
        run(1_000, 1);
        assertThat(pipeline.retention().retainedIndex()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void entriesThatCommandsWaitForAreNotSlowed() {
        ReplicationPipeline pipeline = behind(1);

        run(1, 1);

        assertThat(pipeline.progress().matchIndex()).isEqualTo(LAST);
    }

    @Test
    void leaderThatAppliesNothingSendsAtFullSpeed() {
        ReplicationPipeline pipeline = behind(LAST);

        run(1, 0);

        assertThat(pipeline.progress().matchIndex()).isEqualTo(LAST);
    }

    /** By their bytes, all would be sent at once, and keep leader and peer busy for long. */
    @Test
    void smallEntriesAreSentSlowlyInSmallRequests() {
        ReplicationPipeline pipeline = behindBySmallEntries();

        run(100, 1);
        int before = peer.appends().size();
        long matchBefore = pipeline.progress().matchIndex();
        run(500, 1);

        long sent = pipeline.progress().matchIndex() - matchBefore;
        assertThat(sent).isBetween(5_000L, 7_000L);
        assertThat(sent / (peer.appends().size() - before)).isBetween(100L, 130L);
    }

    @Test
    void smallEntriesAreSentTwiceAsFastAsCommandsCome() {
        ReplicationPipeline pipeline = behindBySmallEntries();

        run(100, 100);

        // Twice the 10,000 commands, less what the last pause still holds back.
        assertThat(pipeline.progress().matchIndex()).isGreaterThan(19_000);
    }

    private ReplicationPipeline behindBySmallEntries() {
        log(1, 1);
        ReplicationPipeline pipeline = agreedAt(1_000, 1);
        answeredCount = peer.calls().size();
        tail.append(EntryBatch.encode(2, 7, 1_000, Collections.nCopies(MANY - 1, Proposal.command(Bytes.empty()))));
        view = Words.view(Role.LEADER, Words.N1, MANY, MANY);
        changed();
        return pipeline;
    }

    private ReplicationPipeline behind(long commitIndex) {
        log(1, 1);
        ReplicationPipeline pipeline = agreedAt(1, 1);
        answeredCount = peer.calls().size();
        for (int index = 2; index <= LAST; index++) {
            tail.append(EntryBatch.encode(index, 7, 1_000, List.of(Proposal.command(Bytes.of(new byte[256 * 1024])))));
        }
        view = Words.view(Role.LEADER, Words.N1, LAST, commitIndex);
        changed();
        return pipeline;
    }

    private void run(int millis, int commandsInEach) {
        for (int i = 0; i < millis; i++) {
            tail.applied(commandsInEach, 100L * commandsInEach);
            bench.passMillis(1);
            while (answeredCount < peer.calls().size()) {
                peer.calls().get(answeredCount++).accept();
            }
        }
        assertThat(failures).isEmpty();
    }
}
