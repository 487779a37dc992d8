package io.github.reactiveraft.recipes;

/** The name and size of a recipe that is in use, see {@link RecipeAdmin#names}. */
public interface NameInfo {
    /** The name with its kind. */
    RecipeName name();

    /** The number of keys of a map, of items of a queue, or of holders of a lock, semaphore, latch or service. */
    long entryCount();

    /** The number of bytes that the entries of this recipe count towards the {@link RecipeQuota quota}. */
    long byteCount();
}
