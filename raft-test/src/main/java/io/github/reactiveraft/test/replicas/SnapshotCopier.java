package io.github.reactiveraft.test.replicas;

import io.github.reactiveraft.api.Chunks;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.model.Bytes;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** States taken out of state machines and put into others, without a node. */
final class SnapshotCopier {

    private SnapshotCopier() {}

    /** The state machine has failed, or has not ended in time. */
    static final class Failure extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Failure(String message, @Nullable Throwable cause) {
            super(message, cause, false, false);
        }
    }

    /**
     * The state as its snapshot has it. Empty if the machine has none, or not at once: that is told, if it is a
     * mistake, when a node takes one.
     */
    static Optional<Bytes> of(StateMachine<?, ?, ?> machine) {
        try {
            return Optional.of(read(Flux.defer(machine::snapshot), Duration.ZERO));
        } catch (Failure none) {
            return Optional.empty();
        }
    }

    /** A machine with a state from a snapshot; empty if it does not take it, or not at once. */
    static <M extends StateMachine<?, ?, ?>> Optional<M> restored(M machine, Bytes state) {
        try {
            restore(machine, state.length() == 0 ? List.of() : List.of(state.buffer()), Duration.ZERO);
            return Optional.of(machine);
        } catch (Failure refused) {
            return Optional.empty();
        }
    }

    /** Throws {@link Failure}. */
    static Bytes read(Publisher<ByteBuffer> snapshot, Duration timeout) {
        return await(
                "snapshot()", Mono.defer(() -> Chunks.join(Flux.from(snapshot))).map(Bytes::copyOf), timeout);
    }

    /** Cuts a snapshot within its first number and in the middle, because a node may cut it anywhere. */
    static List<ByteBuffer> unevenChunks(Bytes state) {
        int[] cuts = IntStream.of(0, 3, state.length() / 2 | 1, state.length())
                .filter(cut -> cut <= state.length())
                .sorted()
                .distinct()
                .toArray();
        return IntStream.range(1, cuts.length)
                .mapToObj(i -> state.buffer().slice().slice(cuts[i - 1], cuts[i] - cuts[i - 1]))
                .toList();
    }

    /** Throws {@link Failure}. */
    static void restore(StateMachine<?, ?, ?> machine, List<ByteBuffer> chunks, Duration timeout) {
        await(
                chunks.isEmpty()
                        ? "restore() of an empty snapshot"
                        : "restore() of a snapshot in chunks of "
                                + chunks.stream().map(ByteBuffer::remaining).toList() + " bytes",
                Mono.defer(() -> machine.restore(Flux.fromIterable(chunks))).thenReturn(machine),
                timeout);
    }

    /** Waits in real time. {@code block()} would move the time of the test's clusters. */
    private static <T> T await(String what, Mono<T> work, Duration timeout) {
        CompletableFuture<T> value = new CompletableFuture<>();
        Disposable going = work.subscribe(value::complete, value::completeExceptionally);
        try {
            return Objects.requireNonNull(value.get(timeout.toNanos(), TimeUnit.NANOSECONDS));
        } catch (ExecutionException failed) {
            throw new Failure(what + " fails with " + failed.getCause(), failed.getCause());
        } catch (TimeoutException late) {
            throw new Failure(what + " has not ended after " + timeout, late);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new Failure(what + " was interrupted", interrupted);
        } finally {
            going.dispose();
        }
    }
}
