package io.github.reactiveraft.core.internal.files;

import java.util.List;
import java.util.Optional;

/** A storage that can make sure that its files have nothing from before some moment. All calls block. */
public interface ErasableLog {

    /** Begins an erasure, which has changed nothing yet. Empty for a wrapper around a storage that cannot erase. */
    Optional<Steps> erasure();

    /** The storage's part of one erasure. The node takes two snapshots between the two methods. */
    interface Steps {

        /**
         * Does a little of the work of continuing the log in a file without old bytes. Call it until that is done.
         *
         * @return the first index in that file; empty if more is to do
         */
        Optional<Long> tryMoveOn();

        /**
         * Deletes what snapshots do not delete by themselves, and looks for older files. It may be repeated.
         *
         * @param snapshotIndex the first snapshot that may stay
         */
        Leftovers sweep(long snapshotIndex);
    }

    /**
     * The older files, each as a sentence that says what to do. If there are none, their deletion is durable.
     *
     * @param passing the files that usually go within moments
     * @param lasting the files that only an operator may delete
     */
    record Leftovers(List<String> passing, List<String> lasting) {}
}
