package io.github.reactiveraft.recipes.spring;

import io.github.reactiveraft.recipes.Recipes;
import io.github.reactiveraft.recipes.internal.LogSanitizer;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.integration.support.locks.LockRegistry;

/**
 * A {@link LockRegistry} for Spring Integration whose locks are held in the cluster. The lock for a key is
 * {@link Recipes#lock} of that name. The registry remembers only locks that are held, so there is nothing to expire.
 * Thread-safe.
 */
public final class RaftLockRegistry implements LockRegistry<RaftLock> {

    private final Recipes recipes;
    private final Map<RaftLock.Holder, RaftLock.Hold> holds = new ConcurrentHashMap<>();

    /** Creates a registry whose locks belong to the session of the given recipes. */
    public RaftLockRegistry(Recipes recipes) {
        this.recipes = Objects.requireNonNull(recipes, "recipes");
    }

    /**
     * Returns the lock for a key, without acquiring it. All locks that this registry returns for one key are equal, so
     * a thread can lock through one of them and unlock through another.
     *
     * @throws IllegalArgumentException unless the key is a string of up to 1,024 characters
     */
    @Override
    public RaftLock obtain(Object lockKey) {
        if (!(lockKey instanceof String name)) {
            throw new IllegalArgumentException("The lock key " + LogSanitizer.printable(lockKey)
                    + " is not a String: convert it to one that is the same in all processes");
        }
        return new RaftLock(this, name, recipes.lock(name));
    }

    Map<RaftLock.Holder, RaftLock.Hold> holds() {
        return holds;
    }
}
