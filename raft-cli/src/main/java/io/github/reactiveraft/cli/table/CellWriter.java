package io.github.reactiveraft.cli.table;

import java.io.Flushable;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Spells and writes the cells of an export for one kind of reader. */
interface CellWriter extends Flushable {

    /** Called once, before all else. Returns the columns that are written unless the operator names others. */
    List<Column> begin(TableShape table) throws IOException;

    String header(TableShape table, Column column);

    /** The cell for a field's JSON, which is null if the field is missing. Null for NULL. */
    @Nullable
    String cell(Column column, byte @Nullable [] json);

    void write(List<@Nullable String> cells) throws IOException;

    /** What the operator should know about the cells that were written. */
    default Optional<String> warning() {
        return Optional.empty();
    }
}
