package io.github.reactiveraft.tables.internal.records;

import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.StoredAs;
import java.util.Map;

/** The commands that only the leader submits. They are in logs, so their names and fields never change. */
sealed interface OwnCommand extends Command<Void> {

    /**
     * The first command of a cluster. It records the initial schema and state for later releases that replay the log.
     *
     * @param snapshot the first schema and state, as {@link StateCodec} writes them
     */
    @StoredAs("raft-Start")
    record Start(String snapshot) implements OwnCommand {}

    /** Adds to the schema in force, once all members have these elements. */
    @StoredAs("raft-Upgrade")
    record Upgrade(Map<String, String> schema) implements OwnCommand {}
}
