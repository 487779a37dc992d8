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
 * A fair lock: claims are granted in the order in which the cluster got them. {@link #guard(Mono)} is the usual way to
 * use it.
 *
 * <p>It is reentrant by owner. Guarded work is an owner, through Reactor's context: inside it, the same lock is granted
 * at once, with the same token. Elsewhere each claim stands for itself, unless it is {@link #ownedBy} somebody. Work
 * that blocks on its own lock has no such context, and gets an {@link IllegalStateException} instead of waiting for
 * itself.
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
     * The same lock for a named owner, which holds until it has released all its leases. The name counts only within
     * one {@link Recipes}.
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
     * Waits for the lock as {@link #acquire} does, subscribes to the work, and releases when that ends or is cancelled.
     *
     * <p>Only the work is under the lock, not the operators after the guard: put {@code publishOn} inside. If a
     * blocking call on one of Reactor's schedulers is cancelled, as by a timeout, the lock stays held until it has
     * returned.
     *
     * @return the work's outcome, after the release; or {@link LeaseLostException} if the lease is lost first. The work
     *     is then cancelled before anybody else can hold, unless this process is paused
     */
    public <T> Mono<T> guard(Mono<T> work) {
        return guard(lease -> work);
    }

    /** Like {@link #guard(Mono)}; holds until the stream ends. */
    public <T> Flux<T> guard(Flux<T> work) {
        return guardMany(lease -> work);
    }

    /** Like {@link #guard(Mono)}, for work that needs the {@link Lease#token}. */
    public <T> Mono<T> guard(Function<Lease, ? extends Mono<T>> work) {
        return UserCodeBoundary.around(guardMany(work).singleOrEmpty());
    }

    /** Like {@link #guard(Flux)}, for work that needs the {@link Lease#token}. */
    public <T> Flux<T> guardMany(Function<Lease, ? extends Publisher<T>> work) {
        return guarded(leases::forever, work);
    }

    /**
     * Like {@link #guard(Function)}, but waits as {@link #tryAcquire(Duration)} does. Empty if the work was not run, or
     * has emitted nothing.
     */
    public <T> Mono<T> tryGuard(Duration longestWait, Function<Lease, ? extends Mono<T>> work) {
        return UserCodeBoundary.around(
                guarded(() -> leases.atMost(longestWait), work).singleOrEmpty());
    }

    /** Like {@link #tryGuard(Duration, Function)}, but subscribes to {@code otherwise} if the work was not run. */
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
     * Waits for the lock for as long as it takes, also through outages of the cluster. Cancelling gives up the place in
     * line.
     *
     * @return a lease that the caller must release. One that an operator drops, as {@code zip} and {@code timeout} may,
     *     is held until the session ends; a guard has no such risk
     */
    public Mono<Lease> acquire() {
        return acquired(leases::forever);
    }

    /**
     * Like {@link #acquire}, but empty if others hold the lock or wait for it. An outage is an error, after which the
     * lock is not held.
     */
    public Mono<Lease> tryAcquire() {
        return tryAcquire(Duration.ZERO);
    }

    /** Like {@link #tryAcquire()}, but waits in line for at most this long; in any case for the cluster's answer. */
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
