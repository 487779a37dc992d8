package io.github.reactiveraft.recipes;

import io.github.reactiveraft.api.RaftException;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** A fair semaphore: a small claim waits behind a large one. The permits of a lost session come back. */
public final class FencedSemaphore {

    private final RecipeClient client;
    private final LeaseAcquirer leases;
    private final String name;
    private final int capacity;

    FencedSemaphore(RecipeClient client, LeaseAcquirer leases, String name, int capacity) {
        Limits.check("The number of permits", capacity, 1, Integer.MAX_VALUE);
        this.client = client;
        this.leases = leases;
        this.name = name;
        this.capacity = capacity;
    }

    /**
     * So many permits, which are taken and given back together, as a lock that is not reentrant.
     *
     * @param count from 1 to the number of permits that this client has named, also after a {@link #resize}
     */
    public FencedLock permits(int count) {
        return new FencedLock(leases, PermitRules.Permits.of(name, capacity, count, ""), false);
    }

    /**
     * Sets the number of permits for all clients, whichever number they name, until {@link #resetSize}. New permits go
     * to waiters at once. If there are fewer now, holders keep theirs, and waiters wait until enough are back.
     *
     * @param permits from 1
     * @return {@link RaftException.Rejected} if a claim waits for more permits than that
     */
    public Mono<Void> resize(int permits) {
        return client.submit(() -> {
                    Limits.check("The number of permits", permits, 1, Integer.MAX_VALUE);
                    return new PermitRules.Resize(name, permits);
                })
                .then()
                .as(UserCodeBoundary::around);
    }

    /** Lets the number that clients name count again; {@link RaftException.Rejected} while a permit is held. */
    public Mono<Void> resetSize() {
        return client.submit(() -> new PermitRules.Resize(name, 0)).then().as(UserCodeBoundary::around);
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
