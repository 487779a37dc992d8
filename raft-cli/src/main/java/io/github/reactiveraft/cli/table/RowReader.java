package io.github.reactiveraft.cli.table;

import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads the rows of a file in one format. */
interface RowReader {

    /**
     * The next row, which may be a bad one; null at the end.
     *
     * @throws IllegalArgumentException if the rest of the file cannot be read
     */
    @Nullable
    FileRow next() throws IOException;

    /** The line before the first row; 0 if there is none. */
    default long headerLine() {
        return 0;
    }

    /** What the file calls a field that the service names by its path, such as {@code value.price}. */
    default String nameOf(String path) {
        return path;
    }

    /** What the operator should know about how the rows were read. */
    default Optional<String> warning() {
        return Optional.empty();
    }
}
