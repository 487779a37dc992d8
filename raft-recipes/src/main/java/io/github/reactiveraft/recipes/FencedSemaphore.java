package io.github.reactiveraft.recipes;

import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** A fair semaphore: a small claim waits behind a large one. The permits of a lost session come back. */
public final class FencedSemaphore {

    private final Leases leases;
    private final String name;
    private final int capacity;

    FencedSemaphore(Leases leases, String name, int capacity) {
        Limits.check("The number of permits", capacity, 1, Integer.MAX_VALUE);
        this.leases = leases;
        this.name = name;
        this.capacity = capacity;
    }

    /**
     * So many permits, which are taken and given back together, as a lock that is not reentrant.
     *
     * @param count from 1 to all
     */
    public FencedLock permits(int count) {
        return new FencedLock(leases, PermitRules.Permits.of(name, capacity, count, ""), false);
    }

    /** Runs the work with one permit, see {@link FencedLock#guard(Mono)}. */
    public <T> Mono<T> guard(Mono<T> work) {
        return permits(1).guard(work);
    }

    /** Runs the work with one permit, see {@link FencedLock#guard(Flux)}. */
    public <T> Flux<T> guard(Flux<T> work) {
        return permits(1).guard(work);
    }
}
