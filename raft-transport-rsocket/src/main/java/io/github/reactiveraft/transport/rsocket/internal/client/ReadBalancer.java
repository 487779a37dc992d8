package io.github.reactiveraft.transport.rsocket.internal.client;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.spi.BatchItem;
import io.github.reactiveraft.transport.rsocket.internal.connection.Endpoint;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/**
 * Spreads reads over all members, as they come and go. Each read goes to the member with the fewest in flight, so one
 * that hangs delays only a few. A member that fails gets none for a while.
 */
final class ReadBalancer {

    private static final Duration FAILURE_PAUSE = Duration.ofSeconds(1);

    private final Supplier<List<Endpoint>> present;
    private final Function<CallRouter, RequestBatcher> batchers;
    private final Scheduler timers;
    private final AtomicInteger nextIndex = new AtomicInteger();
    private volatile Turn turn = new Turn(List.of(), List.of());

    /** The members that reads are spread over now; both lists have the same order. */
    private record Turn(List<Endpoint> endpoints, List<Member> members) {}

    /**
     * @param present the members now, one or more; the same list until they change
     * @param batchers create the batcher of a route
     */
    ReadBalancer(Supplier<List<Endpoint>> present, Function<CallRouter, RequestBatcher> batchers, Scheduler timers) {
        this.present = present;
        this.batchers = batchers;
        this.timers = timers;
    }

    /** Keeps what is known of members that stay. */
    private List<Member> members() {
        List<Endpoint> endpoints = present.get();
        Turn last = turn;
        if (endpoints.equals(last.endpoints)) {
            return last.members;
        }
        List<Member> members = endpoints.stream()
                .map(endpoint -> last.endpoints.contains(endpoint)
                        ? last.members.get(last.endpoints.indexOf(endpoint))
                        : new Member(endpoint))
                .toList();
        turn = new Turn(endpoints, members);
        return members;
    }

    /** Fails with {@link RaftException.Unavailable} at once if all members have failed recently. */
    Mono<Bytes> send(BatchItem request) {
        return Mono.using(this::reserve, member -> member.reads.send(request), Member::release);
    }

    private Member reserve() {
        Member member = leastBusy();
        if (member.isPaused()) {
            throw new RaftException.Unavailable("No member answers reads now");
        }
        member.inFlight.incrementAndGet();
        return member;
    }

    private Member leastBusy() {
        List<Member> members = members();
        int first = Math.floorMod(nextIndex.getAndIncrement(), members.size());
        Member best = members.get(first);
        for (int i = 1; i < members.size(); i++) {
            Member other = members.get((first + i) % members.size());
            if (other.load() < best.load()) {
                best = other;
            }
        }
        return best;
    }

    private final class Member implements CallRouter {

        private final Target target;
        private final RequestBatcher reads;
        private final AtomicInteger inFlight = new AtomicInteger();
        private volatile long pausedUntilNanos = timers.now(TimeUnit.NANOSECONDS);

        private Member(Endpoint endpoint) {
            this.target = Target.of(endpoint);
            this.reads = batchers.apply(this);
        }

        private void release() {
            inFlight.decrementAndGet();
        }

        private boolean isPaused() {
            return timers.now(TimeUnit.NANOSECONDS) - pausedUntilNanos < 0;
        }

        private int load() {
            return isPaused() ? Integer.MAX_VALUE : inFlight.get();
        }

        @Override
        public Target target() {
            return target;
        }

        @Override
        public void reportFailure(Endpoint member) {
            pausedUntilNanos = timers.now(TimeUnit.NANOSECONDS) + FAILURE_PAUSE.toNanos();
        }
    }
}
