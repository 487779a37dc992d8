package io.github.reactiveraft.recipes;

import io.github.reactiveraft.api.RaftException;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * A distributed semaphore. Get it from {@link Recipes#semaphore}. It is fair, so a request for few permits waits behind
 * an earlier request for many. If a client's session is lost, its permits become available again.
 */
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
     * Returns a lock that acquires and releases this many permits together. That lock is not reentrant.
     *
     * @param count from 1 to the number that this client passed to {@link Recipes#semaphore}, even after a
     *     {@link #resize}
     */
    public FencedLock permits(int count) {
        return new FencedLock(leases, PermitRules.Permits.of(name, capacity, count, ""), false);
    }

    /**
     * Sets the total number of permits for all clients. Until {@link #resetSize}, this overrides the number that they
     * pass to {@link Recipes#semaphore}. Additional permits go to waiters at once. If the number shrinks, holders keep
     * their permits, and waiters wait until enough are released.
     *
     * @param permits the new total, at least 1
     * @return fails with {@link RaftException.Rejected} if a waiting request needs more permits than the new total
     */
    public Mono<Void> resize(int permits) {
        return client.submit(() -> {
                    Limits.check("The number of permits", permits, 1, Integer.MAX_VALUE);
                    return new PermitRules.Resize(name, permits);
                })
                .then()
                .as(UserCodeBoundary::around);
    }

    /**
     * Undoes {@link #resize}, so that the number that clients pass to {@link Recipes#semaphore} applies again. Fails
     * with {@link RaftException.Rejected} if the semaphore was resized and a permit is held.
     */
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
