package io.github.reactiveraft.test.sim;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.Wakeup;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.test.replicas.ForwardingMachine;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * The user's state machine, with somebody listening to what it is given.
 *
 * @param <C> commands
 * @param <Q> queries
 * @param <R> results, answers and change events
 */
class ObservedStateMachine<C, Q, R> extends ForwardingMachine<C, Q, R> {

    final CodeTimer code;
    private final StateMachine<C, Q, R> machine;
    private final Listener<C> listener;
    private final Consumer<Throwable> failures;
    private Consumer<Optional<Instant>> wakeups = next -> {};

    /** Hears of every command before it is applied. */
    interface Listener<C> {
        void onApply(EntryId id, C command, ByteBuffer payload);
    }

    /** @param failures hears what the machine throws before its node does, which is about to stop */
    ObservedStateMachine(
            StateMachine<C, Q, R> machine, CodeTimer code, Listener<C> listener, Consumer<Throwable> failures) {
        super(machine);
        this.code = code;
        this.machine = machine;
        this.listener = listener;
        this.failures = failures;
    }

    @Override
    public R apply(C command, ApplyContext<R> context) {
        code.onApply();
        ByteBuffer payload = ByteBuffer.wrap(machine.commandCodec().encode(command));
        listener.onApply(new EntryId(context.term(), context.index()), command, payload);
        try {
            return machine.apply(command, context);
        } catch (RuntimeException | Error thrown) {
            failures.accept(new IllegalStateException(
                    "The state machine threw at index " + context.index() + ": " + thrown, thrown));
            throw thrown;
        }
    }

    @Override
    public R query(Q query) {
        code.onQuery();
        return machine.query(query);
    }

    /** Sets who hears the time of the next wake-up, whenever the node asks for it. */
    void onWakeup(Consumer<Optional<Instant>> next) {
        wakeups = next;
    }

    @Override
    public Optional<Wakeup<C>> nextWakeup() {
        Optional<Wakeup<C>> next = machine.nextWakeup();
        wakeups.accept(next.map(Wakeup::at));
        return next;
    }

    /** A throw here would cost the node a comparison and nothing else, so that nobody might ever see it. */
    @Override
    public long digest() {
        try {
            return machine.digest();
        } catch (RuntimeException | Error thrown) {
            failures.accept(new IllegalStateException("The state machine failed in its digest: " + thrown, thrown));
            throw thrown;
        }
    }

    /** An error here would cost the node a snapshot and nothing else, so that nobody might ever see it. */
    @Override
    public Publisher<ByteBuffer> snapshot() {
        code.onSnapshotWork();
        return captured().doFirst(code::onSnapshotWork).doOnError(this::onSnapshotFailed);
    }

    private Flux<ByteBuffer> captured() {
        try {
            return Flux.from(machine.snapshot());
        } catch (RuntimeException | Error thrown) {
            return Flux.error(thrown);
        }
    }

    private void onSnapshotFailed(Throwable cause) {
        failures.accept(new IllegalStateException("The state machine failed in its snapshot: " + cause, cause));
    }

    @Override
    public Mono<Void> restore(Flux<ByteBuffer> chunks) {
        return machine.restore(chunks).doFirst(code::onSnapshotWork);
    }
}
