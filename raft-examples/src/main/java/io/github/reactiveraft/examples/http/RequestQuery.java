package io.github.reactiveraft.examples.http;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The query of a request. Unknown or repeated parameters are refused, so that a typing error never adds a wrong number.
 *
 * @param values the decoded values by name, in the order given
 */
public record RequestQuery(Map<String, List<String>> values) {

    /** {@code Long.parseLong} alone would also accept a plus sign and the digits of other scripts. */
    private static final Pattern NUMBER = Pattern.compile("-?[0-9]{1,19}");

    private static final String RANGE = Long.MIN_VALUE + " to " + Long.MAX_VALUE;

    /** Parses the part after the question mark, if there is one. */
    public static RequestQuery of(String uri) {
        Map<String, List<String>> values = new TreeMap<>();
        int mark = uri.indexOf('?');
        String query = mark < 0 ? "" : uri.substring(mark + 1);
        for (String part : query.split("&", -1)) {
            if (!part.isEmpty()) {
                int equals = part.indexOf('=');
                String name = decoded(equals < 0 ? part : part.substring(0, equals));
                String value = equals < 0 ? "" : decoded(part.substring(equals + 1));
                values.computeIfAbsent(name, first -> new ArrayList<>()).add(value);
            }
        }
        return new RequestQuery(values);
    }

    public void requireNone() {
        if (!values.isEmpty()) {
            throw refused("This address takes no query, but got " + values.keySet());
        }
    }

    /** The values of these parameters, each given once or not at all; refuses all others. */
    public Map<String, String> only(String... names) {
        Map<String, String> texts = new TreeMap<>();
        values.forEach((name, given) -> {
            if (!List.of(names).contains(name)) {
                throw refused(
                        "This address takes only " + String.join(" and ", names) + ", but got " + values.keySet());
            }
            texts.put(name, once(name, given));
        });
        return texts;
    }

    private static String once(String name, List<String> given) {
        if (given.size() > 1) {
            throw refused("'" + name + "' is given " + given.size() + " times: give it once");
        }
        return given.get(0);
    }

    /** The only parameter, which must be a number; empty without a query. */
    public OptionalLong onlyNumberIfAny(String name) {
        return values.isEmpty() ? OptionalLong.empty() : OptionalLong.of(onlyNumber(name));
    }

    /** The only parameter, which must be a number. */
    public long onlyNumber(String name) {
        List<String> given = values.getOrDefault(name, List.of());
        if (given.isEmpty()) {
            throw refused("Missing '" + name + "': add it to the query, as in ?" + name + "=5");
        }
        if (values.size() > 1) {
            throw refused("This address takes only '" + name + "', but got " + values.keySet());
        }
        return number(name, once(name, given));
    }

    /** Parses a number of a request, or refuses it. */
    public static long number(String name, String text) {
        String message = "'" + name + "' takes a whole number, " + RANGE + ", but is '" + text + "'";
        if (!NUMBER.matcher(text).matches()) {
            throw refused(message);
        }
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException outOfRange) {
            throw refused(message);
        }
    }

    private static String decoded(String text) {
        try {
            return URLDecoder.decode(text, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException malformed) {
            throw refused("The query is malformed: " + malformed.getMessage());
        }
    }

    public static RefusedRequest refused(String message) {
        return new RefusedRequest(CompleteHttpReply.problem(400, "bad request", message));
    }
}
