package io.github.reactiveraft.recipes;

/** A name that is in use, see {@link RecipeAdmin#names}. */
public interface NameInfo {
    /** The name with its kind. */
    RecipeName name();

    /** The keys of a map, the items of a queue, or the holders of a lock, semaphore, latch or service. */
    long entryCount();

    /** What its entries count towards the quota. */
    long byteCount();
}
