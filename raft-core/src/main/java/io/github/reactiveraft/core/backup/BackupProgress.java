package io.github.reactiveraft.core.backup;

/**
 * A listener for the progress of saving, verifying or restoring a backup. It is called on the thread that does the
 * work. If it throws, the operation fails.
 */
@FunctionalInterface
public interface BackupProgress {

    /** A listener that ignores the progress. */
    BackupProgress NONE = (doneBytes, totalBytes) -> {};

    /**
     * Reports how many bytes have been processed so far. While a backup is saved, the total is an estimate. In the last
     * call, both numbers are the length of the file.
     */
    void advanced(long doneBytes, long totalBytes);
}
