package io.github.reactiveraft.transport.rsocket.internal.client;

import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.Ticket;
import io.github.reactiveraft.api.session.BatchPacing;
import io.github.reactiveraft.api.session.OwnSession;
import io.github.reactiveraft.api.spi.BatchItem;
import io.github.reactiveraft.transport.rsocket.internal.wire.Batch;
import io.github.reactiveraft.transport.rsocket.internal.wire.ClientErrors;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import reactor.core.CoreSubscriber;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Operators;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Scheduler;

/**
 * Combines requests into batches. While fewer than {@link #FREE_COUNT} requests are in flight, each one is sent at
 * once. Later ones join a batch, which waits until it is full or the {@link BatchPacing} lets it go. For any thread.
 * The queue is bounded by the client's admission.
 *
 * <p>While other groups of the same client have commands in flight too, a batch of several commands holds the next one
 * back. The hosts have work meanwhile, and each batch costs them a round of requests and syncs, however small it is.
 */
final class RequestBatcher {

    /** On a slow connection, a longer hold would add a whole round trip, also to the renewal of a lease. */
    static final Duration MAX_HOLD = Duration.ofMillis(50);

    private static final int FREE_COUNT = 2;

    /** While fewer requests are in flight, a full batch does not wait for the pacing. */
    private static final int FREE_COUNT_IF_FULL = 8;

    /** The items in flight. Commands and reads have a batcher each, and together stay within a member's limit. */
    private static final int MAX_ITEMS = 8 * Batch.MAX_COUNT;

    private static final int MAX_BYTES = 32 * Batch.MAX_BYTES;

    private final BiFunction<RequestBatcher, List<Item>, Mono<Void>> sender;
    private final AtomicInteger busyCount;
    private final Mono<?> holdTimer;
    private final Executor afterTurn;
    private final BatchPacing pacing;
    private final Runnable wake = this::sendDue;

    // All guarded by this.
    private final Deque<ClosedBatch> full = new ArrayDeque<>();
    private List<Item> filling = new ArrayList<>();
    private int fillingBytes;
    private int inFlight;
    private int inFlightItems;
    private int inFlightBytes;

    /** The batches in flight that hold the next one back. */
    private int holdCount;

    /** Whether a thread sends, or will when its callbacks are done. Only one does, so that batches keep their order. */
    private boolean hasSender;

    /** @param sender sends a batch, completes its items, and then itself, never with an error */
    RequestBatcher(BiFunction<RequestBatcher, List<Item>, Mono<Void>> sender, Scheduler timers) {
        this(sender, timers, new AtomicInteger(), Mono.empty(), Runnable::run);
    }

    /**
     * @param busyCount counts how many of the batchers that share it have a batch in flight
     * @param holdTimer ends after {@link #MAX_HOLD}
     * @param afterTurn runs a task when the event loop has handled the answers that have arrived
     */
    RequestBatcher(
            BiFunction<RequestBatcher, List<Item>, Mono<Void>> sender,
            Scheduler timers,
            AtomicInteger busyCount,
            Mono<?> holdTimer,
            Executor afterTurn) {
        this.afterTurn = afterTurn;
        this.sender = sender;
        this.pacing = new BatchPacing(FREE_COUNT, timers, () -> timers.now(TimeUnit.NANOSECONDS));
        this.busyCount = busyCount;
        this.holdTimer = holdTimer;
    }

    /** A batch that takes no more items, with the size that it had before any item was cancelled. */
    private record ClosedBatch(List<Item> items, int itemCount, int byteCount) {}

    /** A request with its subscriber. */
    static final class Item extends Operators.MonoSubscriber<Bytes, Bytes> {

        private final BatchItem request;

        private Item(BatchItem request, CoreSubscriber<? super Bytes> actual) {
            super(actual);
            this.request = request;
        }

        BatchItem request() {
            return request;
        }

        void succeed(Bytes result) {
            complete(result);
        }

        void fail(Throwable failure) {
            if (!isCancelled()) {
                onError(request.ticket() == null ? ClientErrors.ofRead(failure) : failure);
            }
        }
    }

    /**
     * Sends a request once for each subscriber; cancelling withdraws it if it was not sent yet. Not
     * {@code Mono.create}, which would take more objects for every request.
     */
    Mono<Bytes> send(BatchItem request) {
        return new Mono<>() {
            @Override
            public void subscribe(CoreSubscriber<? super Bytes> actual) {
                Item item = new Item(request, actual);
                actual.onSubscribe(item);
                if (OwnSession.isMarked(actual.currentContext())) {
                    // A worker's request goes alone, as a batch is answered as a whole, and may wait behind others.
                    sender.apply(RequestBatcher.this, List.of(item)).subscribe();
                } else if (add(item)) {
                    sendAll();
                }
            }
        };
    }

