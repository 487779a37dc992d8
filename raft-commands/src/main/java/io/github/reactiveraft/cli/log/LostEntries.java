package io.github.reactiveraft.cli.log;

import io.github.reactiveraft.core.storage.LostEnd;
import io.github.reactiveraft.core.storage.StorageFinding;
import org.jspecify.annotations.Nullable;

/**
 * The entries that a forced recovery cannot take from a damaged log.
 *
 * @param lastIndex null if the damage hides where the log has ended
 */
record LostEntries(long firstIndex, @Nullable Long lastIndex, String cause) {

    static LostEntries of(LostEnd lost) {
        long first = lost.lastEntry().index() + 1;
        long last = lost.lastKnown().index();
        StorageFinding cause = lost.cause();
        return new LostEntries(
                first,
                last == Long.MAX_VALUE || last < first ? null : last,
                (cause.file().isEmpty() ? "the directory " : cause.file() + ": ") + cause.what());
    }

    /** For people. */
    String text() {
        return (lastIndex == null
                        ? "It lacks any entries that it had from " + firstIndex + " on"
                        : "It lacks the entries " + firstIndex + " to " + lastIndex)
                + " (" + cause + ").";
    }
}
