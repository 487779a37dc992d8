package io.github.reactiveraft.tables.internal.schema;

import io.github.reactiveraft.tables.Table;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import io.github.reactiveraft.tables.internal.protocol.DeliveryKey;
import java.util.List;

/** The tables that the framework keeps in every service. */
public final class OwnTables {

    /** The timers by name. A value is the JSON of a command, and its expiry is when that is due. */
    public static final Table<String, String> TIMERS = Table.of("raft-timers", String.class, String.class);

    /** For each durable consumer that somebody works for, the index of the command that took it. */
    public static final Table<String, Long> LEASES = Table.of("raft-leases", String.class, Long.class);

    /** Work that has failed, by its id. */
    public static final Table<String, BuiltIn.Failed> FAILED =
            Table.of("raft-failed", String.class, BuiltIn.Failed.class);

    /** The outcomes of commands by their idempotency keys, up to command version 2. */
    public static final Table<String, BuiltIn.KeptOutcome> OUTCOMES =
            Table.of("raft-outcomes", String.class, BuiltIn.KeptOutcome.class);

    /** The outcomes for the ids of events that may still be delivered again. Likewise up to command version 2. */
    public static final Table<DeliveryKey, BuiltIn.KeptOutcome> DELIVERED =
            Table.of("raft-delivered", DeliveryKey.class, BuiltIn.KeptOutcome.class);

    // The rows of the following are plain bytes, and no JSON.

    /** The outcomes for idempotency keys. In place of its expiry, a row has the time at which its retention began. */
    public static final Table<byte[], byte[]> KEYS = Table.of("raft-keys", byte[].class, byte[].class);

    /** The outcomes for the ids of events that may still be delivered again. */
    public static final Table<byte[], byte[]> PINNED_KEYS = Table.of("raft-pinned-keys", byte[].class, byte[].class);

    /** Which rows commands have written since a migration has failed for some. */
    public static final Table<byte[], byte[]> WRITTEN = Table.of("raft-written", byte[].class, byte[].class);

    public static final List<Table<?, ?>> ALL =
            List.of(TIMERS, LEASES, FAILED, OUTCOMES, DELIVERED, KEYS, PINNED_KEYS, WRITTEN);

    private OwnTables() {}
}
