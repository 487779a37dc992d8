package io.github.reactiveraft.cli.table;

import java.util.BitSet;
import java.util.regex.Pattern;

/**
 * Finds the signs that a file which would be read as a spreadsheet's is a database's: a cell that is exactly
 * {@code \N}, or both {@code ""} and bare empty cells. It refuses such a file if the table would then get other rows.
 * It gets the characters from the header on. Its methods throw {@link IllegalArgumentException}.
 */
final class DialectCheck {

    private static final Pattern NULL_CELL = Pattern.compile("(?<![^\\t\\n\\r,;|])\\\\N(?![^\\t\\n\\r,;|])");

    private final CsvLayout layout;
    private final char separator;

    // The positions of the cells that the table gets, and of those among them that can be empty texts. A field
    // whose default is the empty text is in neither of the latter, because an empty cell gives it that in each dialect.
    private final BitSet used = new BitSet();
    private final BitSet requiredTexts = new BitSet();
    private final BitSet optionalTexts = new BitSet();

    /** The first three characters of the cell, with its quotes. */
    private final StringBuilder cell = new StringBuilder();

    /** The same since the last tab or line break. COPY's text format has no quotes, so one there encloses nothing. */
    private final StringBuilder tabbed = new StringBuilder();

    private int position;
    private long line;
    private char last;
    private boolean isInQuotes;
    private boolean isInHeader;

    private boolean rowHasContent;
    private boolean rowHasQuotedEmpty;
    private boolean rowHasBareEmpty;
    private boolean rowLosesEmptyText;
    private boolean rowLosesNull;
    private boolean rowHasDefaultedText;
    private long rowLine;

    // The first line with such a cell; 0 if there is none.
    private long quotedEmptyLine;
    private long bareEmptyLine;
    private long nullLine;
    private long lostEmptyTextLine;

    /** Whether a required text has a bare empty cell, which is NULL to a database. */
    private boolean hasLostNull;

    /**
     * Whether a row is another one if NULL is {@code \N}. An optional text's empty cell is then an empty text, and a
     * backslash, or a quote between tabs, means something else in COPY's text format.
     */
    private boolean dependsOnNullCell;

    DialectCheck(CsvLayout layout, CsvColumns columns, TableShape table) {
        this.layout = layout;
        this.separator = layout.separator();
        this.line = layout.line();
        this.rowLine = line;
        this.isInHeader = layout.isInFile();
        columns.positions().forEach((column, at) -> {
            used.set(at);
            if (Cells.hasEmptyValue(column.type()) && !table.hasEmptyDefault(column)) {
                (column.isRequired() ? requiredTexts : optionalTexts).set(at);
            }
        });
    }

    /** For a file whose columns are not known: whether it seems to have a database's NULL. */
    static boolean hasNull(String start) {
        return NULL_CELL.matcher(start).find();
    }

    void accept(char[] text, int offset, int length) {
        for (int i = offset; i < offset + length; i++) {
            accept(text[i]);
        }
    }

    /** At the end of the file. */
    void finish() {
        accept('\n');
    }

    /** Whether a sign may still refuse the text so far. Each refusal needs one of these two conditions. */
    boolean mayDiffer() {
        return dependsOnNullCell || dependsOnQuotes();
    }

    /** Whether a row is another one if only a bare empty cell is NULL. */
    private boolean dependsOnQuotes() {
        return hasLostNull || lostEmptyTextLine > 0;
    }

    /** The first line in which {@code ""} gives an optional field its default; 0 if there is none. */
    long lostEmptyTextLine() {
        return lostEmptyTextLine;
    }

    private void accept(char next) {
        boolean isLineEnd = next == '\n' || next == '\r';
        if (separator == '\t' && (next == '\t' || isLineEnd)) {
            noteNull(tabbed);
            tabbed.setLength(0);
        } else if (tabbed.length() < 3) {
            tabbed.append(next);
        }
        if (next == '"' && (cell.isEmpty() || cell.charAt(0) == '"')) {
            isInQuotes = !isInQuotes;
        }
        dependsOnNullCell |= (next == '\\' && !isInQuotes && used.get(position)) || (next == '"' && separator == '\t');
        if (!isInQuotes && (next == separator || isLineEnd)) {
            endCell();
        } else if (cell.length() < 3) {
            cell.append(next);
        }
        line += next == '\r' || (next == '\n' && last != '\r') ? 1 : 0;
        last = next;
        if (!isInQuotes && isLineEnd) {
            endRow();
        }
        if (isLineEnd) {
            requireNoDoubt();
        }
    }

    private void endCell() {
        noteNull(cell);
        boolean isNamed = position < layout.header().size()
                && !layout.header().get(position).isBlank();
        boolean isQuotedEmpty = "\"\"".contentEquals(cell);
        rowHasContent |= !cell.isEmpty() && !isQuotedEmpty;
        rowHasQuotedEmpty |= isNamed && isQuotedEmpty;
        rowHasBareEmpty |= isNamed && cell.isEmpty();
        rowLosesEmptyText |= isQuotedEmpty && optionalTexts.get(position);
        rowHasDefaultedText |= (isQuotedEmpty || cell.isEmpty()) && optionalTexts.get(position);
        rowLosesNull |= cell.isEmpty() && requiredTexts.get(position);
        cell.setLength(0);
        position++;
    }

    /** Notes the cell {@code \N}. In an export, that is an ordinary text, except in the column of the expiry. */
    private void noteNull(StringBuilder text) {
        if (nullLine == 0
                && CopyText.NULL.contentEquals(text)
                && (!layout.isExported() || position == layout.header().indexOf(Column.EXPIRY.path()))) {
            nullLine = line;
        }
    }

    private void requireNoDoubt() {
        if (nullLine > 0 && dependsOnNullCell) {
            throw new IllegalArgumentException(
                    "Line " + nullLine + " has the cell \\N, which databases write for NULL: add "
                            + "--format text for the text format of PostgreSQL's COPY, --null '\\N' for CSV with such cells, "
                            + "or --spreadsheet if it is a text");
        }
        if (quotedEmptyLine > 0 && bareEmptyLine > 0 && dependsOnQuotes()) {
            throw new IllegalArgumentException(
                    "Line " + quotedEmptyLine + " has the cell \"\", and line " + bareEmptyLine
                            + " a bare empty cell: add --plain if the first is an empty text and the second NULL, as in "
                            + "PostgreSQL's CSV, or --spreadsheet if both mean the same");
        }
    }

    private void endRow() {
        if (rowHasContent && !isInHeader) {
            quotedEmptyLine = quotedEmptyLine == 0 && rowHasQuotedEmpty ? rowLine : quotedEmptyLine;
            bareEmptyLine = bareEmptyLine == 0 && rowHasBareEmpty ? rowLine : bareEmptyLine;
            lostEmptyTextLine = lostEmptyTextLine == 0 && rowLosesEmptyText ? rowLine : lostEmptyTextLine;
            hasLostNull |= rowLosesNull;
            dependsOnNullCell |= rowHasDefaultedText;
        }
        rowLosesEmptyText = false;
        rowLosesNull = false;
        rowHasDefaultedText = false;
        isInHeader = false;
        rowHasContent = false;
        rowHasQuotedEmpty = false;
        rowHasBareEmpty = false;
        position = 0;
        rowLine = line;
    }
}
