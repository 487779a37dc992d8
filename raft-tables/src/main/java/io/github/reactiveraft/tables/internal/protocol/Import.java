package io.github.reactiveraft.tables.internal.protocol;

import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.Default;
import io.github.reactiveraft.tables.StoredAs;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The built-in command that writes rows to a table, each as a transaction of its own. It runs no handler, and emits no
 * event. It is on the wire, so fields can only be added.
 *
 * @param overwrite whether a row replaces another one with its key
 * @param isForThisShard whether the operator has chosen the shard, which a table without a shard key needs
 * @param dryRun present if nothing is to be written, with what the earlier batches would have added
 */
@StoredAs("raft-admin-import")
public record Import(
        String table,
        List<Row> rows,
        @Default("false") boolean overwrite,
        @Default("false") boolean isForThisShard,
        Optional<Growth> dryRun)
        implements Command<Import.Answer> {

    /** The most rows in one import command. The limit is low, because other commands wait while one runs. */
    public static final int MAX_ROWS = 1_000;

    public Import {
        if (rows.size() > MAX_ROWS) {
            throw new IllegalArgumentException("An import takes at most " + MAX_ROWS + " rows at once");
        }
    }

    /**
     * The key and the value are JSON.
     *
     * @param expiresAt in milliseconds, or the largest long for never; empty to keep that of a row with this key
     */
    public record Row(String key, String value, Optional<Long> expiresAt) {}

    /** What rows add to the quota and to the heap. */
    public record Growth(long bytes, long heapBytes) {
        public static final Growth NONE = new Growth(0, 0);
    }

    /**
     * The answer to an import.
     *
     * @param rows for the first rows, in their order; the others have to be sent again
     * @param growth in a dry run, that of all batches so far
     * @param schema for a batch without rows, the elements that stored rows may have
     */
    public record Answer(List<Result> rows, Growth growth, Optional<Map<String, String>> schema) {}

    /** What has become of a row. Only the first two mean that it is written. */
    public enum Verdict {
        INSERTED,
        REPLACED,
        UNCHANGED,
        /** The table has another row with this key. The cause lists what differs. */
        EXISTS,
        EXPIRED,
        OTHER_SHARD,
        BAD,
        /** The service takes no further rows, so the batch ends here. */
        STOPPED
    }

    /**
     * The result for a row.
     *
     * @param field such as {@code value.address.city}; empty if the cause is the row as a whole
     * @param shard the one that a row of another shard belongs to
     * @param uniques in a dry run, a hash of the row's fields in each unique index, by the name of that
     */
    public record Result(
            Verdict verdict,
            @Default("") String field,
            @Default("") String cause,
            @Default("0") int shard,
            Optional<Map<String, Long>> uniques) {

        public static Result of(Verdict verdict) {
            return of(verdict, "", "");
        }

        public static Result of(Verdict verdict, String field, String cause) {
            return new Result(verdict, field, BuiltIn.Failed.shortened(cause), 0, Optional.empty());
        }
    }
}
