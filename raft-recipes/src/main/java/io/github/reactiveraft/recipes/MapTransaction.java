package io.github.reactiveraft.recipes;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.recipes.TransactionRules.Commit;
import io.github.reactiveraft.recipes.TransactionRules.Condition;
import io.github.reactiveraft.recipes.TransactionRules.Write;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import reactor.core.publisher.Mono;

/**
 * An atomic transaction of conditions and writes on the keys of one or more maps. Get it from
 * {@link Recipes#transaction}. If all conditions are met, the cluster applies all writes in one step, and otherwise
 * none. Conditions see the state before the writes, in whichever order they were added.
 *
 * <p>A transaction has at most 1,000 conditions and writes, with 4 MiB of names, keys and values, and may write each
 * key only once. Each method adds to this object, which is not thread-safe. The Mono that {@link #commit} returns can
 * be used on any thread.
 */
public final class MapTransaction {
    private static final SessionRules.Id WITHOUT_SESSION = new SessionRules.Id(0, 0);

    private final RecipeClient client;
    private final LeaseAcquirer sessions;
    private final List<Lease> leases = new ArrayList<>();

    // They are made at each subscription, so that bad arguments and failures of codecs come as errors.
    private final List<Supplier<Condition>> conditions = new ArrayList<>();
    private final List<Supplier<Write>> writes = new ArrayList<>();

    MapTransaction(RecipeClient client, LeaseAcquirer sessions) {
        this.client = client;
        this.sessions = sessions;
    }

    /** Requires that the key has this version. */
    public MapTransaction ifVersion(ReplicatedMap<?> map, String key, long version) {
        return require(() -> new TransactionRules.HasVersion(nameOf(map, key), key, ReplicatedMap.checked(version)));
    }

    /** Requires that the key has a value with the same encoding as this one. */
    public <V> MapTransaction ifValue(ReplicatedMap<V> map, String key, V value) {
        return require(() -> new TransactionRules.HasValue(nameOf(map, key), key, map.encode(value)));
    }

    /** Requires that the key has no value. */
    public MapTransaction ifAbsent(ReplicatedMap<?> map, String key) {
        return require(() -> new TransactionRules.HasVersion(nameOf(map, key), key, MapRules.ABSENT));
    }

    /** Requires that the key has a value. */
    public MapTransaction ifPresent(ReplicatedMap<?> map, String key) {
        return require(() -> new TransactionRules.HasVersion(nameOf(map, key), key, MapRules.ANY));
    }

    /**
     * Requires that the lease is neither released, revoked nor expired when the cluster applies the transaction. So a
     * write that was delayed cannot take effect after the next holder has begun.
     */
    public MapTransaction ifHeld(Lease lease) {
        leases.add(Objects.requireNonNull(lease, "The lease is null"));
        return this;
    }

    /** Adds a write of a key that does not expire. */
    public <V> MapTransaction put(ReplicatedMap<V> map, String key, V value) {
        return write(() -> new TransactionRules.Put(nameOf(map, key), key, map.encode(value), 0, false));
    }

    /** Adds a write of a key that expires after the time to live. */
    public <V> MapTransaction put(ReplicatedMap<V> map, String key, V value, Duration timeToLive) {
        return write(() -> new TransactionRules.Put(
                nameOf(map, key), key, map.encode(value), ReplicatedMap.millis(timeToLive), false));
    }

    /** Adds a write of a key that is removed when the session ends, see {@link ReplicatedMap#putEphemeral}. */
    public <V> MapTransaction putEphemeral(ReplicatedMap<V> map, String key, V value) {
        return write(() -> new TransactionRules.Put(nameOf(map, key), key, map.encode(value), 0, true));
    }

    /** Removes the key if it has a value. */
    public MapTransaction remove(ReplicatedMap<?> map, String key) {
        return write(() -> new TransactionRules.Remove(nameOf(map, key), key));
    }

    /**
     * Commits the conditions and writes that were added before this call. Each subscription runs the transaction again.
     *
     * <p>It fails with {@link LeaseLostException} if a lease given to {@link #ifHeld} is not held, and with
     * {@link RaftException.Rejected} if it would exceed the quota. Nothing is written in either case.
     *
     * @return the new version of all written keys; or empty, with nothing written, if a condition on a key is not met
     */
    public Mono<Long> commit() {
        List<Lease> held = List.copyOf(leases);
        List<Supplier<Condition>> required = List.copyOf(conditions);
        List<Supplier<Write>> written = List.copyOf(writes);
        return UserCodeBoundary.around(Mono.defer(() -> send(
                held,
                new Commit(
                        WITHOUT_SESSION,
                        held.stream().map(this::stillHeld).toList(),
                        required.stream().map(Supplier::get).toList(),
                        written.stream().map(Supplier::get).toList()))));
    }

    private Mono<Long> send(List<Lease> held, Commit commit) {
        Mono<Long> answer = commit.writes().stream().anyMatch(Write::isEphemeral)
                ? sessions.inSession(session -> session.commit(commit.leases(), commit.conditions(), commit.writes()))
                : client.submit(() -> commit).map(MessageTypes.Numeric::value);
        return answer.handle((number, sink) -> {
            if (number > 0) {
                sink.next(number);
            } else if (number <= Commit.FIRST_LEASE_LOST) {
                Lease lost = held.get((int) (Commit.FIRST_LEASE_LOST - number));
                // Its holder may not know yet. A leader would otherwise take the error for one of its work, and give
                // up.
                lost.revoke();
                sink.error(new LeaseLostException(lost, null));
            }
        });
    }

    /** The cluster may not know yet of a release, or that the client has given its session up. */
    private TransactionRules.Held stillHeld(Lease lease) {
        if (!lease.isHeld()) {
            throw new LeaseLostException(lease, null);
        }
        if (!sessions.isOwn(lease)) {
            throw foreign("lease");
        }
        return new TransactionRules.Held(
                lease.resource().name(), lease.session().id(), lease.claim(), lease.token());
    }

    private String nameOf(ReplicatedMap<?> map, String key) {
        if (!map.isOf(client)) {
            throw foreign("map");
        }
        return map.nameFor(key);
    }

    private static IllegalArgumentException foreign(String what) {
        return new IllegalArgumentException(
                "The " + what + " belongs to another Recipes, which may use another cluster:"
                        + " take it and the transaction from the same one");
    }

    private MapTransaction require(Supplier<Condition> condition) {
        conditions.add(condition);
        return this;
    }

    private MapTransaction write(Supplier<Write> write) {
        writes.add(write);
        return this;
    }
}
