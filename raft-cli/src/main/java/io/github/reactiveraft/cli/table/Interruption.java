package io.github.reactiveraft.cli.table;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.session.SharedSchedulers;
import io.github.reactiveraft.cli.process.SignalCatcher;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** Lets a signal such as that of Ctrl-C end an import's waits instead of its process, so that it can still report. */
final class Interruption implements AutoCloseable {

    static final String TEXT = "The import was interrupted";

    /** How long a batch that is on its way may still take. */
    private static final Duration GRACE = Duration.ofSeconds(3);

    private final CompletableFuture<SignalCatcher.Kind> signal = new CompletableFuture<>();

    /** It is cached because a future would keep each subscriber that has left. */
    private final Mono<SignalCatcher.Kind> graceEnd = Mono.fromFuture(signal, true)
            .delayElement(GRACE, SharedSchedulers.timers())
            .cache();

    /** Nothing ends a read of standard input, so the thread may stay until the process ends. */
    private final ExecutorService reading = Executors.newSingleThreadExecutor(task -> {
        Thread thread = new Thread(task, "raft-import-input");
        thread.setDaemon(true);
        return thread;
    });

    private @Nullable SignalCatcher catcher;

    /** Until this call, a signal ends the process. */
    void catchSignals() {
        catcher = new SignalCatcher(unavailable -> {});
        catcher.received().subscribe(signal::complete);
    }

    /** The exit code of a process that the signal has ended; empty if no signal has come. */
    Optional<Integer> exitCode() {
        return signal.isDone() ? Optional.of(signal.join().exitCode()) : Optional.empty();
    }

    /** After a signal, the command is not sent, or its answer is not awaited for long. */
    <T> Mono<T> bounded(Mono<T> command) {
        return Mono.defer(() -> signal.isDone()
                ? Mono.error(new RaftException.Unavailable(TEXT))
                : command.timeout(graceEnd, Mono.error(() -> new RaftException.OutcomeUnknown(TEXT, null))));
    }

    /** After a signal, reading an array throws {@link IllegalArgumentException}, also if it has blocked before. */
    InputStream bounded(InputStream source) {
        return new FilterInputStream(source) {
            @Override
            public int read(byte[] bytes, int offset, int length) {
                CompletableFuture<Integer> count =
                        CompletableFuture.supplyAsync(() -> readFrom(source, bytes, offset, length), reading);
                try {
                    CompletableFuture.anyOf(count, signal).join();
                } catch (CompletionException failed) {
                    throw failed.getCause() instanceof UncheckedIOException known ? known : failed;
                }
                if (signal.isDone()) {
                    throw new IllegalArgumentException(TEXT);
                }
                return count.join();
            }
        };
    }

    private static int readFrom(InputStream source, byte[] bytes, int offset, int length) {
        try {
            return source.read(bytes, offset, length);
        } catch (IOException unreadable) {
            throw new UncheckedIOException("Cannot read the rows: " + unreadable, unreadable);
        }
    }

    @Override
    public void close() {
        reading.shutdown();
        if (catcher != null) {
            catcher.close();
        }
    }
}
