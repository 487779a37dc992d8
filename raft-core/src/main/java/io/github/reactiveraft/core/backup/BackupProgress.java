package io.github.reactiveraft.core.backup;

/** Is told how far the work on a backup file is, on the thread that does it. If it throws, the work fails. */
@FunctionalInterface
public interface BackupProgress {

    /** For callers that do not want to know. */
    BackupProgress NONE = (doneBytes, totalBytes) -> {};

    /** While a backup is saved, the total is an estimate. In the last call, both numbers are the length of the file. */
    void advanced(long doneBytes, long totalBytes);
}
