package io.github.reactiveraft.cli.table;

import io.github.reactiveraft.cli.service.JsonText;
import io.github.reactiveraft.tables.internal.protocol.Import;
import io.github.reactiveraft.tables.internal.store.SortedRows;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads what {@link JsonLinesWriter} writes. The service checks the key and the value. */
final class JsonLinesReader implements RowReader {

    private static final String EXPIRY = "expiresAt";
    private static final Set<String> FIELDS = Set.of("key", "value", EXPIRY);

    private final TextInput input;
    private final Cells cells;
    private final char[] buffer = new char[64 << 10];
    private int position;
    private int end;
    private long line;
    private boolean isAfterReturn;

    JsonLinesReader(TextInput input, Cells cells) {
        this.input = input;
        this.cells = cells;
    }

    @Override
    public @Nullable FileRow next() throws IOException {
        for (String text = nextLine(); text != null; text = nextLine()) {
            if (text.length() > FileRow.MAX_CHARS) {
                return FileRow.bad(line, "", "the line has more than " + FileRow.MAX_CHARS + " characters");
            }
            input.requireValid(text, line);
            // Files that were joined have byte order marks in the middle.
            String json = text.startsWith("\uFEFF") ? text.substring(1) : text;
            if (!json.isBlank()) {
                return row(json);
            }
        }
        return null;
    }

    /** It keeps only so much of a line as shows that it is too long. */
    private @Nullable String nextLine() throws IOException {
        StringBuilder text = new StringBuilder();
        line++;
        while (position < end || fill()) {
            char next = buffer[position++];
            boolean endsLastLine = isAfterReturn && next == '\n';
            isAfterReturn = next == '\r';
            if (next != '\r' && next != '\n' && text.length() <= FileRow.MAX_CHARS) {
                text.append(next);
            } else if (next == '\r' || (next == '\n' && !endsLastLine)) {
                return text.toString();
            }
        }
        return text.isEmpty() ? null : text.toString();
    }

    private boolean fill() throws IOException {
        position = 0;
        end = input.reader().read(buffer);
        return end > 0;
    }

    private FileRow row(String json) {
        Map<String, JsonText> fields;
        try {
            fields = new JsonText(json).fields();
        } catch (IllegalArgumentException malformed) {
            return FileRow.bad(line, "", "the line is not one JSON object. " + malformed.getMessage());
        }
        JsonText key = fields.get("key");
        JsonText value = fields.get("value");
        if (key == null || value == null || !FIELDS.containsAll(fields.keySet())) {
            return FileRow.bad(
                    line,
                    "",
                    "a line needs the fields key and value, and may have expiresAt, but this has " + fields.keySet());
        }
        try {
            Optional<Long> expiry = Optional.ofNullable(fields.get(EXPIRY))
                    .map(time -> time.text().equals("null") ? SortedRows.NEVER : cells.expiry(time.string()));
            return FileRow.of(line, new Import.Row(key.text(), value.text(), expiry));
        } catch (IllegalArgumentException invalid) {
            return FileRow.bad(line, EXPIRY, String.valueOf(invalid.getMessage()));
        }
    }
}
