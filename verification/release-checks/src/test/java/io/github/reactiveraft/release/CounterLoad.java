package io.github.reactiveraft.release;

import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.examples.counter.CounterQuery;
import io.github.reactiveraft.examples.counter.CounterResult;
import io.github.reactiveraft.examples.counter.CounterStateMachine;
import io.github.reactiveraft.transport.rsocket.RSocketRaftClient;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * A client in a process of its own, which uses nothing that release 0.1 lacks. It adds 1 to the counter, four commands
 * at a time, until its input ends. Then it prints how many were acknowledged, and every failure.
 */
@SuppressWarnings("deprecation") // It runs with the classes of earlier releases.
public final class CounterLoad {

    private CounterLoad() {}

    /** The arguments are the seeds. */
    public static void main(String[] seeds) throws IOException {
        RaftClient<Long, CounterQuery, CounterResult> client =
                Objects.requireNonNull(RSocketRaftClient.of(new CounterStateMachine(), "counter")
                        .seeds(seeds)
                        .patience(Duration.ofMinutes(1))
                        .connect()
                        .block());
        AtomicBoolean isOver = new AtomicBoolean();
        Queue<String> failures = new ConcurrentLinkedQueue<>();
        Mono<CounterResult> add = Mono.defer(() -> client.submit(1L))
                .doOnError(failure -> failures.add(failure.toString()))
                .onErrorComplete()
                .delayElement(Duration.ofMillis(10), Schedulers.single());
        client.read(CounterQuery.VALUE).block();
        CompletableFuture<Long> count = Flux.range(0, 4)
                .flatMap(each -> add.repeat(() -> !isOver.get()))
                .count()
                .toFuture();
        PrintWriter out = new PrintWriter(new FileOutputStream(FileDescriptor.out), true, StandardCharsets.UTF_8);
        out.println("running");
        System.in.readAllBytes();
        isOver.set(true);
        out.println("acknowledged " + count.join() + " failed " + failures);
        client.close().block();
    }
}
