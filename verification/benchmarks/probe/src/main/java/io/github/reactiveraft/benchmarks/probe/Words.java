package io.github.reactiveraft.benchmarks.probe;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A line that processes send each other: a word, then any number of {@code name=value} pairs without spaces.
 *
 * @param first the first word
 * @param values the values by name, in their order
 */
public record Words(String first, Map<String, String> values) {

    /** Copies the values. */
    public Words {
        values = Collections.unmodifiableMap(new LinkedHashMap<>(values));
    }

    /** A line of one word. */
    public static Words of(String first) {
        return new Words(first, Map.of());
    }

    /**
     * Parses a line.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    public static Words parse(String line) {
        List<String> words = List.of(line.strip().split(" +"));
        return new Words(words.get(0), pairs(words.subList(1, words.size())));
    }

    /** Parses the arguments of a process, which are pairs only. */
    public static Words arguments(String... arguments) {
        return new Words("", pairs(List.of(arguments)));
    }

    private static Map<String, String> pairs(List<String> words) {
        Map<String, String> pairs = new LinkedHashMap<>();
        for (String word : words) {
            int split = word.indexOf('=');
            if (split < 1) {
                throw new IllegalArgumentException("Not name=value: " + word);
            }
            pairs.put(word.substring(0, split), word.substring(split + 1));
        }
        return pairs;
    }

    /** Returns a copy with one more pair. */
    public Words with(String name, Object value) {
        Map<String, String> more = new LinkedHashMap<>(values);
        more.put(name, value.toString());
        return new Words(first, more);
    }

    /**
     * The value with this name.
     *
     * @throws IllegalArgumentException if there is none
     */
    public String text(String name) {
        @Nullable String value = values.get(name);
        if (value == null) {
            throw new IllegalArgumentException("No " + name + "= in: " + line());
        }
        return value;
    }

    /** The value with this name, as a number. */
    public long number(String name) {
        return Long.parseLong(text(name));
    }

    /** The value with this name, as a small number. */
    public int count(String name) {
        return Integer.parseInt(text(name));
    }

    /** The value with this name, split at its commas. */
    public List<String> list(String name) {
        return List.of(text(name).split(","));
    }

    /** The line as text. */
    public String line() {
        StringBuilder line = new StringBuilder(first);
        values.forEach((name, value) ->
                line.append(line.isEmpty() ? "" : " ").append(name).append('=').append(value));
        return line.toString();
    }
}
