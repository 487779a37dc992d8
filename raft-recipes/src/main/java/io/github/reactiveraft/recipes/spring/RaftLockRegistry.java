package io.github.reactiveraft.recipes.spring;

import io.github.reactiveraft.recipes.Recipes;
import io.github.reactiveraft.recipes.internal.LogSanitizer;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.integration.support.locks.LockRegistry;

/**
 * Spring Integration's registry of locks. The lock for a key is {@link Recipes#lock} of that name. The registry
 * remembers only locks that are held, so there is nothing to expire. For any thread.
 */
public final class RaftLockRegistry implements LockRegistry<RaftLock> {

    private final Recipes recipes;
    private final Map<RaftLock.Holder, RaftLock.Hold> holds = new ConcurrentHashMap<>();

    /** Its locks belong to the session of these recipes. */
    public RaftLockRegistry(Recipes recipes) {
        this.recipes = Objects.requireNonNull(recipes, "recipes");
    }

    /**
     * A handle for the lock. All handles of this registry for one key are equal, and share their holds.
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
