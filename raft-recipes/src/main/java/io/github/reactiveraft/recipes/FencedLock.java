package io.github.reactiveraft.recipes;

import java.time.Duration;
import java.util.function.Function;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.context.ContextView;

/**
 * A fair lock: claims are granted in the order in which the cluster got them. {@link #guard(Mono)} is the usual way to
 * use it.
 *
 * <p>It is reentrant by owner. Guarded work is an owner, through Reactor's context: inside it, the same lock is granted
 * at once, with the same token. Elsewhere each claim stands for itself, unless it is {@link #ownedBy} somebody.
 */
public final class FencedLock {

    private final Leases leases;
    private final PermitRules.Permits permits;
    private final boolean isReentrant;

    /** Finds the owner in the context. It is one for each lock, so branches of guarded work compete for other locks. */
    private record OwnerKey(Leases leases, String name) {}

    FencedLock(Leases leases, PermitRules.Permits permits, boolean isReentrant) {
        this.leases = leases;
        this.permits = permits;
        this.isReentrant = isReentrant;
    }

    static FencedLock reentrant(Leases leases, String name, int count) {
        return new FencedLock(leases, PermitRules.Permits.of(name, Integer.MAX_VALUE, count, ""), true);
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
        return new FencedLock(leases, withOwner("named/" + owner), true);
    }

    /**
     * Waits for the lock as {@link #acquire} does, subscribes to the work, and releases when that ends or is cancelled.
     *
     * @return the work's outcome, after the release; or {@link LeaseLostException} if the session is lost first. The
     *     work is then cancelled before anybody else can hold, unless this process stands still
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
        return guardMany(work).singleOrEmpty();
    }

    /** Like {@link #guard(Flux)}, for work that needs the {@link Lease#token}. */
    public <T> Flux<T> guardMany(Function<Lease, ? extends Publisher<T>> work) {
        if (!isReentrant) {
            return leases.guard(permits, work);
        }
        return Flux.deferContextual(context -> {
            String known = ownerIn(context);
            String owner = known.isEmpty() ? leases.newOwner() : known;
            return leases.guard(withOwner(owner), work).contextWrite(inner -> inner.put(ownerKey(), owner));
        });
    }

    /**
     * Waits for the lock for as long as it takes, also through outages of the cluster. Cancelling gives up the place in
     * line. The caller must release the lease, so do not let an operator such as {@code timeout} drop it: use
     * {@link #tryAcquire(Duration)}.
     */
    public Mono<Lease> acquire() {
        return Mono.deferContextual(context -> leases.acquire(withOwner(ownerIn(context))));
    }

    /** Empty if others hold the lock or wait for it. After an error, it is not held. */
    public Mono<Lease> tryAcquire() {
        return tryAcquire(Duration.ZERO);
    }

    /** Waits in line for at most this long, but in any case for the cluster's answer. Empty if it was not granted. */
    public Mono<Lease> tryAcquire(Duration longestWait) {
        return Mono.deferContextual(context -> leases.tryAcquire(withOwner(ownerIn(context)), longestWait));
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
        return PermitRules.Permits.of(permits.name(), permits.capacity(), permits.count(), owner);
    }
}
