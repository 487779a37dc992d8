package io.github.reactiveraft.cli.table;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds the bad rows of an import that have the same error as an earlier one, apart from its values and numbers. */
final class RepeatedErrors {

    /** Errors of further kinds count as new each time. */
    private static final int MAX_KINDS = 1_000;

    private static final int NAMED_LINES = 10;

    private static final Pattern VALUES = Pattern.compile("(?<!\\w)'.*?'(?!\\w)|-?\\d[\\d.,]*");

    private final Map<List<String>, Kind> kinds = new LinkedHashMap<>();

    private static final class Kind {
        final List<Long> firstLines = new ArrayList<>();
        long count;
    }

    /** Counts an error, and returns whether it is the first of its kind. */
    boolean add(long line, String field, String cause) {
        List<String> key = List.of(
                VALUES.matcher(field).replaceAll(""), VALUES.matcher(cause).replaceAll(""));
        if (kinds.size() == MAX_KINDS && !kinds.containsKey(key)) {
            return true;
        }
        Kind kind = kinds.computeIfAbsent(key, first -> new Kind());
        if (++kind.count <= NAMED_LINES) {
            kind.firstLines.add(line);
        }
        return kind.count == 1;
    }

    /** One for each error that was repeated. */
    List<String> sentences() {
        return kinds.values().stream()
                .filter(kind -> kind.count > 1)
                .map(kind -> kind.count + " rows have the error of line " + kind.firstLines.get(0) + ": lines "
                        + kind.firstLines.stream().map(String::valueOf).collect(Collectors.joining(", "))
                        + (kind.count > NAMED_LINES ? " and more" : "") + ". --json lists each")
                .toList();
    }
}
