package io.github.reactiveraft.core.host.internal.catalog;

import java.util.Collections;
import java.util.SortedSet;

/**
 * The numbers that a catalog has given to groups. They count up from a part of its cluster id, so neither another
 * cluster nor a catalog that was restored to an earlier state gives out the same ones.
 *
 * @param inherited those of the groups that existed when the catalog got its present id
 */
public record GroupNumbers(long base, long count, SortedSet<Long> inherited) {
    static final GroupNumbers NONE = new GroupNumbers(0, 0, Collections.emptySortedSet());

    GroupNumbers next() {
        return new GroupNumbers(base, count + 1, inherited);
    }

    long last() {
        return base + count;
    }

    boolean contains(long number) {
        return Long.compareUnsigned(number - base - 1, count) < 0 || inherited.contains(number);
    }
}
