package io.github.reactiveraft.reach;

import java.nio.file.Path;
import java.util.List;

/**
 * A line of measured code.
 *
 * @param file its file, relative to the project
 * @param number its number, from 1
 * @param place what identifies it when lines move
 * @param statement the first line of its statement
 */
record SourceLine(Path file, int number, Place place, String statement) {

    /**
     * Identifies a line without its number.
     *
     * @param method the class and the method, as in {@code core.protocol.Quorum#isMet}
     * @param text the line without its indentation
     * @param occurrence which of the lines with this text in methods of this name it is, from 1
     */
    record Place(String method, String text, int occurrence) {}

    /** Relies on the formatter, which ends a line after each statement. */
    static String statementAt(List<String> lines, int number) {
        int first = number - 1;
        while (first > 0 && isContinued(lines.get(first - 1).strip())) {
            first--;
        }
        return lines.get(first).strip();
    }

    boolean isInInvariantCheck() {
        return statement.startsWith("Invariants.check(");
    }

    boolean isInToString() {
        return place.method().endsWith("#toString");
    }

    @Override
    public String toString() {
        return file + ":" + number;
    }

    private static boolean isContinued(String line) {
        return !line.matches("|//.*|.*[;{}]( //.*)?");
    }
}
