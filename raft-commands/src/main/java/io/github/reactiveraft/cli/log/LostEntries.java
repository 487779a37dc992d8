package io.github.reactiveraft.cli.log;

import io.github.reactiveraft.core.storage.LostEnd;
import io.github.reactiveraft.core.storage.StorageFinding;
import org.jspecify.annotations.Nullable;

/**
 * The entries that a forced recovery cannot take from a damaged log.
 *
 * @param lastIndex null if the damage hides where the log has ended
 * @param mayHaveReplacedEarlier whether the lost part reaches into a later term, whose leader may have overwritten
 *     entries before it
 */
record LostEntries(long firstIndex, @Nullable Long lastIndex, boolean mayHaveReplacedEarlier, String cause) {

    /** A log cannot tell whether its lost end had a change of the members. */
    static final String OTHER_VOTERS = "The lost end may have added voters. If any other member has a leader, do not"
            + " recover, because that makes a second cluster: re-add this member empty.";

    static LostEntries of(LostEnd lost) {
        long first = lost.lastEntry().index() + 1;
        long last = lost.lastKnown().index();
        StorageFinding cause = lost.cause();
        return new LostEntries(
                first,
                last == Long.MAX_VALUE || last < first ? null : last,
                lost.lastKnown().term() > lost.lastEntry().term(),
                (cause.file().isEmpty() ? "the directory " : cause.file() + ": ") + cause.what());
    }

    /** For people. */
    String text() {
        return (lastIndex == null
                        ? "It lacks any entries that it had from " + firstIndex + " on"
                        : "It lacks the entries " + firstIndex + " to " + lastIndex)
                + " (" + cause + ")."
                + (mayHaveReplacedEarlier
                        ? " A later leader may also have overwritten the last entries before those. Then the acknowledged"
                                + " commands in their places are lost too, and the overwritten ones will be executed."
                        : "");
    }
}
