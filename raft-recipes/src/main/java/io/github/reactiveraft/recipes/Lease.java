package io.github.reactiveraft.recipes;

import static reactor.core.publisher.Sinks.EmitFailureHandler.FAIL_FAST;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * The right to a lock, to permits, to the lead or to an item of a queue. It lasts until it is released or its session
 * is lost. For any thread.
 */
public final class Lease {

    private final Session session;
    private final long claim;
    private final ClaimRules.Resource resource;
    private final AtomicLong token = new AtomicLong();
    private final AtomicBoolean hasEnded = new AtomicBoolean();
    private final Sinks.Empty<Void> granted = Sinks.empty();
    private final Sinks.Empty<Void> ended = Sinks.empty();

    Lease(Session session, long claim, ClaimRules.Resource resource) {
        this.session = session;
        this.claim = claim;
        this.resource = resource;
    }

    /**
     * The fencing token: the log index of the grant. A later holder has a greater one. Send it with each write, and let
     * the storage refuse a token that is less than one it has seen: that also stops a write that is already on its way.
     */
    public long token() {
        return token.get();
    }

    /**
     * Whether it holds at this moment. It reads the clock, so it is right also just after a long pause of the process.
     */
    public boolean isHeld() {
        return token.get() > 0 && !hasEnded.get() && session.isLive();
    }

    /** Completes when it is not held any more: because its session is lost or closed, or by {@link #release}. */
    public Mono<Void> lost() {
        return ended.asMono();
    }

    /**
     * Gives it back; a second time does nothing. Completes when the cluster has confirmed it, or the session is lost;
     * never fails. A cancelled release goes on.
     */
    public Mono<Void> release() {
        return Mono.defer(() -> end() ? session.release(claim).cache() : Mono.empty());
    }

    /** Runs the work while this is held. A loss cancels it, and none of its signals pass after one. */
    <T> Flux<T> guard(Function<Lease, ? extends Publisher<T>> work) {
        return Flux.defer(() -> work.apply(this))
                .takeUntilOther(lost())
                .doOnNext(value -> requireHeld())
                .concatWith(Mono.fromRunnable(this::requireHeld));
    }

    private void requireHeld() {
        if (!isHeld()) {
            throw new LeaseLostException(this);
        }
    }

    Session session() {
        return session;
    }

    long claim() {
        return claim;
    }

    ClaimRules.Resource resource() {
        return resource;
    }

    Mono<Void> granted() {
        return granted.asMono();
    }

    void grant(long newToken) {
        if (token.compareAndSet(0, newToken)) {
            granted.emitEmpty(FAIL_FAST);
        }
    }

    /** Ends it in this process; returns whether this call did. */
    boolean end() {
        boolean isFirst = hasEnded.compareAndSet(false, true);
        if (isFirst) {
            ended.emitEmpty(FAIL_FAST);
        }
        return isFirst;
    }

    @Override
    public String toString() {
        return resource.name() + " with token " + token.get();
    }
}
