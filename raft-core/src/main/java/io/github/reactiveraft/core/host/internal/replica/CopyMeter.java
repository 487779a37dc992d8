package io.github.reactiveraft.core.host.internal.replica;

import io.github.reactiveraft.api.host.internal.SnapshotCopy;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Counts the bytes of the snapshot that a replica is receiving or loading, for its report. For any thread. */
final class CopyMeter {
    private final LongSupplier nanos;
    private final long timeoutNanos;
    private volatile long loadedAt;
    private volatile Map<String, Long> received = Collections.emptyMap();
    private volatile Map<String, Long> loaded = Collections.emptyMap();

    /** @param timeout for so long after a chunk, a load counts as advancing */
    CopyMeter(LongSupplier nanos, Duration timeout) {
        this.nanos = nanos;
        this.timeoutNanos = timeout.toNanos();
        this.loadedAt = nanos.getAsLong() - timeoutNanos;
    }

    <T> Mono<T> receiving(Mono<T> fetch) {
        return fetch.doFinally(end -> received = Collections.emptyMap());
    }

    void onReceived(long doneBytes, long totalBytes) {
        received = SnapshotCopy.Step.RECEIVING.figures(doneBytes, totalBytes);
    }

    Flux<ByteBuffer> loading(Flux<ByteBuffer> chunks, long totalBytes) {
        AtomicLong doneBytes = new AtomicLong();
        return chunks.doOnNext(chunk -> {
                    loaded = SnapshotCopy.Step.LOADING.figures(doneBytes.addAndGet(chunk.remaining()), totalBytes);
                    loadedAt = nanos.getAsLong();
                })
                .doFinally(end -> loaded = Collections.emptyMap());
    }

    boolean hasLoadedLately() {
        return nanos.getAsLong() - loadedAt < timeoutNanos;
    }

    /** Empty unless a copy is under way. */
    Map<String, Long> figures() {
        Map<String, Long> both = new TreeMap<>(received);
        both.putAll(loaded);
        return both;
    }
}
