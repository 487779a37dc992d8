package io.github.reactiveraft.benchmarks.probe;

import io.github.reactiveraft.benchmarks.system.LockClient;
import io.github.reactiveraft.benchmarks.system.LockSystem;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A process with a client of a {@link LockSystem} for each call in flight; its arguments are those of
 * {@link LoadMain#arguments}.
 */
public final class LockMain extends ProbeMain {

    /** So many connect at a time, which no server's backlog refuses. */
    private static final int CONNECTING = 25;

    private final List<LockClient> clients = new ArrayList<>();

    private LockMain() {}

    /** Answers questions until the input ends. */
    public static void main(String[] arguments) throws IOException {
        LockMain main = new LockMain();
        main.dialogue()
                .on("first", question -> main.connect(Words.arguments(arguments)))
                .on("locks", question -> run(LockLoad.of(question), main.clients));
        main.converse();
    }

    /** Each client takes a lock, so that its session is open. */
    private Words connect(Words arguments) {
        LockSystem system = system(arguments.text("system"), List.of(LockSystem.class));
        List<String> addresses = List.of(arguments.text("addresses").split(","));
        while (clients.size() < arguments.number("inflight")) {
            int count = (int) Math.min(CONNECTING, arguments.number("inflight") - clients.size());
            List<LockClient> more = Stream.generate(() -> system.connect(addresses))
                    .limit(count)
                    .toList();
            run(new LockLoad(count, count, count, Duration.ZERO), more);
            clients.addAll(more);
        }
        return Words.of("first").with("at", System.nanoTime());
    }

    private static Words run(LockLoad load, List<LockClient> clients) {
        Executor atOnce = Runnable::run;
        Executor afterHold = load.hold().isZero()
                ? atOnce
                : CompletableFuture.delayedExecutor(load.hold().toNanos(), TimeUnit.NANOSECONDS, atOnce);
        return new LockRun(load, System::nanoTime, afterHold).start(clients).join();
    }
}
