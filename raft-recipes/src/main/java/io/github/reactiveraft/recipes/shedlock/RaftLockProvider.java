package io.github.reactiveraft.recipes.shedlock;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.recipes.Recipes;
import io.github.reactiveraft.recipes.ReplicatedMap;
import io.github.reactiveraft.recipes.internal.BlockingWait;
import io.github.reactiveraft.recipes.internal.LogSanitizer;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import net.javacrumbs.shedlock.core.AbstractSimpleLock;
import net.javacrumbs.shedlock.core.ExtensibleLockProvider;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.support.LockException;
import net.javacrumbs.shedlock.support.Utils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/**
 * A ShedLock provider that stores each lock as a key of a {@link ReplicatedMap}. Locks expire according to the
 * cluster's clock (the log time), so the clients' wall clocks do not matter. A lock does not end with its process or
 * session, but after {@code lockAtMostFor}.
 *
 * <p>Calls block, even in an interrupted thread, and throw {@link IllegalStateException} on an event loop. A failure of
 * the cluster is a {@link LockException}; the lock may then stay taken for {@code lockAtMostFor}.
 */
public final class RaftLockProvider implements ExtensibleLockProvider {

    private static final Logger LOG = LoggerFactory.getLogger(RaftLockProvider.class);
    private static final Duration SHORTEST_LIFE = Duration.ofMillis(1);

    private final ReplicatedMap<String> locks;
    private final LongSupplier nanos;
    private final String host = Utils.getHostname();

    /** Creates a provider that stores the locks in the map {@code shedlock}. */
    public RaftLockProvider(Recipes recipes) {
        this(recipes, "shedlock");
    }

    /**
     * Creates a provider that stores the locks in the named map. Its values are the host names of the holders, in
     * UTF-8.
     */
    public RaftLockProvider(Recipes recipes, String mapName) {
        this(recipes, mapName, System::nanoTime);
    }

    RaftLockProvider(Recipes recipes, String mapName, LongSupplier nanos) {
        this.locks = recipes.map(mapName, Codec.utf8());
        this.nanos = nanos;
    }

    @Override
    public Optional<SimpleLock> lock(LockConfiguration wanted) {
        return await("take", wanted, locks.putIfAbsent(wanted.getName(), host, timeToLive(wanted.getLockAtMostFor())))
                .map(version -> new HeldLock(wanted, version));
    }

    private static Duration timeToLive(Duration wanted) {
        return wanted.compareTo(SHORTEST_LIFE) < 0 ? SHORTEST_LIFE : wanted;
    }

    private static <T> Optional<T> await(String action, LockConfiguration lock, Mono<T> call) {
        try {
            return BlockingWait.await(call);
        } catch (RaftException failure) {
            throw new LockException(
                    "Cannot " + action + " the lock '" + LogSanitizer.printable(lock.getName()) + "'. "
                            + failure.getMessage(),
                    failure);
        }
    }

    /** Each write names the version, so it cannot touch the lock of a later holder. */
    private final class HeldLock extends AbstractSimpleLock {

        private final long version;

        /** After the grant, so what remains of {@code lockAtLeastFor} errs on the long side. */
        private final long heldSince = nanos.getAsLong();

        HeldLock(LockConfiguration configuration, long version) {
            super(configuration);
            this.version = version;
        }

        @Override
        protected void doUnlock() {
            String name = lockConfiguration.getName();
            Duration remaining = lockConfiguration.getLockAtLeastFor().minusNanos(nanos.getAsLong() - heldSince);
            Mono<Boolean> release = remaining.compareTo(Duration.ZERO) > 0
                    ? locks.replace(name, version, host, timeToLive(remaining)).hasElement()
                    : locks.remove(name, version);
            if (!await("release", lockConfiguration, release).orElseThrow()) {
                LOG.warn(
                        "lock={} ended before its task did: raise lockAtMostFor, which is {}",
                        LogSanitizer.printable(name),
                        lockConfiguration.getLockAtMostFor());
            }
        }

        @Override
        protected Optional<SimpleLock> doExtend(LockConfiguration wanted) {
            return await(
                            "extend",
                            wanted,
                            locks.replace(wanted.getName(), version, host, timeToLive(wanted.getLockAtMostFor())))
                    .map(next -> new HeldLock(wanted, next));
        }
    }
}
