package io.github.reactiveraft.recipes;

import io.github.reactiveraft.api.session.SubscriberHooks;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.context.ContextView;

/**
 * A distributed lock with {@link Lease#token fencing tokens}. Get it from {@link Recipes#lock}, and run work under it
 * with {@link #guard(Mono)}. The lock is fair: requests are granted in the order in which the cluster received them.
 *
 * <p>The lock is reentrant for its owner, which is not a thread. The work that you pass to {@code guard} is an owner,
 * identified through Reactor's context: if it requests the same lock again, it gets it at once, with the same token.
 * Any other request is independent of all others, unless you name its owner with {@link #ownedBy}.
 *
 * <p>A nested {@code block()} does not inherit Reactor's context. So if guarded work blocks to acquire its own lock, it
 * gets an {@link IllegalStateException} instead of a deadlock.
 */
public final class FencedLock {

    private static final String NAMED = "named/";

    private final LeaseAcquirer leases;
    private final PermitRules.Permits permits;
    private final boolean isReentrant;

    /** Finds the owner in the context. It is one for each lock, so branches of guarded work compete for other locks. */
    private record OwnerKey(LeaseAcquirer leases, String name) {}

    FencedLock(LeaseAcquirer leases, PermitRules.Permits permits, boolean isReentrant) {
        this.leases = leases;
        this.permits = permits;
        this.isReentrant = isReentrant;
    }

    /**
     * Returns a handle for the same lock whose requests all belong to the named owner. That owner can acquire the lock
     * repeatedly, and holds it until it has released all its leases. The same name in another {@link Recipes} instance
     * is a different owner.
     *
     * @throws UnsupportedOperationException for the permits of a semaphore, which are not reentrant
     */
    public FencedLock ownedBy(String owner) {
        if (!isReentrant) {
            throw new UnsupportedOperationException("The permits of a semaphore have no owner");
        }
        Limits.checkText(owner);
        return new FencedLock(leases, withOwner(NAMED + owner), true);
    }

    /** What {@link #ownedBy} got for this owner; empty if it is another kind of owner. */
    static String givenName(String owner) {
        return owner.startsWith(NAMED) ? owner.substring(NAMED.length()) : "";
    }

    /**
     * Runs the work while holding the lock. It waits for the lock as {@link #acquire} does, subscribes to the work, and
     * releases the lock when the work terminates or is cancelled.
     *
     * <p>Only the work is under the lock, not the operators after the guard: put {@code publishOn} inside the work. If
     * a call of {@link Recipes#blocking} is cancelled, as by a timeout, the lock stays held until it has returned. A
     * plain {@code subscribeOn} cannot promise that.
     *
     * @return the work's outcome, after the release; or {@link LeaseLostException} if the lease is lost first. The work
     *     is then cancelled before anybody else can acquire the lock, unless this process is paused
     */
    public <T> Mono<T> guard(Mono<T> work) {
        return guard(lease -> work);
    }

    /** Runs a stream under the lock like {@link #guard(Mono)}, and holds the lock until the stream ends. */
    public <T> Flux<T> guard(Flux<T> work) {
        return guardMany(lease -> work);
    }

    /**
     * Runs work under the lock like {@link #guard(Mono)}, and passes it the lease with its {@link Lease#token fencing
     * token}.
     */
    public <T> Mono<T> guard(Function<Lease, ? extends Mono<T>> work) {
        return UserCodeBoundary.around(guardMany(work).singleOrEmpty());
    }

    /**
     * Runs a stream under the lock like {@link #guard(Flux)}, and passes it the lease with its {@link Lease#token
     * fencing token}.
     */
    public <T> Flux<T> guardMany(Function<Lease, ? extends Publisher<T>> work) {
        return guarded(leases::forever, work);
    }

    /**
     * Runs work under the lock like {@link #guard(Function)}, but limits the wait for the lock as
     * {@link #tryAcquire(Duration)} does. Completes empty if the lock was not acquired in time, or if the work emits
     * nothing.
     */
    public <T> Mono<T> tryGuard(Duration longestWait, Function<Lease, ? extends Mono<T>> work) {
        return UserCodeBoundary.around(
                guarded(() -> leases.atMost(longestWait), work).singleOrEmpty());
    }

