package io.github.reactiveraft.api.session;

import static reactor.core.publisher.Sinks.EmitFailureHandler.FAIL_FAST;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.Codecs;
import io.github.reactiveraft.api.RaftClient;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.reactivestreams.Subscription;
import reactor.core.publisher.BaseSubscriber;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Sinks;
import reactor.util.context.Context;

/**
 * Limits one {@link RaftClient#submitAll} in bytes, where Reactor's operators only count. A command takes room for
 * itself and for its result, until the subscriber has taken that. A result is expected to be as large as recent ones,
 * so the first command goes alone.
 */
public final class CommandWindow<C> extends BaseSubscriber<C> {

    private static final int MOST_BYTES = ReadAhead.MOST_BYTES;

    private final Supplier<Codec<C>> codec;
    private final IntPredicate hasRoom;
    private final Context context;
    private final Sinks.Many<C> admitted = Sinks.many().unicast().onBackpressureBuffer();

    /** Changes of the fields below, from any thread. One thread at a time makes them. */
    private final Queue<Runnable> steps = new ConcurrentLinkedQueue<>();

    private final AtomicInteger stepCount = new AtomicInteger();

    // Together at most a window.
    private final Queue<Sized<C>> waiting = new ArrayDeque<>();
    private final Queue<Sized<C>> underWay = new ArrayDeque<>();
    private int requestedCount;

    private long waitingBytes;
    private long underWayBytes;

    // Negative until the first one was seen.
    private long expectedCommandBytes = -1;
    private long expectedResultBytes = -1;

    /** How the source has ended, which is passed on after the commands that wait. */
    private @Nullable Runnable end;

    private record Sized<C>(C command, int bytes) {}

    private CommandWindow(Supplier<Codec<C>> codec, IntPredicate hasRoom, Context context) {
        this.codec = codec;
        this.hasRoom = hasRoom;
        this.context = context;
    }

    /**
     * The whole {@code submitAll} of a node or a client.
     *
     * @param submitInOrder emits a result for each command, and takes a window of them without waiting for demand
     */
    public static <C, R> Flux<R> submitAll(
            Publisher<? extends C> commands, Codecs<C, ?, R> codecs, Function<Flux<C>, Flux<R>> submitInOrder) {
        return submitAll(commands, codecs, size -> true, submitInOrder);
    }

    /** @param hasRoom whether a command of some size may be sent now; if not, it waits for those under way */
    static <C, R> Flux<R> submitAll(
            Publisher<? extends C> commands,
            Codecs<C, ?, R> codecs,
            IntPredicate hasRoom,
            Function<Flux<C>, Flux<R>> submitInOrder) {
        Flux<C> theirs = UserCodeGuard.from(SubscriberHooks.restoredFor(commands));
        return UserCodeGuard.around(Flux.deferContextual(context -> {
            CommandWindow<C> window = new CommandWindow<>(codecs::commandCodec, hasRoom, Context.of(context));
            return submitInOrder
                    .apply(window.admit(theirs))
                    .doOnNext(result -> window.onResultTaken(sizeOf(result, codecs::resultCodec)));
        }));
    }

    /** A codec that throws fails the command itself. */
    private static <T> int sizeOf(T value, Supplier<Codec<T>> codec) {
        try {
            return codec.get().encodedLength(value);
        } catch (Throwable reportedBySubmit) {
            return 0;
        }
    }

    /** The source is subscribed to last, so that a command which fails at once stops those after it. */
    private Flux<C> admit(Flux<C> source) {
        return Flux.<C>from(subscriber -> {
                    admitted.asFlux().subscribe(subscriber);
                    source.subscribe(this);
                })
                .doOnCancel(this::cancel);
    }

    @Override
    public Context currentContext() {
        return context;
    }

    @Override
    protected void hookOnSubscribe(Subscription subscription) {
        step(() -> {});
    }

    @Override
    protected void hookOnNext(C command) {
        Sized<C> sized = new Sized<>(PayloadCodec.unsharedRequest(codec, command), sizeOf(command, codec));
        step(() -> {
            requestedCount--;
            waiting.add(sized);
            waitingBytes += sized.bytes();
            expectedCommandBytes = expectation(expectedCommandBytes, sized.bytes());
        });
    }

    @Override
    protected void hookOnComplete() {
        step(() -> end = () -> admitted.emitComplete(FAIL_FAST));
    }

    @Override
    protected void hookOnError(Throwable failure) {
        step(() -> end = () -> admitted.emitError(failure, FAIL_FAST));
    }

    private void onResultTaken(int bytes) {
        step(() -> {
            underWayBytes -= underWay.remove().bytes();
            expectedResultBytes = expectation(expectedResultBytes, bytes);
        });
    }

    /** The largest of the recent sizes. */
    private static long expectation(long before, int bytes) {
        return Math.max(bytes, before - before / 8);
    }

    private void step(Runnable change) {
        steps.add(change);
        if (stepCount.getAndIncrement() == 0) {
            do {
                steps.remove().run();
                advance();
            } while (stepCount.decrementAndGet() > 0);
        }
    }

    private void advance() {
        while (!waiting.isEmpty() && fits(waiting.element())) {
            Sized<C> next = waiting.remove();
            waitingBytes -= next.bytes();
            underWay.add(next);
            underWayBytes += next.bytes();
            admitted.emitNext(next.command(), FAIL_FAST);
        }
        Runnable last = end;
        if (last != null && waiting.isEmpty()) {
            end = null;
            last.run();
        }
        // One by one, so that the size of a command that comes at once is known before the next is requested. A source
        // that drops what nobody has requested gets its window while it emits the first command.
        while (steps.isEmpty() && !isDisposed() && hasRoomToRequest()) {
            requestedCount++;
            request(1);
        }
    }

    private boolean fits(Sized<C> next) {
        long resultBytes = (underWay.size() + 1) * expectedResultBytes;
        return underWay.isEmpty()
                || (expectedResultBytes >= 0
                        && underWayBytes + next.bytes() + resultBytes <= MOST_BYTES
                        && hasRoom.test(next.bytes()));
    }

    private boolean hasRoomToRequest() {
        return expectedCommandBytes < 0
                ? requestedCount == 0
                : requestedCount + waiting.size() + underWay.size() < RaftClient.STREAM_WINDOW
                        && waitingBytes + requestedCount * expectedCommandBytes < MOST_BYTES;
    }
}
