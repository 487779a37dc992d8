package io.github.reactiveraft.cli.table;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Splits a text into its rows, and each of these into its cells. */
interface Records {

    /**
     * The cells of the next row, in which null stands for a database's NULL; null at the end.
     *
     * @throws IllegalArgumentException if the rest of the text cannot be read
     */
    @Nullable
    List<@Nullable String> next() throws IOException;

    /** The line of the file in which the last row begins. */
    long line();

    /** With an empty text for each NULL. */
    static List<String> texts(List<@Nullable String> cells) {
        List<String> texts = new ArrayList<>(cells.size());
        for (String cell : cells) {
            texts.add(cell == null ? "" : cell);
        }
        return texts;
    }
}
