package io.github.reactiveraft.recipes;

import io.github.reactiveraft.api.RaftException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.util.retry.Retry;

/** Gets leases in the present session, and opens a new session when that is lost. For any thread. */
final class Leases {

    private final RecipeClient client;
    private final Duration timeout;
    private final AtomicLong lastOwner = new AtomicLong();
    private @Nullable Mono<Session> opening;
    private volatile @Nullable Session latest;
    private volatile boolean isClosed;

    /** Starts a claim again in a new session. It never reaches the application. */
    private static final class SessionLost extends RuntimeException {
        private static final Retry RETRY = Retry.indefinitely().filter(SessionLost.class::isInstance);

        SessionLost() {
            super(null, null, false, false);
        }
    }

    Leases(RecipeClient client, Duration timeout) {
        this.client = client;
        this.timeout = timeout;
    }

    private Mono<Session> session() {
        return Mono.defer(this::present);
    }

    private synchronized Mono<Session> present() {
        if (isClosed) {
            return Mono.error(new RaftException.Closed("These recipes are closed: make new ones"));
        }
        Session session = latest;
        if (session != null && session.isLive()) {
            return Mono.just(session);
        }
        if (opening == null) {
            // Twice, because the first may have been slow only while the cluster had no leader.
            Mono<Session> inTime = Session.open(client, timeout).filter(Session::isLive);
            opening = inTime.switchIfEmpty(inTime)
                    .switchIfEmpty(Mono.error(() -> new RaftException.Unavailable(
                            "The cluster answers too slowly for a session timeout of " + timeout + ": raise it")))
                    .doOnNext(this::start)
                    .doOnTerminate(this::openingEnded)
                    .cache();
        }
        return opening;
    }

    private synchronized void openingEnded() {
        opening = null;
    }

    private void start(Session session) {
        latest = session;
        if (isClosed) {
            session.close().subscribe();
        } else {
            session.start();
        }
    }

    /** An owner that nobody else has. */
    String newOwner() {
        return "guard/" + lastOwner.incrementAndGet();
    }

    /** Waits for as long as it takes, also through outages of the cluster. */
    Mono<Lease> acquire(ClaimRules.Resource resource) {
        return handedOut(session().retryWhen(client.throughOutages()), resource, this::await);
    }

    /** Empty if it is not granted in time. The cluster's first answer is awaited in any case; an outage is an error. */
    Mono<Lease> tryAcquire(ClaimRules.Resource resource, Duration longestWait) {
        boolean waits = Limits.millis("The time to wait", longestWait) > 0;
        Scheduler timers = client.timers();
        long start = timers.now(TimeUnit.NANOSECONDS);
        Mono<Long> over = Mono.fromSupplier(() -> longestWait.minusNanos(timers.now(TimeUnit.NANOSECONDS) - start))
                .filter(left -> waits && !left.isNegative())
                .flatMap(left -> Mono.delay(left, timers));
        return handedOut(session(), resource, lease -> whileLive(
                        lease,
                        lease.session()
                                .request(lease, waits)
                                .then(lease.granted().or(over.then())))
                .then(Mono.fromRunnable(() -> {
                    if (!waits && lease.token() == 0) {
                        // The cluster has kept nothing, so there is nothing to release.
                        lease.end();
                        lease.session().forget(lease.claim());
                    }
                })));
    }

    /** Releases the lease unless the subscriber gets it. */
    private Mono<Lease> handedOut(
            Mono<Session> sessions, ClaimRules.Resource resource, Function<Lease, Mono<Void>> asking) {
        return Mono.defer(() -> {
            AtomicBoolean isDecided = new AtomicBoolean();
            Disposable.Swap abandoned = Disposables.swap();
            return sessions.flatMap(session -> {
                        Lease lease = session.newLease(resource);
                        abandoned.update(() -> lease.release().subscribe());
                        return asking.apply(lease)
                                .then(Mono.defer(() -> lease.token() > 0
                                        ? Mono.just(lease)
                                        : lease.release().then(Mono.empty())));
                    })
                    .retryWhen(SessionLost.RETRY)
                    .filter(lease -> isDecided.compareAndSet(false, true))
                    .doFinally(signal -> {
                        if (isDecided.compareAndSet(false, true)) {
                            abandoned.dispose();
                        }
                    });
        });
    }

    /** Acquires, runs the work under {@link Lease#guard}, and releases however that ends. */
    <T> Flux<T> guard(ClaimRules.Resource resource, Function<Lease, ? extends Publisher<T>> work) {
        return using(resource, lease -> lease.guard(work));
    }

    /** Like {@link #guard}, but after a loss it gets in line again and starts the work anew. */
    <T> Flux<T> keep(ClaimRules.Resource resource, Function<Lease, ? extends Publisher<T>> work) {
        return using(resource, lease -> lease.guard(work)
                .onErrorMap(
                        failure -> failure instanceof LeaseLostException
                                && !lease.session().isLive(),
                        lost -> new SessionLost()));
    }

    /** Acquires and releases around work that minds a loss itself. */
    <T> Flux<T> using(ClaimRules.Resource resource, Function<Lease, ? extends Publisher<T>> work) {
        return session()
                .retryWhen(client.throughOutages())
                .flatMapMany(session -> Flux.usingWhen(
                        Mono.fromSupplier(() -> session.newLease(resource)),
                        lease -> await(lease).thenMany(Flux.defer(() -> work.apply(lease))),
                        Lease::release))
                .retryWhen(SessionLost.RETRY);
    }

    private Mono<Void> await(Lease lease) {
        return whileLive(
                lease,
                lease.granted()
                        .or(lease.session()
                                .request(lease, true)
                                .retryWhen(client.throughOutages())
                                .then(Mono.never())));
    }

    private static Mono<Void> whileLive(Lease lease, Mono<Void> waiting) {
        Mono<Void> check = Mono.defer(() -> lease.session().isLive() ? Mono.empty() : Mono.error(new SessionLost()));
        return check.then(lease.lost().or(waiting)).then(check);
    }

    /** The notes of a name's holders. */
    Mono<PermitRules.Notes> holders(String name) {
        return client.read(() -> new PermitRules.ListHolders(name));
    }

    Flux<PermitRules.Notes> followHolders(String name) {
        return client.follow(name, new PermitRules.ListHolders(name), timeout);
    }

    Mono<Void> close() {
        return Mono.defer(() -> {
            isClosed = true;
            Session session = latest;
            return session == null || !session.isLive() ? Mono.empty() : session.close();
        });
    }
}
