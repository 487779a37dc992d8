package io.github.reactiveraft.recipes;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.session.BlockingCalls;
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
 * The entry point to distributed locks, leader election, maps, queues and other recipes, on a cluster that runs
 * {@link RecipeMachine}. Create it with {@link #over(RaftClient)}. One instance is enough for a process.
 *
 * <p>An instance has one <em>session</em> in the cluster, which owns its {@link Lease leases} and ephemeral keys. If
 * the process dies, the session expires, and they are released. The instance opens the session when it first needs one,
 * renews it in the background, and replaces it if it is lost.
 *
 * <p>A recipe object is only a handle for a name of up to 1,024 characters, so it is cheap to create and need not be
 * closed. Each kind of recipe has its own namespace, except that locks and read-write locks share one. This class and
 * the handles are thread-safe.
 *
 * <p>Each subscription to a call is a new operation, which is linearizable and runs once. Signals arrive on the threads
 * of the client or the timers, so call {@code publishOn} before you block. Errors are {@link RaftException}s,
 * {@link LeaseLostException}, and {@link IllegalArgumentException} for an argument that exceeds a limit.
 */
public final class Recipes {

    private final RecipeClient client;
    private final LeaseAcquirer leases;

    private Recipes(RecipeClient client, Duration sessionTimeout, String description) {
        this.client = client;
        this.leases = new LeaseAcquirer(client, sessionTimeout, description);
    }

    /** Builds {@link Recipes} with custom settings. Not thread-safe. */
    public static final class Builder {
        private final RaftClient<RecipeMessage, RecipeMessage, RecipeMessage> client;
        private Duration sessionTimeout = Duration.ofSeconds(10);
        private @Nullable String description;
        private @Nullable Scheduler timers;
        private Supplier<Scheduler> blocking = Schedulers::boundedElastic;

        private Builder(RaftClient<RecipeMessage, RecipeMessage, RecipeMessage> client) {
            this.client = client;
        }

        /**
         * Sets how long the leases of a dead process last: 500 ms to 1 day, default 10 seconds. See
         * {@link Recipes#over(RaftClient, Duration)} for details.
         */
        public Builder sessionTimeout(Duration timeout) {
            sessionTimeout = Duration.ofMillis(
                    Limits.millis("The session timeout", timeout, Limits.SHORTEST_SESSION, Limits.LONGEST_SESSION));
            return this;
        }

        /**
         * Sets the text by which operators recognise this client in lists of sessions, up to 256 characters. The
         * default is the process id and the host, as in {@code 4711@billing-7d9f}.
         */
        public Builder description(String text) {
            Limits.check("The length of a description", text.length(), 0, Limits.DESCRIPTION_LENGTH);
            Limits.checkText(text);
            description = text;
            return this;
        }

        /**
         * Sets the scheduler that provides the clock, renews the session, and cancels guarded work when the session is
         * lost. It must never be blocked. With a simulated cluster, pass its scheduler.
         */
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

        /** Creates the recipes. This does not contact the cluster yet. */
        public Recipes build() {
            return new Recipes(
                    timers == null
                            ? new RecipeClient(client, SharedSchedulers.timers(), SharedSchedulers.sessions(), blocking)
                            : new RecipeClient(client, timers, timers, blocking),
                    sessionTimeout,
                    description == null ? ProcessDescription.TEXT : description);
        }
    }

    /** Returns a builder for recipes with custom settings, which use this node or remote client. */
    public static Builder builder(RaftClient<RecipeMessage, RecipeMessage, RecipeMessage> client) {
        return new Builder(client);
    }

    /** Creates recipes that use this node or remote client, with a session timeout of 10 seconds. */
    public static Recipes over(RaftClient<RecipeMessage, RecipeMessage, RecipeMessage> client) {
        return builder(client).build();
    }

    /**
     * Creates recipes that use this node or remote client, with the given session timeout.
     *
     * @param sessionTimeout how long the leases of a dead process last, 500 ms to 1 day. If the cluster's leader
     *     changes, they may last up to three quarters of the timeout longer. A live process keeps its leases during an
     *     outage or a pause that is shorter than half of the timeout
     */
    public static Recipes over(
            RaftClient<RecipeMessage, RecipeMessage, RecipeMessage> client, Duration sessionTimeout) {
        return builder(client).sessionTimeout(sessionTimeout).build();
    }

    /**
     * Creates recipes like {@link #over(RaftClient, Duration)} that take their clock and timers from the given
     * scheduler, such as that of a simulated cluster.
     *
     * @param timers renews the session, and cancels guarded work when the session is lost. It must never be blocked
     */
    public static Recipes over(
            RaftClient<RecipeMessage, RecipeMessage, RecipeMessage> client, Duration sessionTimeout, Scheduler timers) {
        return builder(client).sessionTimeout(sessionTimeout).timers(timers).build();
    }

    /**
     * Returns the exclusive lock with this name. It is the write lock of the {@link #readWriteLock} with the same name.
     */
    public FencedLock lock(String name) {
        return readWriteLock(name).writeLock();
    }

    /**
     * Returns the locks with these 1 to 64 names, to be acquired together without a deadlock. Duplicate names are
     * ignored.
     */
    public FencedLocks locks(Collection<String> names) {
        NavigableMap<String, FencedLock> locks = new TreeMap<>();
        names.forEach(name -> locks.put(name, lock(name)));
        return new FencedLocks(locks, client.timers());
    }

    /** Returns the locks with these names, to be acquired together. See {@link #locks(Collection)}. */
    public FencedLocks locks(String... names) {
        return locks(List.of(names));
    }

    /** Returns the read-write lock with this name, which many readers or one writer can hold. */
    public FencedReadWriteLock readWriteLock(String name) {
        return new FencedReadWriteLock(leases, named("lock/", name));
    }

    /**
     * Returns the semaphore with this name. While it is in use, all clients must pass the same total number of permits,
     * unless it was {@link FencedSemaphore#resize resized}.
     */
    public FencedSemaphore semaphore(String name, int permits) {
        return new FencedSemaphore(client, leases, named("semaphore/", name), permits);
    }

    /** Returns the leader election with this name, which elects one of the application's processes. */
    public LeaderLatch leaderLatch(String name) {
        return new LeaderLatch(leases, named("latch/", name));
    }

    /** Returns the registry of the live instances of the named service, for service discovery. */
    public <T> ServiceInstances<T> service(String name, Codec<T> codec) {
        return new ServiceInstances<>(leases, named("service/", name), codec);
    }

    /** Returns the shared value with this name. Initially, no value is set. */
    public <T> AtomicValue<T> atomicValue(String name, Codec<T> codec) {
        return new AtomicValue<>(new ReplicatedMap<>(client, leases, named("value/", name), codec, KeyRange.ALL));
    }

    /** Returns the counter with this name, which starts at 0. */
    public AtomicCounter counter(String name) {
        return new AtomicCounter(client, named("counter/", name));
    }

    /** Returns the generator of unique ids with this name. Its ids start at 1. */
    public IdRanges ids(String name) {
        return new IdRanges(new AtomicCounter(client, named("ids/", name)));
    }

    /** Returns the map with this name. It is sorted by key, and supports versions, expiry and watches. */
    public <V> ReplicatedMap<V> map(String name, Codec<V> codec) {
        return new ReplicatedMap<>(client, leases, named("map/", name), codec, KeyRange.ALL);
    }

    /** A new, empty transaction over the keys of {@link #map maps}. */
    public MapTransaction transaction() {
        return new MapTransaction(client, leases);
    }

    /** Returns the queue with this name. It delivers each item at least once, after an optional delay. */
    public <T> DelayedQueue<T> queue(String name, Codec<T> codec) {
        return new DelayedQueue<>(client, leases, named("queue/", name), codec);
    }

    /**
     * Returns the rate limiter with this name. It is a token bucket that holds up to {@code permits} permits, and is
     * refilled evenly at a rate of {@code permits} per {@code period}.
     *
     * @param permits at least 1, and at most one per nanosecond of the period
     * @param period 1 ms to 3,650 days
     */
    public RateLimiter rateLimiter(String name, long permits, Duration period) {
        return new RateLimiter(client, named("rate/", name), permits, period);
    }

    /** Returns the operations for administrators, which list names, holders and sessions, and revoke leases. */
    public RecipeAdmin admin() {
        return new RecipeAdmin(client);
    }

    /**
     * Cancels all work that runs under a lease, then releases all leases and removes all ephemeral keys. Waiting and
     * future requests for a lease fail with {@link RaftException.Closed}. The node or client stays open: close it
     * afterwards.
     *
     * <p>It waits up to 3 s for blocking calls of the cancelled work. If a call of {@link #blocking} still runs then,
     * the Mono completes, but the leases of that call and all ephemeral keys stay until the call returns. If the node
     * or client is closed before that, they stay until the session expires.
     */
    public Mono<Void> close() {
        return leases.close();
    }

    private static String named(String kind, String name) {
        Limits.checkText(name);
        return kind + name;
    }

    /**
     * Runs a blocking call inside guarded work, that is, work that holds a lock, permits, leadership or an item of a
     * queue.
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
        return UserCodeBoundary.around(
                BlockingCalls.<T>call(
                        call,
                        "Recipes.blocking is not under a lease: return it as a part of the guarded work, or pass the lease to it"));
    }

    /**
     * Runs a blocking call like {@link #blocking(Callable)}, under the given lease as well as any enclosing ones. Use
     * it with a lease from {@link FencedLock#acquire}.
     */
    public static <T> Mono<T> blocking(Lease lease, Callable<? extends @Nullable T> call) {
        return Recipes.<T>blocking(call).contextWrite(lease.calls()::enclose);
    }
}
