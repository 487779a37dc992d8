package io.github.reactiveraft.recipes;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.session.SharedSchedulers;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/**
 * Locks, leaders, maps, queues and more, on a cluster that runs {@link RecipeMachine}. One instance is enough for a
 * process. It has one session, which it opens with the first {@link Lease} or ephemeral key, renews, and replaces after
 * a loss.
 *
 * <p>A recipe is only a handle for a name of up to 1,024 characters: it is cheap and needs no closing. Each kind has
 * its own names, but locks and read-write locks share theirs. All types are for any thread.
 *
 * <p>Each subscription to a call is a new operation, which is linearizable and runs once. Signals come on the threads
 * of the client or the timers: call {@code publishOn} before you block. Errors are {@link RaftException}s,
 * {@link LeaseLostException}, and {@link IllegalArgumentException} for what is beyond a limit.
 */
public final class Recipes {

    private final RecipeClient client;
    private final LeaseAcquirer leases;

    private Recipes(RecipeClient client, Duration sessionTimeout, String description) {
        this.client = client;
        this.leases = new LeaseAcquirer(client, sessionTimeout, description);
    }

    /** The settings of {@link Recipes}. For one thread. */
    public static final class Builder {
        private final RaftClient<RecipeMessage, RecipeMessage, RecipeMessage> client;
        private Duration sessionTimeout = Duration.ofSeconds(10);
        private @Nullable String description;
        private @Nullable Scheduler timers;
        private Supplier<Scheduler> blocking = Schedulers::boundedElastic;

        private Builder(RaftClient<RecipeMessage, RecipeMessage, RecipeMessage> client) {
            this.client = client;
        }

        /** See {@link Recipes#over(RaftClient, Duration)}; the default is 10 seconds. */
        public Builder sessionTimeout(Duration timeout) {
            sessionTimeout = Duration.ofMillis(
                    Limits.millis("The session timeout", timeout, Limits.SHORTEST_SESSION, Limits.LONGEST_SESSION));
            return this;
        }

        /**
         * What operators see of this client, in up to 256 characters. The default is the process id and the host, as in
         * {@code 4711@billing-7d9f}.
         */
        public Builder description(String text) {
            Limits.check("The length of a description", text.length(), 0, Limits.DESCRIPTION_LENGTH);
            Limits.checkText(text);
            description = text;
            return this;
        }

        /** See {@link Recipes#over(RaftClient, Duration, Scheduler)}. */
        public Builder timers(Scheduler scheduler) {
            timers = scheduler;
            return this;
        }

        /**
         * Where {@link Recipes#blocking} runs its calls; by default on Reactor's {@code boundedElastic()}. With a
         * simulated cluster, pass its scheduler.
         */
        public Builder blockingScheduler(Scheduler scheduler) {
            blocking = () -> scheduler;
            return this;
        }

        /** Sends nothing yet. */
        public Recipes build() {
            return new Recipes(
                    timers == null
                            ? new RecipeClient(client, SharedSchedulers.timers(), SharedSchedulers.sessions(), blocking)
                            : new RecipeClient(client, timers, timers, blocking),
                    sessionTimeout,
                    description == null ? ProcessDescription.TEXT : description);
        }
    }

    /** Over a node or a remote client, with settings of your own. */
    public static Builder builder(RaftClient<RecipeMessage, RecipeMessage, RecipeMessage> client) {
        return new Builder(client);
    }

    /** Over a node or a remote client, with a session timeout of 10 seconds. */
    public static Recipes over(RaftClient<RecipeMessage, RecipeMessage, RecipeMessage> client) {
        return builder(client).build();
    }

    /**
     * With another session timeout.
     *
     * @param sessionTimeout how long the leases of a dead process last, 500 ms to 1 day; a new leader of the cluster
     *     may wait up to three quarters of it again. A live process keeps its leases through an outage or a pause of
     *     less than half of it
     */
    public static Recipes over(
            RaftClient<RecipeMessage, RecipeMessage, RecipeMessage> client, Duration sessionTimeout) {
        return builder(client).sessionTimeout(sessionTimeout).build();
    }

    /**
     * With a clock and timers of your own, such as those of a simulated cluster.
     *
     * @param timers renews the session, and cancels guarded work when it is lost; nothing must block it
     */
    public static Recipes over(
            RaftClient<RecipeMessage, RecipeMessage, RecipeMessage> client, Duration sessionTimeout, Scheduler timers) {
        return builder(client).sessionTimeout(sessionTimeout).timers(timers).build();
    }

    /** A lock with one holder at a time. It is the write lock of this name. */
    public FencedLock lock(String name) {
        return readWriteLock(name).writeLock();
    }