    /** Returns whether the caller has to send. */
    private synchronized boolean add(Item item) {
        int bytes = Batch.encodedBytes(item.request);
        if (fillingBytes + bytes > Batch.MAX_BYTES) {
            closeFilling();
        }
        filling.add(item);
        fillingBytes += bytes;
        if (filling.size() == Batch.MAX_COUNT) {
            closeFilling();
        }
        // A thread that is the sender already asks the pacing before it stops.
        return !hasSender && canSend() && becomeSender();
    }

    /** Cancelled requests count against no limit, so they must not pile up while a connection stalls. */
    private void closeFilling() {
        full.forEach(batch -> batch.items().removeIf(Item::isCancelled));
        full.removeIf(batch -> batch.items().isEmpty());
        full.add(takeFilling());
    }

    private ClosedBatch takeFilling() {
        ClosedBatch batch = new ClosedBatch(filling, filling.size(), fillingBytes);
        filling = new ArrayList<>();
        fillingBytes = 0;
        return batch;
    }

    private boolean canSend() {
        if (inFlightItems + Batch.MAX_COUNT > MAX_ITEMS || inFlightBytes + Batch.MAX_BYTES > MAX_BYTES) {
            return false;
        }
        if (!full.isEmpty()) {
            return inFlight < FREE_COUNT_IF_FULL || pacing.isDue(inFlight, wake);
        }
        return !filling.isEmpty() && holdCount == 0 && pacing.isDue(inFlight, wake);
    }

    private synchronized boolean becomeSender() {
        boolean isFirst = !hasSender;
        hasSender = true;
        return isFirst;
    }

    /** Runs callbacks that complete many items. Requests that are made meanwhile go out together afterwards. */
    void deferSends(Runnable callbacks) {
        boolean isSender = becomeSender();
        try {
            callbacks.run();
        } finally {
            if (isSender) {
                sendAll();
            }
        }
    }

    /** The answers of other groups often lead to more requests for this one, which then join the same batch. */
    private void sendAll() {
        if (busyCount.get() <= 1) {
            sendNow();
            return;
        }
        try {
            afterTurn.execute(this::sendNow);
        } catch (RejectedExecutionException closed) {
            // The sender fails the requests with the proper error.
            sendNow();
        }
    }

    private void sendNow() {
        for (ClosedBatch batch = next(); batch != null; batch = next()) {
            send(batch);
        }
    }

    private void send(ClosedBatch batch) {
        List<Item> items = batch.items();
        items.removeIf(Item::isCancelled);
        long sentAt = pacing.sent();
        Mono<Void> sent =
                items.isEmpty() ? Mono.empty() : sender.apply(this, items).doOnSuccess(none -> pacing.answered(sentAt));
        if (items.size() > 1 && busyCount.get() > 1) {
            sent = sent.doOnTerminate(hold()::dispose);
        }
        sent.subscribe(ignored -> {}, failure -> answered(batch), () -> answered(batch));
    }

    /** Holds the next batch back until the timer ends, or the result is disposed. */
    private Disposable hold() {
        synchronized (this) {
            holdCount++;
        }
        return holdTimer.doFinally(signal -> sendAfter(() -> holdCount--)).subscribe();
    }

    /** The next batch, which then counts as in flight; or null, and then the caller is the sender no more. */
    private synchronized @Nullable ClosedBatch next() {
        if (!canSend()) {
            hasSender = false;
            return null;
        }
        if (inFlight++ == 0) {
            busyCount.incrementAndGet();
        }
        ClosedBatch batch = full.isEmpty() ? takeFilling() : full.remove();
        inFlightItems += batch.itemCount();
        inFlightBytes += batch.byteCount();
        return batch;
    }

    private void answered(ClosedBatch batch) {
        sendAfter(() -> {
            inFlightItems -= batch.itemCount();
            inFlightBytes -= batch.byteCount();
            if (--inFlight == 0) {
                busyCount.decrementAndGet();
            }
        });
    }

    private void sendDue() {
        sendAfter(() -> {});
    }

    /** Makes a change under the lock, and sends what it has made room for. */
    private void sendAfter(Runnable change) {
        boolean isSender;
        synchronized (this) {
            change.run();
            isSender = becomeSender();
        }
        if (isSender) {
            sendAll();
        }
    }

    /** Fills and encodes batches of the largest size, which go nowhere; see ADR 0036. */
    static void warmUp(Scheduler timers) {
        Sinks.Empty<Void> answered = Sinks.empty();
        RequestBatcher batcher = new RequestBatcher(
                (self, items) -> {
                    Batch.encode(items.stream().map(Item::request).toList()).release();
                    return answered.asMono();
                },
                timers);
        for (int bytes : new int[] {1, 512}) {
            Mono<Bytes> request = batcher.send(new BatchItem(new Ticket(1, 1, 0), Bytes.of(new byte[bytes])));
            for (int count = 0; count < 2 * Batch.MAX_COUNT; count++) {
                request.subscribe();
            }
        }
        answered.tryEmitEmpty();
    }
}
