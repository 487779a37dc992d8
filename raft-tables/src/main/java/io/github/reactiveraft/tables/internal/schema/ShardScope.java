package io.github.reactiveraft.tables.internal.schema;

import io.github.reactiveraft.tables.internal.json.KeyParts;
import io.github.reactiveraft.tables.internal.json.RowShardKey;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * The rows that one handler may use. Without this, it would take a row of another shard for absent, or write one where
 * no query looks for it.
 *
 * @param shard negative if nothing is checked
 * @param isKeyed whether the handler answers for one shard key, and not for its shard as a whole
 */
public record ShardScope(Sharding sharding, int shard, boolean isKeyed) {

    public static final ShardScope ANY = new ShardScope(new Sharding(), Definition.ALL_SHARDS, false);

    /** Its message has no data, so the caller may see it. */
    public static final class OtherShardException extends IllegalArgumentException {

        private static final long serialVersionUID = 1L;

        OtherShardException(String message) {
            super(message);
        }
    }

    private @Nullable RowShardKey keyOf(TableDefinition table) {
        return shard < 0 ? null : sharding.tables().keyOf(table.name());
    }

    /** Whether this is one of several shards, and any of them may have any row of the table. */
    public boolean lacksKeyOf(TableDefinition table) {
        return shard >= 0 && keyOf(table) == null;
    }

    /** The shard that a row belongs to; this one if any may have it. */
    public int ownerOf(TableDefinition table, Object key) {
        RowShardKey shardKey = keyOf(table);
        return shardKey == null ? shard : shardKey.shardOf(key, sharding.count());
    }

    /** The shard that has all rows whose keys begin with these parts; empty if any may have some. */
    public Optional<Integer> ownerOfRange(TableDefinition table, List<Object> prefix) {
        return Optional.ofNullable(keyOf(table))
                .flatMap(key -> key.shardOf(null, prefix, sharding.count()).stream()
                        .boxed()
                        .findFirst());
    }

    public void requireRow(TableDefinition table, Object key) {
        int owner = ownerOf(table, key);
        if (owner != shard) {
            requireOwn("a row of the table " + table.name(), owner);
        }
    }

    /** The index is null for a range of the table's own keys. */
    public void requireRange(TableDefinition table, @Nullable KeyParts index, List<Object> prefix) {
        RowShardKey shardKey = keyOf(table);
        if (shardKey == null) {
            return;
        }
        OptionalInt owner = shardKey.shardOf(index, prefix, sharding.count());
        if (owner.isEmpty() && isKeyed) {
            throw new OtherShardException(
                    "it reads a range of the table " + table.name()
                            + " that has rows in every shard. Give the range a prefix with the shard key, or use a query with merge()");
        }
        requireOwn("a range of the table " + table.name(), owner.orElse(shard));
    }

    public void requireTimer(Object command) {
        if (shard >= 0) {
            requireOwn("a timer's command", sharding.shardOf(command).orElse(shard));
        }
    }

    private void requireOwn(String what, int owner) {
        if (owner != shard) {
            throw new OtherShardException("it runs in shard " + shard + ", but " + what + " belongs to shard " + owner
                    + ". To change another shard, emit an event, and let a durable consumer submit a command");
        }
    }
}
