package io.github.reactiveraft.test.load;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.test.sim.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.util.retry.Retry;

/**
 * Sends commands through its callers in turn, and records when each was acknowledged. Unless the callers are
 * {@link #impatient}, nothing is tried again.
 */
final class Load {

    private static final long NEVER = Long.MAX_VALUE;
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    private final Simulation simulation;
    private final Scheduler timers;
    private final List<Caller> callers;
    private final String filler;
    private final List<Call> calls = new ArrayList<>();
    private long acknowledgedCount;
    private UnaryOperator<Mono<?>> withTimeout = call -> call;

    record Caller(boolean isRemote, int group, Application.Writer writer) {}

    private static final class Call {
        private final Caller caller;
        private final long start;
        private long end = NEVER;

        Call(Caller caller, long start) {
            this.caller = caller;
            this.start = start;
        }
    }

    Load(Simulation simulation, List<Caller> callers, int payloadBytes) {
        this.simulation = simulation;
        this.timers = simulation.scheduler();
        this.callers = callers;
        this.filler = "x".repeat(payloadBytes);
    }

    /** From now on, callers give up after this time, and try twice more with a new command, as HTTP clients do. */
    void impatient(Duration timeout) {
        withTimeout = call -> call.timeout(timeout, timers)
                .retryWhen(Retry.max(2)
                        .filter(TimeoutException.class::isInstance)
                        .onRetryExhaustedThrow((spec, signal) -> signal.failure()));
    }

    /**
     * Lets time pass while commands arrive at a fixed rate, whether or not earlier ones are answered.
     *
     * @return the commands that were sent, whose answers may still come
     */
    Sent offer(double perSecond, int seconds) {
        int first = calls.size();
        long period = Math.round(SECOND / perSecond);
        Disposable arrivals = timers.schedulePeriodically(() -> send(() -> {}), period, period, TimeUnit.NANOSECONDS);
        simulation.advance(Duration.ofSeconds(seconds));
        arrivals.dispose();
        return new Sent(List.copyOf(calls.subList(first, calls.size())));
    }

    /** Measures the commands per second that are served while a fixed number is under way, and lets those end. */
    double capacity(int concurrency, int seconds) {
        long end = now() + (1 + seconds) * SECOND;
        IntStream.range(0, concurrency).forEach(caller -> timers.schedule(() -> sendUntil(end)));
        simulation.advance(Duration.ofSeconds(1));
        long before = acknowledgedCount;
        simulation.advance(Duration.ofSeconds(seconds));
        double perSecond = (acknowledgedCount - before) / (double) seconds;
        simulation.advance(Duration.ofSeconds(1));
        return perSecond;
    }

    long acknowledgedCount() {
        return acknowledgedCount;
    }

    private void sendUntil(long end) {
        if (now() < end) {
            send(() -> timers.schedule(() -> sendUntil(end)));
        }
    }

    private void send(Runnable onAcknowledged) {
        Caller caller = callers.get(calls.size() % callers.size());
        Call call = new Call(caller, now());
        calls.add(call);
        String payload = calls.size() + filler;
        withTimeout
                .apply(Mono.defer(() -> caller.writer().write(payload)))
                .doOnSuccess(result -> {
                    call.end = now();
                    acknowledgedCount++;
                    onAcknowledged.run();
                })
                .onErrorComplete(failure -> failure instanceof RaftException || failure instanceof TimeoutException)
                .subscribe(result -> {}, simulation::fail);
    }

    private long now() {
        return simulation.elapsed().toNanos();
    }

    /** The commands of one phase. */
    static final class Sent {
        private final List<Call> calls;

        private Sent(List<Call> calls) {
            this.calls = calls;
        }

        /** Of the callers on members, in the worst group: among many groups, a slow one would not show. */
        Latency local() {
            return calls.stream()
                    .map(call -> call.caller.group())
                    .distinct()
                    .map(group -> latency(caller -> !caller.isRemote() && caller.group() == group))
                    .reduce(Latency::worse)
                    .orElseThrow();
        }

        Latency remote() {
            return latency(Caller::isRemote);
        }

        /** The 90th percentile of the commands that were acknowledged, in milliseconds; infinite if none was. */
        double ninetiethOfAcknowledged() {
            double[] millis = calls.stream()
                    .filter(call -> call.end != NEVER)
                    .mapToDouble(call -> (call.end - call.start) / 1e6)
                    .toArray();
            return millis.length == 0
                    ? Double.POSITIVE_INFINITY
                    : Latency.of(millis).ninetieth();
        }

        private Latency latency(Predicate<Caller> callers) {
            return Latency.of(calls.stream()
                    .filter(call -> callers.test(call.caller))
                    .mapToDouble(call -> call.end == NEVER ? Double.POSITIVE_INFINITY : (call.end - call.start) / 1e6)
                    .toArray());
        }

        long acknowledgedPercent() {
            return 100 * calls.stream().filter(call -> call.end != NEVER).count() / calls.size();
        }
    }
}
