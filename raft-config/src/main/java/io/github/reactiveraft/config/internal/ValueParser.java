package io.github.reactiveraft.config.internal;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.transport.rsocket.internal.TextFiles;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads values in the forms in which people type them. All throw {@link IllegalArgumentException} with the right form.
 */
public final class ValueParser {

    private static final Pattern DURATION_PART =
            Pattern.compile("\\G *([0-9]{1,9}(?:\\.[0-9]{1,9})?) *(ms|s|sec|m|min|h|d)(?![a-z])");
    private static final Map<String, Long> MILLIS = Map.of(
            "ms", 1L, "s", 1_000L, "sec", 1_000L, "m", 60_000L, "min", 60_000L, "h", 3_600_000L, "d", 86_400_000L);
    private static final Pattern SIZE =
            Pattern.compile("([0-9]{1,19}(?:\\.[0-9]{1,9})?) *(?:([kmg])i?)?b?", Pattern.CASE_INSENSITIVE);

    private static final Pattern QUOTED =
            Pattern.compile("[\"'\u2018\u201C\u201E]([^\"'\u2018\u2019\u201C\u201D]*+)[\"'\u2018\u2019\u201C\u201D]");

    private ValueParser() {}

    /** A value with ordinary spaces, and without those or the quotes around it, which no shell has removed. */
    public static String pasted(String text) {
        String bare = TextFiles.strip(text).replaceAll("\u00C2?\\p{Zs}", " ");
        Matcher quoted = QUOTED.matcher(bare);
        return quoted.matches() ? quoted.group(1).strip() : bare;
    }

    /** Reads {@code 500ms}, {@code 90s}, {@code 1h30m}, {@code 2d} and ISO 8601, such as {@code PT1H}. */
    public static Duration duration(String given) {
        String text = given.strip().toLowerCase(Locale.ROOT);
        Matcher part = DURATION_PART.matcher(text);
        Duration sum = Duration.ZERO;
        int end = 0;
        for (; part.find(); end = part.end()) {
            long unit = Objects.requireNonNull(MILLIS.get(part.group(2)));
            sum = sum.plusMillis(Math.round(Double.parseDouble(part.group(1)) * unit));
        }
        try {
            return end > 0 && end == text.length() ? sum : Duration.parse(text);
        } catch (DateTimeParseException malformed) {
            throw new IllegalArgumentException(
                    "'" + given + "' is no duration: write a number with a unit, as in 500ms, 90s, 15m, 1h30m or 2d",
                    malformed);
        }
    }

    /** Reads {@code 1048576}, {@code 256MiB}, {@code 256Mi} and {@code 256m}. As for {@code -Xmx}, a K is 1,024. */
    public static long size(String text) {
        Matcher size = SIZE.matcher(text.strip());
        // Without a unit, the point is probably meant to group the digits.
        if (!size.matches() || (size.group(2) == null && size.group(1).contains("."))) {
            throw new IllegalArgumentException("'" + text + "' is no size: write it as in 64MiB or 1GiB");
        }
        int power = size.group(2) == null ? 0 : 1 + "kmg".indexOf(size.group(2).toLowerCase(Locale.ROOT));
        return Math.round(Double.parseDouble(size.group(1)) * (1L << (10 * power)));
    }

    static long count(String text) {
        try {
            return Long.parseLong(text.strip());
        } catch (NumberFormatException malformed) {
            throw new IllegalArgumentException("'" + text + "' is no whole number: write only digits", malformed);
        }
    }

    static boolean flag(String text) {
        return switch (text.strip().toLowerCase(Locale.ROOT)) {
            case "true", "on", "yes", "1" -> true;
            case "false", "off", "no", "0" -> false;
            default -> throw new IllegalArgumentException("'" + text + "' is neither true nor false");
        };
    }

    /** The items between commas, semicolons, spaces or line breaks. Those around an equals sign separate nothing. */
    public static List<String> items(String text) {
        return Stream.of(pasted(text).replaceAll("\\s*=\\s*", "=").split("[\\s,;]+"))
                .map(ValueParser::pasted)
                .filter(item -> !item.isEmpty())
                .toList();
    }

    /** The items of several values. */
    public static List<String> items(List<String> texts) {
        return items(String.join(",", texts));
    }

    /** Takes {@code host:port} and {@code tcp://host:port}; the transport checks the rest. */
    public static String address(String text) {
        String address = resolved(text).strip().replaceFirst("(?i)^tcp://", "").replaceFirst("/$", "");
        if (address.contains("://")) {
            throw new IllegalArgumentException(
                    "'" + text + "' is a URL, but nodes speak RSocket over TCP: write host:port");
        }
        return address;
    }

    /** Reads {@code n1=10.0.0.1:7001,n2=10.0.0.2:7001}. */
    public static SortedMap<NodeId, String> members(String text) {
        // An empty place may be a variable that is not set, and the cluster would be bootstrapped without that member.
        if (Stream.of(text.split(",", -1)).anyMatch(String::isBlank)) {
            throw new IllegalArgumentException(
                    "'' is no member: write name=host:port before and after each comma, as in n1=127.0.0.1:7001");
        }
        SortedMap<NodeId, String> addresses = new TreeMap<>();
        for (String item : items(resolved(text))) {
            String[] parts = item.split("=", 2);
            if (parts.length < 2) {
                throw new IllegalArgumentException(
                        "'" + item + "' is no member: write name=host:port, as in n1=127.0.0.1:7001");
            }
            NodeId name = NodeId.of(parts[0]);
            String address = address(parts[1]);
            if (addresses.containsValue(address)) {
                throw new IllegalArgumentException("Two members share an address: " + address);
            }
            if (addresses.put(name, address) != null) {
                throw new IllegalArgumentException("Two members are called " + name);
            }
        }
        return addresses;
    }

    static String resolved(String text) {
        if (text.contains("${")) {
            throw new IllegalArgumentException("'" + text + "' has an unresolved placeholder: set the variable");
        }
        return text;
    }
}
