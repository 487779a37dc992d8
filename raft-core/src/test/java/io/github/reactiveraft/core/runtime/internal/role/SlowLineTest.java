package io.github.reactiveraft.core.runtime.internal.role;

import static io.github.reactiveraft.core.runtime.Words.N2;
import static io.github.reactiveraft.core.runtime.Words.leader;
import static io.github.reactiveraft.core.runtime.Words.sender;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftLimits;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.Proposal;
import io.github.reactiveraft.api.model.RaftRequest;
import io.github.reactiveraft.api.model.RaftRequest.AppendEntries;
import io.github.reactiveraft.api.model.RaftResponse;
import io.github.reactiveraft.api.model.RaftResponse.AppendRejected;
import io.github.reactiveraft.api.model.RaftResponse.Appended;
import io.github.reactiveraft.api.spi.PeerReply;
import io.github.reactiveraft.api.spi.RaftPeer;
import io.github.reactiveraft.core.runtime.Words;
import io.github.reactiveraft.core.runtime.internal.log.LogCache;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

/** A follower that lacks a long log, behind a line that carries so many bytes in a second. */
class SlowLineTest extends PipelineFixture {

    private static final int KIB = 1024;
    private static final int ENTRY_COUNT = 8 * KIB;

    /** All that is sent goes one after the other; the answers are small, and come at once. */
    private final class Line implements RaftPeer {

        private final long bytesPerSecond;
        private final Duration disk;
        private final List<Long> arrivals = new ArrayList<>();
        private long freeAt;
        private long lastIndex;
        private int givenUp;

        private Line(long bytesPerSecond, Duration disk) {
            this.bytesPerSecond = bytesPerSecond;
            this.disk = disk;
            this.freeAt = bench.time.nanos();
        }

        @Override
        public NodeId id() {
            return N2;
        }

        @Override
        public String address() {
            return "far-away";
        }

        @Override
        public Mono<PeerReply> call(RaftRequest request) {
            return Mono.defer(() -> {
                AppendEntries append = (AppendEntries) request;
                long now = bench.time.nanos();
                long byteCount = 200L + append.entries().byteCount();
                freeAt = Math.max(now, freeAt) + byteCount * 1_000_000_000 / bytesPerSecond;
                Duration written = append.entries().isEmpty() ? Duration.ZERO : disk;
                return Mono.delay(Duration.ofNanos(freeAt - now), bench.loop)
                        .map(arrived -> receive(append))
                        .delayElement(written, bench.loop)
                        .map(answer -> new PeerReply(sender(N2), answer))
                        .doOnCancel(() -> givenUp++);
            });
        }

        private RaftResponse receive(AppendEntries append) {
            arrivals.add(bench.time.nanos());
            if (append.previous().index() > lastIndex) {
                return new AppendRejected(7, lastIndex, 0, lastIndex + 1);
            }
            lastIndex = Math.max(lastIndex, append.verifiedIndex());
            return new Appended(7, Math.min(lastIndex, append.verifiedIndex()));
        }

        private Duration longestSilence() {
            long longest = 0;
            for (int i = 1; i < arrivals.size(); i++) {
                longest = Math.max(longest, arrivals.get(i) - arrivals.get(i - 1));
            }
            return Duration.ofNanos(longest);
        }
    }

    /** @return how long it took until the follower had everything */
    private Duration replicate(Line line, int entryCount, int entryBytes) {
        LogCache whole = bench.logCache(64 * KIB * KIB);
        whole.append(EntryBatch.encode(
                1, 7, 0, Collections.nCopies(entryCount, Proposal.command(Bytes.of(new byte[entryBytes])))));
        view = leader(entryCount);
        bench.limits = RaftLimits.defaults();
        new ReplicationPipeline(bench.peer(line), leadership(whole)).answers().subscribe(events::add, failures::add);
        long begin = bench.time.nanos();
        for (int i = 0; i < 30_000 && line.lastIndex < entryCount; i++) {
            bench.passMillis(10);
        }
        assertThat(line.lastIndex).isEqualTo(entryCount);
        return Duration.ofNanos(bench.time.nanos() - begin);
    }

    @Test
    void followerGetsEverythingAndHearsItsLeaderAllTheTime() {
        for (int kibPerSecond : new int[] {64, 200, 1024}) {
            Line line = new Line(kibPerSecond * (long) KIB, Duration.ofMillis(1));

            Duration taken = replicate(line, ENTRY_COUNT, KIB);

            assertThat(line.givenUp)
                    .as("sent in vain at %d KiB/s", kibPerSecond)
                    .isZero();
            assertThat(line.longestSilence()).isLessThan(Words.MIN);
            assertThat(taken.toMillis()).isLessThan(8 * KIB * 1_000L / kibPerSecond * 5 / 4 + 2_000);
        }
    }

    /** Sent anew it would take as long again. */
    @Test
    void entryThatTakesLongerThanAnElectionTimeoutIsWaitedFor() {
        Line line = new Line(200L * KIB, Duration.ofMillis(1));

        Duration taken = replicate(line, 1, KIB * KIB);

        assertThat(taken).isLessThan(Duration.ofSeconds(6));
    }

    @Test
    void slowDiskIsNoSlowLine() {
        Line line = new Line(100L * KIB * KIB, Duration.ofMillis(400));

        Duration taken = replicate(line, ENTRY_COUNT, KIB);

        assertThat(line.givenUp).isZero();
        assertThat(taken).isLessThan(Duration.ofSeconds(8));
    }
}
