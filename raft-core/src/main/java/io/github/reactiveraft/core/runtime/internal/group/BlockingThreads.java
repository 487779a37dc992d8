package io.github.reactiveraft.core.runtime.internal.group;

import io.github.reactiveraft.api.spi.NodeTime;
import io.github.reactiveraft.core.runtime.IoLane;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/**
 * The two threads of a state machine that blocks. The state thread calls its methods, in the order in which the loop
 * asked for them. The query thread reads what the state thread has captured: views and the streams of snapshots.
 */
public final class BlockingThreads implements MachineThreads {

    private static final long UNDEFINED = -1;

    private final Scheduler loop;
    private final Scheduler stateScheduler;
    private final Scheduler queryScheduler;
    private final IoLane state;
    private final IoLane queries;
    private final Backlog commands;
    private final Backlog reads;
    private final List<Runnable> questions = new ArrayList<>();

    /** On the state thread only. */
    private long index;

    private volatile boolean isRestoring;

    /** Each of the schedulers runs one task at a time, in order. */
    public BlockingThreads(Scheduler loop, Scheduler state, Scheduler queries, NodeTime time) {
        this.loop = loop;
        // Reactor interrupts the task of a cancelled subscriber, unless it runs on a plain executor.
        this.stateScheduler = Schedulers.fromExecutor(state::schedule);
        this.queryScheduler = Schedulers.fromExecutor(queries::schedule);
        this.state = new IoLane(state);
        this.queries = new IoLane(queries);
        this.commands = new Backlog(time);
        this.reads = new Backlog(time);
    }

    @Override
    public Mono<Long> change(LongSupplier work) {
        return state.call(() -> {
                    index = UNDEFINED;
                    isRestoring = false;
                    long reached = work.getAsLong();
                    askQuestions();
                    index = reached;
                    return reached;
                })
                .publishOn(loop)
                .doOnNext(commands::done);
    }

    private void askQuestions() {
        try {
            questions.forEach(Runnable::run);
        } catch (Throwable thrown) {
            throw new IllegalStateException("The state machine threw after a batch of commands: " + thrown, thrown);
        }
    }

    /**
     * Looks at the state between two changes, and answers on the state thread. Fails if a change has failed.
     *
     * @param reader gets the index of the state
     */
    public <T> Mono<T> read(LongFunction<T> reader) {
        return state.call(() -> {
            if (index == UNDEFINED) {
                throw new IllegalStateException("The state cannot be read, because a change of it has not ended");
            }
            return reader.apply(index);
        });
    }

    @Override
    public <T> Mono<T> look(Supplier<T> reader) {
        return read(reached -> reader.get());
    }

    /** Works on the query thread, and answers there; on any thread. */
    public <T> Mono<T> onQueryThread(Supplier<T> work) {
        return queries.call(work);
    }

    /** The reads that wait for these threads. */
    public Backlog reads() {
        return reads;
    }

    @Override
    public Flux<ByteBuffer> capture(Supplier<Publisher<ByteBuffer>> snapshot) {
        Sinks.One<Publisher<ByteBuffer>> captured = Sinks.one();
        stateScheduler.schedule(() -> captured.emitValue(snapshot.get(), Sinks.EmitFailureHandler.FAIL_FAST));
        return captured.asMono()
                .flatMapMany(
                        chunks -> Flux.from(chunks).subscribeOn(queryScheduler).cancelOn(queryScheduler));
    }

    /**
     * The restorer is called on the query thread, after the last view, and gets its chunks on the state thread. So it
     * may block until they have come.
     */
    @Override
    public Mono<Void> restore(Flux<ByteBuffer> chunks, Function<Flux<ByteBuffer>, Mono<Void>> restorer) {
        Flux<ByteBuffer> onStateThread = chunks.materialize()
                .concatMap(signal -> state.call(() -> signal), 0)
                .<ByteBuffer>dematerialize()
                .subscribeOn(stateScheduler);
        return state.run(() -> {
                    index = UNDEFINED;
                    isRestoring = true;
                })
                .then(queries.run(() -> {}))
                .then(Mono.defer(() -> restorer.apply(onStateThread)).cancelOn(stateScheduler));
    }

    @Override
    public <T> Supplier<Optional<T>> afterChange(Supplier<Optional<T>> question) {
        AtomicReference<Optional<T>> answer = new AtomicReference<>(Optional.empty());
        questions.add(() -> answer.set(question.get()));
        return () -> Objects.requireNonNull(answer.get());
    }

    @Override
    public void committed(long committed) {
        commands.added(committed);
    }

    @Override
    public Duration delay() {
        return Duration.ofNanos(Math.max(commands.waitNanos(), reads.waitNanos()));
    }

    /** The commands that wait; null while they wait for a snapshot to be restored. */
    @Nullable
    Backlog commandsUnlessRestoring() {
        return isRestoring ? null : commands;
    }

    /** The state thread hands views to the query thread, and a restore goes the other way. */
    @Override
    public Mono<Void> idle() {
        return state.run(() -> {})
                .then(queries.run(() -> {}))
                .then(state.run(() -> {}))
                .onErrorComplete(RejectedExecutionException.class);
    }
}
