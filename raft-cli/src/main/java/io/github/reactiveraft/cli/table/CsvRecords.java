package io.github.reactiveraft.cli.table;

import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.CsvRecord;
import de.siegmar.fastcsv.reader.CsvRecordHandler;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;
import de.siegmar.fastcsv.reader.FieldModifier;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The rows of CSV. */
final class CsvRecords implements Records {

    private static final int MAX_COLUMNS = 4_096;

    private final Iterator<CsvRecord> records;
    private final long firstLine;

    /** The positions of the cells in the last row that are in quotes. The parser tells nothing of an empty line. */
    private final BitSet quoted = new BitSet();

    private final @Nullable String nullText;

    private long line;

    /** @param nullText the cell without quotes that is NULL; null if there is none */
    CsvRecords(Reader text, long firstLine, char separator, boolean allowsSpaces, @Nullable String nullText) {
        this.firstLine = firstLine;
        this.line = firstLine - 1;
        this.nullText = nullText;
        CsvRecordHandler handler = CsvRecordHandler.builder()
                .maxFields(MAX_COLUMNS)
                .maxFieldSize(FileRow.MAX_CHARS)
                .maxRecordSize(FileRow.MAX_CHARS)
                .fieldModifier(new FieldModifier() {
                    @Override
                    public String modify(long start, int position, boolean isQuoted, String cell) {
                        quoted.set(position, isQuoted);
                        return cell;
                    }
                })
                .build();
        this.records = CsvReader.builder()
                .fieldSeparator(separator)
                .skipEmptyLines(false)
                .extraFieldStrategy(FieldMismatchStrategy.IGNORE)
                .missingFieldStrategy(FieldMismatchStrategy.IGNORE)
                .allowUnclosedQuote(false)
                .trimWhitespacesAroundQuotes(allowsSpaces)
                .maxBufferSize(2 * FileRow.MAX_CHARS)
                .build(handler, text)
                .iterator();
    }

    @Override
    public @Nullable List<@Nullable String> next() {
        try {
            quoted.clear();
            if (!records.hasNext()) {
                return null;
            }
            CsvRecord record = records.next();
            line = firstLine - 1 + record.getStartingLineNumber();
            List<@Nullable String> cells = new ArrayList<>(record.getFields());
            for (int position = 0; position < cells.size(); position++) {
                if (!quoted.get(position) && record.getField(position).equals(nullText)) {
                    cells.set(position, null);
                }
            }
            return cells;
        } catch (CsvParseException malformed) {
            if (malformed.getCause() instanceof IllegalArgumentException ofText) {
                throw ofText;
            } else if (malformed.getCause() instanceof UncheckedIOException ofText) {
                throw ofText;
            } else if (malformed.getCause() instanceof Error ofJvm) {
                throw ofJvm;
            }
            // The parser counts its lines from the header, so its own message would mislead.
            throw new IllegalArgumentException(
                    "The row after that of line " + line
                            + " has a quote that is not closed or is followed by more text, or over "
                            + FileRow.MAX_CHARS
                            + " characters: put its cell in quotes, and write each quote in it twice",
                    malformed);
        }
    }

    @Override
    public long line() {
        return line;
    }
}
