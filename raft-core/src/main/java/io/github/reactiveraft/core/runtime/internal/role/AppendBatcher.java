package io.github.reactiveraft.core.runtime.internal.role;

import io.github.reactiveraft.api.RaftLimits;
import io.github.reactiveraft.api.internal.Limit;
import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.RaftRequest.AppendEntries;
import io.github.reactiveraft.api.session.BatchPacing;
import io.github.reactiveraft.core.runtime.internal.log.CatchUpThrottle;
import io.github.reactiveraft.core.runtime.internal.log.LogCache;
import io.github.reactiveraft.core.runtime.internal.peer.PeerRequestSizer;
import io.github.reactiveraft.core.runtime.internal.role.FollowerProgress.Append;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.SynchronousSink;

/**
 * Turns the log into batches for one follower: from memory or from disk, as large as its connection carries, and
 * throttled while it only catches up. On the loop only.
 */
final class AppendBatcher {

    private final RaftLimits limits;
    private final int freeCount;
    private final LeaderContext leadership;
    private final LogCache log;
    private final FollowerProgress progress;
    private final PeerRequestSizer size;
    private final CatchUpThrottle throttle;
    private final BatchPacing pacing;
    private final Runnable wake;
    private final Flux<Append> batches = Flux.defer(this::round).repeat(this::isDue);
    /** What was last read from disk. */
    private EntryBatch loaded = EntryBatch.empty();

    /** Whether the last request had no room for all entries that were there. */
    private boolean wasFull;

    /** Whether it had as many entries as a request may have, so that its bytes cannot grow. */
    private boolean hadMostEntries;

    /** @param wake runs when a batch has become due without an answer */
    AppendBatcher(
            LeaderContext leadership,
            FollowerProgress progress,
            PeerRequestSizer size,
            CatchUpThrottle throttle,
            Runnable wake) {
        this.freeCount = leadership.group().tuning().intOf(Limit.FREE_APPENDS);
        this.pacing = new BatchPacing(
                freeCount, leadership.group().loop(), leadership.group().time()::nanos);
        this.wake = wake;
        this.limits = leadership.group().limits();
        this.leadership = leadership;
        this.log = leadership.log();
        this.progress = progress;
        this.size = size;
        this.throttle = throttle;
    }

    boolean isDue() {
        return progress.isDue(leadership.view(), log.windowBytes(limits)) && hasRoom();
    }

    /**
     * Whether another request may be sent. With a backlog, more than {@code freeCount} are under way only once they
     * have their largest size, which a narrow link never allows. Requests that their number of entries keeps small may
     * share the bytes that so many would have.
     */
    private boolean hasRoom() {
        if (size.isFullWith(progress.inFlightCount())) {
            return false;
        }
        if (progress.inFlightCount() < freeCount) {
            return true;
        }
        pacing.latency(size.shortestNanos());
        if (!wasFull) {
            return pacing.isDue(progress.inFlightCount(), wake);
        }
        return size.isLargest() || (hadMostEntries && progress.inFlightBytes() < (long) freeCount * size.bytes());
    }

    /** Builds one batch for each that the subscriber requests, and completes when none is due. */
    Flux<Append> batches() {
        return batches;
    }

    /** Frees the entries from disk once the follower has them all. */
    void releaseMatched() {
        if (loaded.lastIndex() <= progress.matchIndex()) {
            loaded = EntryBatch.empty();
        }
    }

    private Publisher<Append> round() {
        if (throttle.isPauseDue()) {
            return throttle.pause().then(Mono.empty());
        }
        return isDue() && !hasNextEntry() ? load().then(Mono.empty()) : Flux.generate(this::generate);
    }

    /** Writes of the log wait for this read, so it is large only if small ones do not keep up. */
    private Mono<EntryBatch> load() {
        int byteCount = (int) Math.min(log.windowBytes(limits), Math.max(limits.batchBytes(), throttle.credit()));
        return log.fromDisk(progress.nextIndex(), byteCount).doOnNext(entries -> loaded = entries);
    }

    private void generate(SynchronousSink<Append> sink) {
        if (throttle.isPauseDue() || !isDue() || !hasNextEntry()) {
            sink.complete();
            return;
        }
        int maxCount = Math.min(throttle.maxCount(), limits.batchEntryCount());
        Append append = progress.next(leadership.view(), nextEntries(), maxCount, size.bytes());
        if (isCatchingUp(append.request())) {
            throttle.spend(append.request().entries());
        }
        wasFull = append.request().verifiedIndex() < leadership.view().log().lastIndex();
        hadMostEntries = append.request().entries().count() == limits.batchEntryCount();
        pacing.sent();
        sink.next(append);
    }

    /** A probe behind the end of the log needs no entry. */
    private boolean hasNextEntry() {
        long index = progress.nextIndex();
        return index > leadership.view().log().lastIndex()
                || log.hasInMemory(index)
                || (index >= loaded.firstIndex() && index <= loaded.lastIndex());
    }

    private EntryBatch nextEntries() {
        long index = progress.nextIndex();
        if (index > leadership.view().log().lastIndex()) {
            return EntryBatch.empty();
        }
        if (log.hasInMemory(index)) {
            loaded = EntryBatch.empty();
            return log.fromMemory(index, limits.batchEntryCount(), size.bytes());
        }
        return loaded;
    }

    /** Whether a majority has these entries already, so that no command waits for them. */
    private static boolean isCatchingUp(AppendEntries request) {
        return request.verifiedIndex() < request.commitIndex();
    }
}
