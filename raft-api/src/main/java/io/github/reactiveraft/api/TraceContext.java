package io.github.reactiveraft.api;

import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The headers that tie a command to a trace, such as {@code traceparent}. Put it into the subscriber's context, with
 * this class as the key: it travels with the command to the leader, see {@link NodeMetrics.Listener#proposed}. It is
 * not written to the log.
 *
 * @param headers the values of the headers, by name
 */
public record TraceContext(Map<String, String> headers) {

    /**
     * The maximum length of all headers together, as {@link #toString} writes them. It leaves room for the 8 KiB of
     * baggage that the W3C asks for.
     */
    public static final int MAX_LENGTH = 12 * 1024;

    private static final Pattern NAME = Pattern.compile("[!-9;-~]+");
    private static final Pattern VALUE = Pattern.compile("[ -~]*");

    /**
     * Copies the headers. Those that are not printable ASCII or do not fit into {@link #MAX_LENGTH} are dropped, so
     * that tracing never makes a command fail.
     */
    public TraceContext {
        SortedMap<String, String> kept = new TreeMap<>();
        long left = MAX_LENGTH;
        // Backwards, so that traceparent comes before baggage.
        for (Map.Entry<String, String> header :
                new TreeMap<>(headers).descendingMap().entrySet()) {
            long length = 2L + header.getKey().length() + header.getValue().length();
            if (length <= left
                    && NAME.matcher(header.getKey()).matches()
                    && VALUE.matcher(header.getValue()).matches()) {
                kept.put(header.getKey(), header.getValue());
                left -= length;
            }
        }
        headers = Collections.unmodifiableSortedMap(kept);
    }

    /** Parses the text of {@link #toString}, and ignores lines that are not headers. */
    public static TraceContext parse(String text) {
        Map<String, String> headers = new TreeMap<>();
        text.lines()
                .map(line -> line.split(":", 2))
                .filter(parts -> parts.length == 2)
                .forEach(parts -> headers.put(parts[0], parts[1]));
        return new TraceContext(headers);
    }

    /** Returns the wire format: a line {@code name:value} for each header. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        headers.forEach(
                (name, value) -> text.append(name).append(':').append(value).append('\n'));
        return text.toString();
    }
}