    /** The locks of 1 to 64 names, which are taken together without a deadlock. A repeated name counts once. */
    public FencedLocks locks(Collection<String> names) {
        NavigableMap<String, FencedLock> locks = new TreeMap<>();
        names.forEach(name -> locks.put(name, lock(name)));
        return new FencedLocks(locks, client.timers());
    }

    /** See {@link #locks(Collection)}. */
    public FencedLocks locks(String... names) {
        return locks(List.of(names));
    }

    /** A lock for many readers or one writer. */
    public FencedReadWriteLock readWriteLock(String name) {
        return new FencedReadWriteLock(leases, named("lock/", name));
    }

    /** A semaphore. While it is in use, all clients must name the same number of permits, unless it was resized. */
    public FencedSemaphore semaphore(String name, int permits) {
        return new FencedSemaphore(client, leases, named("semaphore/", name), permits);
    }

    /** An election among processes of the application. */
    public LeaderLatch leaderLatch(String name) {
        return new LeaderLatch(leases, named("latch/", name));
    }

    /** The live instances of a service. */
    public <T> ServiceInstances<T> service(String name, Codec<T> codec) {
        return new ServiceInstances<>(leases, named("service/", name), codec);
    }

    /** One value, absent at first. */
    public <T> AtomicValue<T> atomicValue(String name, Codec<T> codec) {
        return new AtomicValue<>(new ReplicatedMap<>(client, leases, named("value/", name), codec, KeyRange.ALL));
    }

    /** A counter, 0 at first. */
    public AtomicCounter counter(String name) {
        return new AtomicCounter(client, named("counter/", name));
    }

    /** Unique numbers, from 1. */
    public IdRanges ids(String name) {
        return new IdRanges(new AtomicCounter(client, named("ids/", name)));
    }

    /** A sorted map with versions, expiry and watches. */
    public <V> ReplicatedMap<V> map(String name, Codec<V> codec) {
        return new ReplicatedMap<>(client, leases, named("map/", name), codec, KeyRange.ALL);
    }

    /** A new, empty transaction over the keys of {@link #map maps}. */
    public MapTransaction transaction() {
        return new MapTransaction(client, leases);
    }

    /** A queue that delivers each item at least once, and not before its time. */
    public <T> DelayedQueue<T> queue(String name, Codec<T> codec) {
        return new DelayedQueue<>(client, leases, named("queue/", name), codec);
    }

    /**
     * A token bucket that holds so many permits, and is filled evenly with as many in each period.
     *
     * @param permits from 1, and at most one for each nanosecond
     * @param period 1 ms to 3,650 days
     */
    public RateLimiter rateLimiter(String name, long permits, Duration period) {
        return new RateLimiter(client, named("rate/", name), permits, period);
    }

    /** Lists names, holders and sessions, and revokes leases. */
    public RecipeAdmin admin() {
        return new RecipeAdmin(client);
    }

    /**
     * Cancels guarded work, and then gives all leases back and removes all ephemeral keys. Who waits for a lease, now
     * or later, gets {@link RaftException.Closed}. The node or client stays open: close it afterwards.
     *
     * <p>It waits up to 3 s for blocking calls of the cancelled work. If one still runs then, the leases and keys stay
     * until the session expires.
     */
    public Mono<Void> close() {
        return leases.close();
    }

    private static String named(String kind, String name) {
        Limits.checkText(name);
        return kind + name;
    }

    /**
     * Runs a blocking call as a part of guarded work: under a lock, permits, leadership or an item of a queue.
     *
     * <pre>{@code
     * lock.guard(lease -> Recipes.blocking(() -> payWithJdbc(17, lease.token())))
     * }</pre>
     *
     * <p>None of the enclosing leases is released before the call has returned, even if a timeout has cancelled it. The
     * call does not start once one of them has ended. Only a lost session, or an operator's revocation, ends a lease
     * earlier. A cancellation interrupts the call's thread.
     *
     * @return the result, or empty for null. Fails with {@link LeaseLostException} if a lease has ended before the
     *     start, and with {@link IllegalStateException} if the subscriber is not a part of guarded work
     */
    public static <T> Mono<T> blocking(Callable<? extends @Nullable T> call) {
        return UserCodeBoundary.around(BlockingCalls.<T>call(call));
    }

    /** Like {@link #blocking(Callable)}, but also under this lease, such as one from {@link FencedLock#acquire}. */
    public static <T> Mono<T> blocking(Lease lease, Callable<? extends @Nullable T> call) {
        return Recipes.<T>blocking(call).contextWrite(lease.calls()::enclose);
    }
}
