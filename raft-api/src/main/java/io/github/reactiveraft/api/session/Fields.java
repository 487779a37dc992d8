package io.github.reactiveraft.api.session;

import io.github.reactiveraft.api.NodeId;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads and writes a line of fields that single spaces separate. A field may be empty; a set has commas. */
public final class Fields {
    private final String line;
    private int position;

    public Fields(String line) {
        this.line = line;
    }

    /** Writes collections as sets, and an empty {@code Optional} as an empty field. */
    public static String line(Object... fields) {
        return Stream.of(fields).map(Fields::field).collect(Collectors.joining(" "));
    }

    private static String field(Object value) {
        if (value instanceof Collection<?> set) {
            return set.stream().map(Object::toString).collect(Collectors.joining(","));
        }
        return value instanceof Optional<?> optional
                ? optional.map(Object::toString).orElse("")
                : value.toString();
    }

    /** Like all readers, this throws {@link IllegalArgumentException} if the field is missing or malformed. */
    public String text() {
        if (position > line.length()) {
            throw new IllegalArgumentException("A field is missing at the end of the line");
        }
        int space = line.indexOf(' ', position);
        String field = line.substring(position, space < 0 ? line.length() : space);
        position += field.length() + 1;
        return field;
    }

    /** Fields are only ever added at the end of a line, and a writer that does not know them leaves them out. */
    public boolean hasMore() {
        return position <= line.length();
    }

    public Optional<String> optional() {
        return Optional.of(text()).filter(text -> !text.isEmpty());
    }

    public long number() {
        return Long.parseLong(text());
    }

    public boolean flag() {
        return Boolean.parseBoolean(text());
    }

    public NodeId host() {
        return NodeId.of(text());
    }

    public SortedSet<NodeId> hosts() {
        return set(NodeId::of);
    }

    public <T extends Comparable<T>> SortedSet<T> set(Function<String, T> element) {
        SortedSet<T> set = new TreeSet<>();
        optional()
                .ifPresent(text ->
                        set.addAll(Stream.of(text.split(",", -1)).map(element).toList()));
        return Collections.unmodifiableSortedSet(set);
    }

    /** Makes any text one field, or one element of a set. */
    public static String escape(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    public static String unescape(String text) {
        return URLDecoder.decode(text, StandardCharsets.UTF_8);
    }
}
