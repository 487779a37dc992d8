package io.github.reactiveraft.tables.internal.machine;

/** Why a handler cannot do its work on this member at present. That is never stored as the outcome of a key. */
record Obstacle(Kind kind, RuntimeException cause) {

    enum Kind {
        /** It uses a table whose migration is not over. */
        MIGRATION,
        /** The transactions of other groups have the memory that it needs. */
        MEMORY_IN_USE,
        /** It writes more than the memory budget of some member holds. */
        TOO_LARGE,
        /** It writes what members with the former release could not read. */
        NOT_IN_FORCE,
        /** A unique index refuses it that only a later release declares, and that a rollback may suspend. */
        LATER_INDEX,
        /** It cannot read, or would lose, what a later release has stored. */
        LATER_DATA
    }
}
