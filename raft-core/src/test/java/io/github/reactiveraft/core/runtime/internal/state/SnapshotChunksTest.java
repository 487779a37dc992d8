package io.github.reactiveraft.core.runtime.internal.state;

import static io.github.reactiveraft.core.runtime.Words.N2;
import static io.github.reactiveraft.core.runtime.Words.N3;
import static io.github.reactiveraft.core.runtime.Words.sender;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.RaftLimits;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.Incarnation;
import io.github.reactiveraft.api.model.RaftRequest.FetchSnapshot;
import io.github.reactiveraft.api.model.RaftResponse.Refused;
import io.github.reactiveraft.api.model.RaftResponse.SnapshotPiece;
import io.github.reactiveraft.api.model.Sender;
import io.github.reactiveraft.api.model.SnapshotMeta;
import io.github.reactiveraft.core.protocol.Effect.Fetch;
import io.github.reactiveraft.core.runtime.Images;
import io.github.reactiveraft.core.runtime.Words;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SnapshotChunksTest extends FetcherFixture {

    @Test
    void damagedChunkBeginsAnewAndTheNodeGoesOn() {
        fetcher.fetch(fetch);
        bench.io.runAll();
        byte[] damaged = new byte[CHUNK];
        Images.chunk(IMAGE, 0, CHUNK).copyTo(damaged, 0);
        damaged[12] ^= 1;
        peer.last().answer(new SnapshotPiece(SNAPSHOT.lastIncluded(), 0, Bytes.of(damaged)));
        bench.io.runAll();
        int asked = peer.calls().size();

        fetcher.fetch(fetch);
        answerAll();

        assertThat(failures).isEmpty();
        assertThat(offsets().get(asked)).isZero();
        assertThat(received()).isEqualTo(IMAGE);
    }

    @Test
    void imageThatIsNotWhatWasAnnouncedBeginsAnew() {
        SnapshotMeta other = Words.snapshot(9);
        Bytes image = Images.of(other, Images.state(100));
        fetcher.fetch(new Fetch(sender(N2), SNAPSHOT, image.length()));
        bench.io.runAll();

        peer.last().answer(new SnapshotPiece(SNAPSHOT.lastIncluded(), 0, image));
        bench.io.runAll();

        assertThat(failures).isEmpty();
        assertThat(staged).isEmpty();
        assertThat(bench.storage.snapshots().receive(SNAPSHOT, image.length()).offset())
                .isZero();
    }

    @Test
    void onlyWhatWasAskedForIsTaken() {
        Bytes bytes = Images.chunk(IMAGE, 0, CHUNK);
        EntryId last = SNAPSHOT.lastIncluded();
        Sender before = new Sender(N2, Incarnation.of(99));

        assertThat(takes(sender(N2), new SnapshotPiece(last, 0, bytes))).isTrue();
        assertThat(takes(before, new SnapshotPiece(last, 0, bytes))).isFalse();
        assertThat(takes(sender(N3), new SnapshotPiece(last, 0, bytes))).isFalse();
        assertThat(takes(sender(N2), new SnapshotPiece(new EntryId(7, 6), 0, bytes)))
                .isFalse();
        assertThat(takes(sender(N2), new SnapshotPiece(new EntryId(6, 5), 0, bytes)))
                .isFalse();
        assertThat(takes(sender(N2), new SnapshotPiece(last, 1, bytes))).isFalse();
        assertThat(takes(sender(N2), new SnapshotPiece(last, 0, Bytes.empty()))).isFalse();
        assertThat(takes(sender(N2), new SnapshotPiece(last, 0, Images.chunk(IMAGE, 0, CHUNK + 1))))
                .isFalse();
        assertThat(takes(sender(N2), new Refused(Refused.Reason.GONE, "There is a newer one")))
                .isFalse();
    }

    @Test
    void firstChunkDecidesHowLongTheOthersAre() {
        fetcher.fetch(fetch);
        bench.io.runAll();

        answerWith(0, 300);
        answerAll();

        int count = (IMAGE.length() + 299) / 300;
        assertThat(peer.calls()).hasSize(count);
        assertThat(requests().stream().skip(1).limit(count - 2)).allMatch(asked -> asked.maxBytes() == 300);
        assertThat(offsets())
                .isEqualTo(IntStream.range(0, count).mapToObj(i -> i * 300L).toList());
        assertThat(received()).isEqualTo(IMAGE);
    }

    @Test
    void whatFollowsAChunkThatIsTooShortIsAskedForAnew() {
        begin();

        answerWith(1, CHUNK - 100);
        boolean isNextGivenUp = peer.calls().get(2).isCancelled();
        answerAll();

        assertThat(isNextGivenUp).isTrue();
        assertThat(offsets()).startsWith(0L, 1024L, 2048L, 1948L, 2872L);
        assertThat(received()).isEqualTo(IMAGE);
    }

    /** Heartbeats share the line: they must not wait for long behind a chunk. */
    @Test
    void chunksAreAsShortAsASlowLineNeedsAndAsLongAsAFastOneTakes() {
        assertThat(longestAskedFor(length -> 0)).isEqualTo(256 * 1024);
        assertThat(longestAskedFor(length -> length / 64)).isBetween(4 * 1024, 16 * 1024);
        assertThat(longestAskedFor(length -> length / 16)).isBetween(1024, 4 * 1024);
    }

    /** Asked for anew it would take as long again. */
    @Test
    void chunkIsWaitedForThoughTheLineHasBecomeSlow() {
        assertThat(longestAskedFor(length -> length == 256 * 1024 ? 3_000 : 0)).isEqualTo(256 * 1024);
    }

    /** @param millis that a chunk takes by its length */
    private static int longestAskedFor(IntUnaryOperator millis) {
        FetcherFixture slow = new FetcherFixture();
        slow.bench.limits = RaftLimits.defaults();
        SnapshotFetcher fetcher =
                new SnapshotFetcher(slow.bench.group(), slow.bench.groupStorage(), slow.bench.transport());
        fetcher.staged().subscribe(slow.staged::add, slow.failures::add);
        Bytes image = Images.of(SNAPSHOT, Images.state(2 * 1024 * 1024));
        fetcher.fetch(new Fetch(sender(N2), SNAPSHOT, image.length()));
        slow.bench.io.runAll();
        for (int next = 0; next < slow.peer.calls().size(); next++) {
            FetchSnapshot asked = slow.request(next);
            slow.bench.passMillis(millis.applyAsInt(asked.maxBytes()));
            assertThat(slow.peer.calls().get(next).isCancelled()).isFalse();
            Bytes chunk = Images.chunk(image, asked.offset(), asked.maxBytes());
            slow.peer.calls().get(next).answer(new SnapshotPiece(asked.lastIncluded(), asked.offset(), chunk));
            slow.bench.io.runAll();
        }
        assertThat(slow.staged).hasSize(1);
        List<FetchSnapshot> asked = slow.requests();
        return asked.stream()
                .skip(asked.size() / 2)
                .mapToInt(FetchSnapshot::maxBytes)
                .max()
                .orElseThrow();
    }

    @Test
    void lastChunkIsAskedForAsShortAsItIs() {
        fetcher.fetch(fetch);

        answerAll();

        FetchSnapshot last = requests().get(requests().size() - 1);
        assertThat(last.offset() + last.maxBytes()).isEqualTo(IMAGE.length());
    }

    @Test
    void chunkThatAnotherAttemptBroughtIsNotAddedTwice() {
        begin();
        bench.storage.snapshots().receive(SNAPSHOT, IMAGE.length()).write(Images.chunk(IMAGE, CHUNK, CHUNK));

        answer(1);
        bench.io.runAll();
        fetcher.fetch(fetch);
        answerAll();

        assertThat(failures).isEmpty();
        assertThat(received()).isEqualTo(IMAGE);
    }
}
