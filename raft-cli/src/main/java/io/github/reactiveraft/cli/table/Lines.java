package io.github.reactiveraft.cli.table;

import java.io.IOException;
import java.io.Reader;
import org.jspecify.annotations.Nullable;

/** The lines of a text. Of a line that is longer than a row may be, it keeps only so much as shows that. */
final class Lines {

    private final Reader reader;
    private final char[] buffer = new char[64 << 10];
    private int position;
    private int end;
    private long count;
    private boolean isAfterReturn;

    Lines(Reader reader) {
        this.reader = reader;
    }

    /** Null at the end. */
    @Nullable
    String next() throws IOException {
        StringBuilder text = new StringBuilder();
        count++;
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

    /** The number of the last line, from 1. */
    long count() {
        return count;
    }

    private boolean fill() throws IOException {
        position = 0;
        end = reader.read(buffer);
        return end > 0;
    }
}
