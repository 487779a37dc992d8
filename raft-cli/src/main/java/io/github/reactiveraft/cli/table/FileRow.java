package io.github.reactiveraft.cli.table;

import io.github.reactiveraft.tables.internal.protocol.Import;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A row of a file on its way into a table. One thread at a time uses it. */
final class FileRow {

    /** Of a line in JSON Lines, or of all cells of a row in CSV. With its escapes, the largest stored row fits. */
    static final int MAX_CHARS = 2 << 20;

    final long line;

    /** Null if the row could not be read. */
    final Import.@Nullable Row content;

    /** Null while it has not been written or refused. */
    Import.@Nullable Result result;

    /** Negative while it is not known. */
    int shard = -1;

    /** Whether it was sent, but the answer is lost. */
    boolean isUnknown;

    private FileRow(long line, Import.@Nullable Row content, Import.@Nullable Result result) {
        this.line = line;
        this.content = content;
        this.result = result;
    }

    static FileRow of(long line, Import.Row content) {
        return new FileRow(line, content, null);
    }

    /** @param field empty if the cause is the row as a whole */
    static FileRow bad(long line, String field, String cause) {
        return new FileRow(line, null, Import.Result.of(Import.Verdict.BAD, field, cause));
    }

    static int charCount(List<FileRow> rows) {
        return rows.stream().mapToInt(FileRow::charCount).sum();
    }

    int charCount() {
        return content == null ? 0 : content.key().length() + content.value().length();
    }
}
