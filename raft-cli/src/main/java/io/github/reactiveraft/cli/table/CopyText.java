package io.github.reactiveraft.cli.table;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The rows in the text format of PostgreSQL's {@code COPY}, which has backslashes in place of quotes. */
final class CopyText implements Records {

    static final String NULL = "\\N";

    private static final String END = "\\.";
    private static final String LETTERS = "bfnrtv";
    private static final String CONTROLS = "\b\f\n\r\t\013";

    /** A byte in octal or hexadecimal digits. */
    private static final Pattern BYTE = Pattern.compile("\\\\(?:([0-7]{1,3})|x(\\p{XDigit}{1,2}))");

    private final TextInput input;
    private final Lines lines;
    private final long firstLine;
    private final char separator;
    private final String nullText;
    private long line;

    CopyText(TextInput input, long firstLine, char separator, String nullText) {
        this.input = input;
        this.lines = new Lines(input.wholeLines());
        this.firstLine = firstLine;
        this.separator = separator;
        this.nullText = nullText;
    }

    static String escaped(String text, char separator) {
        StringBuilder cell = new StringBuilder(text.length());
        for (int i = 0; i < text.length(); i++) {
            char next = text.charAt(i);
            int control = CONTROLS.indexOf(next);
            if (control >= 0 || next == '\\' || next == separator) {
                cell.append('\\');
            }
            cell.append(control >= 0 ? LETTERS.charAt(control) : next);
        }
        return cell.toString();
    }

    @Override
    public @Nullable List<@Nullable String> next() throws IOException {
        String first = lines.next();
        line = firstLine - 1 + lines.count();
        if (first == null || first.equals(END)) {
            requireNothingFollows();
            return null;
        }
        StringBuilder row = new StringBuilder(first);
        List<@Nullable String> cells = new ArrayList<>();
        int start = 0;
        for (int i = 0; i < row.length() && row.length() <= FileRow.MAX_CHARS; i++) {
            if (row.charAt(i) == separator) {
                cells.add(cell(row.substring(start, i)));
                start = i + 1;
            } else if (row.charAt(i) == '\\' && ++i == row.length()) {
                row.append('\n').append(continuation());
            }
        }
        if (row.length() > FileRow.MAX_CHARS) {
            throw new IllegalArgumentException("Line " + line + " has more than " + FileRow.MAX_CHARS + " characters");
        }
        cells.add(cell(row.substring(start)));
        return cells;
    }

    private void requireNothingFollows() throws IOException {
        for (String rest = lines.next(); rest != null; rest = lines.next()) {
            if (!rest.isBlank()) {
                throw new IllegalArgumentException("Line " + line + " ends the rows with " + END
                        + ", but more follows: give only those of one table");
            }
        }
    }

    /** A backslash at the end of a line keeps the line break in the cell. */
    private String continuation() throws IOException {
        String next = lines.next();
        if (next == null) {
            throw new IllegalArgumentException("The file ends after a backslash in the row of line " + line);
        }
        return next;
    }

    private @Nullable String cell(String raw) {
        if (raw.equals(nullText)) {
            return null;
        }
        StringBuilder text = new StringBuilder(raw.length());
        int i = 0;
        while (i < raw.length()) {
            if (raw.charAt(i) != '\\') {
                text.append(raw.charAt(i++));
                continue;
            }
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            Matcher digits = BYTE.matcher(raw);
            while (digits.region(i, raw.length()).lookingAt()) {
                String octal = digits.group(1);
                bytes.write(octal == null ? Integer.parseInt(digits.group(2), 16) : Integer.parseInt(octal, 8));
                i = digits.end();
            }
            if (bytes.size() > 0) {
                text.append(input.decode(bytes.toByteArray()));
            } else {
                int letter = LETTERS.indexOf(raw.charAt(i + 1));
                text.append(letter >= 0 ? CONTROLS.charAt(letter) : raw.charAt(i + 1));
                i += 2;
            }
        }
        return text.toString();
    }

    @Override
    public long line() {
        return line;
    }
}