    /**
     * Runs work under the lock like {@link #tryGuard(Duration, Function)}, but subscribes to {@code otherwise} if the
     * lock was not acquired in time.
     */
    public <T> Mono<T> tryGuard(Duration longestWait, Function<Lease, ? extends Mono<T>> work, Mono<T> otherwise) {
        return UserCodeBoundary.around(Mono.defer(() -> {
            AtomicBoolean hasRun = new AtomicBoolean();
            Function<Lease, Mono<T>> noted = lease -> {
                hasRun.set(true);
                return work.apply(lease);
            };
            return guarded(() -> leases.atMost(longestWait), noted)
                    .switchIfEmpty(
                            Flux.defer(() -> hasRun.get() ? Flux.empty() : SubscriberHooks.restoredFor(otherwise)))
                    .singleOrEmpty();
        }));
    }

    private <T> Flux<T> guarded(Supplier<LeaseAcquirer.Waiting> waiting, Function<Lease, ? extends Publisher<T>> work) {
        return Flux.deferContextual(context -> {
                    String known = ownerIn(context);
                    String owner = known.isEmpty() && isReentrant ? leases.newOwner() : known;
                    return leases.using(
                                    withOwner(owner),
                                    unlessDeadlocked(waiting.get(), owner, context),
                                    lease -> lease.guard(held -> SubscriberHooks.restoredFor(work.apply(held))))
                            .contextWrite(inner -> inner.put(ownerKey(), owner));
                })
                .as(UserCodeBoundary::around);
    }

    /**
     * Acquires the lock, and waits for as long as that takes, even during an outage of the cluster. Cancelling gives up
     * the position in the queue of waiters.
     *
     * @return a lease that the caller must release. If an operator such as {@code zip} or {@code timeout} drops the
     *     lease, the lock stays held until the session ends; {@link #guard(Mono)} has no such risk
     */
    public Mono<Lease> acquire() {
        return acquired(leases::forever);
    }

    /**
     * Acquires the lock if it is available now, and completes empty if others hold it or wait for it. The caller must
     * release the lease, as with {@link #acquire}. If the cluster is unavailable, this fails, and the lock is not held.
     */
    public Mono<Lease> tryAcquire() {
        return tryAcquire(Duration.ZERO);
    }

    /**
     * Acquires the lock like {@link #tryAcquire()}, but waits up to this long for it before completing empty. The call
     * always waits for the cluster's answer to its request, so it can take longer.
     */
    public Mono<Lease> tryAcquire(Duration longestWait) {
        return acquired(() -> leases.atMost(longestWait));
    }

    private Mono<Lease> acquired(Supplier<LeaseAcquirer.Waiting> waiting) {
        Mono<Lease> acquired = Mono.deferContextual(context -> {
            String owner = ownerIn(context);
            return leases.acquire(withOwner(owner), unlessDeadlocked(waiting.get(), owner, context));
        });
        return UserCodeBoundary.around(acquired, untaken -> untaken.release().subscribe());
    }

    /** A blocking call starts with an empty context, so it is not the owner that its caller is. */
    private LeaseAcquirer.Waiting unlessDeadlocked(LeaseAcquirer.Waiting waiting, String owner, ContextView context) {
        GuardedWorkScope caller = waiting.isInLine() ? GuardedWorkScope.ofCaller(context) : null;
        for (Lease outer : caller == null ? List.<Lease>of() : caller.blockedLeases()) {
            if (leases.isOwn(outer) && outer.resource() instanceof PermitRules.Permits held && excludes(held, owner)) {
                throw new IllegalStateException("Work that holds " + outer + " blocks to take it again, and would"
                        + " wait for itself: return the inner call as a part of the work"
                        + (isReentrant ? ", or use the same ownedBy(...) for both" : ""));
            }
        }
        return waiting;
    }

    private boolean excludes(PermitRules.Permits held, String owner) {
        return held.name().equals(permits.name())
                && (owner.isEmpty() || !owner.equals(held.owner()))
                && (long) held.count() + permits.count() > permits.capacity();
    }

    private String ownerIn(ContextView context) {
        return permits.owner().isEmpty()
                ? context.<String>getOrEmpty(ownerKey()).orElse("")
                : permits.owner();
    }

    private OwnerKey ownerKey() {
        return new OwnerKey(leases, permits.name());
    }

    private PermitRules.Permits withOwner(String owner) {
        return permits.ownedBy(owner);
    }
}
