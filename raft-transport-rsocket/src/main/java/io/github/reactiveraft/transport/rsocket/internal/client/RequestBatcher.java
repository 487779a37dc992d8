package io.github.reactiveraft.transport.rsocket.internal.client;

import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.transport.rsocket.internal.wire.Batch;
import io.github.reactiveraft.transport.rsocket.internal.wire.ClientRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import reactor.core.publisher.Mono;
import reactor.core.publisher.MonoSink;
import reactor.util.concurrent.Queues;

/**
 * Combines requests into batches. While fewer than {@link #MAX_IN_FLIGHT} requests are in flight, each one is sent at
 * once. Later ones wait until one of those is answered, or until they fill a batch, and go out together. For any
 * thread. The queue is bounded by the client's admission.
 */
final class RequestBatcher {

    private static final int MAX_IN_FLIGHT = 2;

    /**
     * The limit for full batches. Commands and reads have a batcher each, and together stay within a member's limit.
     */
    private static final int MAX_IN_FLIGHT_IF_FULL = 8;

    private final BiFunction<RequestBatcher, List<Item>, Mono<Void>> sender;
    private final Queue<Item> queue = Queues.<Item>unboundedMultiproducer().get();
    private final AtomicInteger queuedCount = new AtomicInteger();
    private final AtomicLong queuedBytes = new AtomicLong();
    private final AtomicInteger inFlight = new AtomicInteger();
    private final AtomicInteger wip = new AtomicInteger();

    /** @param sender sends a batch, completes its items, and then itself, never with an error */
    RequestBatcher(BiFunction<RequestBatcher, List<Item>, Mono<Void>> sender) {
        this.sender = sender;
    }

    static final class Item {

        private final ClientRequest request;
        private final MonoSink<Bytes> sink;
        private volatile boolean isCancelled;

        private Item(ClientRequest request, MonoSink<Bytes> sink) {
            this.request = request;
            this.sink = sink;
        }

        ClientRequest request() {
            return request;
        }

        void succeed(Bytes result) {
            sink.success(result);
        }

        void fail(Throwable failure) {
            sink.error(failure);
        }
    }

    /** Sends a request once for each subscriber; cancelling withdraws it if it was not sent yet. */
    Mono<Bytes> send(ClientRequest request) {
        return Mono.create(sink -> {
            Item item = new Item(request, sink);
            sink.onCancel(() -> item.isCancelled = true);
            queuedCount.incrementAndGet();
            queuedBytes.addAndGet(Batch.encodedBytes(request));
            queue.add(item);
            drain();
        });
    }

    /** Runs callbacks that complete many items. Requests that are made meanwhile go out together afterwards. */
    void deferSends(Runnable callbacks) {
        boolean isOwner = wip.getAndIncrement() == 0;
        try {
            callbacks.run();
        } finally {
            if (isOwner) {
                sendAll();
            }
        }
    }

    private void drain() {
        if (wip.getAndIncrement() == 0) {
            sendAll();
        }
    }

    private void sendAll() {
        int missed = 1;
        do {
            while (canSend()) {
                List<Item> items = nextBatch();
                if (items.isEmpty()) {
                    break;
                }
                inFlight.incrementAndGet();
                sender.apply(this, items).subscribe(ignored -> {}, failure -> answered(), this::answered);
            }
            missed = wip.addAndGet(-missed);
        } while (missed != 0);
    }

    private void answered() {
        inFlight.decrementAndGet();
        drain();
    }

    private boolean canSend() {
        boolean isFull = queuedCount.get() >= Batch.MAX_COUNT || queuedBytes.get() >= Batch.MAX_BYTES;
        return inFlight.get() < (isFull ? MAX_IN_FLIGHT_IF_FULL : MAX_IN_FLIGHT);
    }

    private List<Item> nextBatch() {
        List<Item> items = new ArrayList<>();
        int bytes = 0;
        while (items.size() < Batch.MAX_COUNT && bytes <= Batch.MAX_BYTES * 3 / 4) {
            Item next = queue.poll();
            if (next == null) {
                break;
            }
            queuedCount.decrementAndGet();
            queuedBytes.addAndGet(-Batch.encodedBytes(next.request));
            if (!next.isCancelled) {
                bytes += Batch.encodedBytes(next.request);
                items.add(next);
            }
        }
        return items;
    }
}
