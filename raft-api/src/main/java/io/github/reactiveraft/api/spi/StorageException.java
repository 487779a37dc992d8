package io.github.reactiveraft.api.spi;

import org.jspecify.annotations.Nullable;

/** A failure of a storage. The message names the file and what an operator can do. */
public final class StorageException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final Reason reason;

    /** The kind of failure, as a constant that code can test. */
    public enum Reason {
        /** Another process, or another node of this one, has the directory open. */
        IN_USE,
        /** The data belongs to another cluster, group or node, or was bootstrapped with other members. */
        IDENTITY,
        /** The data is damaged, not just incomplete after a power cut; nothing was changed. */
        CORRUPT,
        /** This release does not know the format version. */
        VERSION,
        /** Reading, writing or syncing failed. */
        IO,
        /** The disk is full, or no more files can be opened. Nothing was changed, so the operation may be repeated. */
        FULL,
        /**
         * The data is outdated: another copy of it was used since. The other members noticed, and it must not be used
         * again.
         */
        SUPERSEDED
    }

    public StorageException(Reason reason, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.reason = reason;
    }

    /** The kind of failure, as a constant that code can test. */
    public Reason reason() {
        return reason;
    }
}
