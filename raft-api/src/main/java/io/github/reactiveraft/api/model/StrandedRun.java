package io.github.reactiveraft.api.model;

/**
 * Consecutive entries that are still readable, but follow a damaged part of a log file, which separates them from the
 * rest of the log.
 *
 * @param before the lost entry right before them
 * @param last the last of these entries
 */
public record StrandedRun(EntryId before, EntryId last) {

    /** Checks that there is at least one entry. */
    public StrandedRun {
        if (last.index() <= before.index() || last.term() < before.term()) {
            throw new IllegalArgumentException("No entries after " + before + " up to " + last);
        }
    }
}
