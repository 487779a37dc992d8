package io.github.reactiveraft.tables.internal.protocol;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An idempotency key that contains the id of a delivery.
 *
 * @param source the consumer, and the log that has emitted the event
 * @param number that of the event
 */
public record DeliveryKey(String source, long number, String key) {

    /** The consumer and the source; the length of the number; the index; the number, and whatever is appended. */
    private static final Pattern ID =
            Pattern.compile("(?s)([\\p{L}\\p{N}_$-]+?-1\\d{16})(0[1-9]|1[0-8])-(\\d{1,18})-(\\d+).*");

    /** Finds the id of a delivery in an idempotency key; null if there is none. */
    public static @Nullable DeliveryKey parse(String key) {
        Matcher id = ID.matcher(key);
        if (!id.matches() || id.group(4).length() < Integer.parseInt(id.group(2))) {
            return null;
        }
        return new DeliveryKey(
                id.group(1), Long.parseLong(id.group(4).substring(0, Integer.parseInt(id.group(2)))), key);
    }

    /** Whether a key has an id behind a prefix that makes {@link #parse} miss it. */
    public static boolean isHiddenIn(String key) {
        Matcher id = ID.matcher(key);
        return id.find() && id.start() > 0;
    }

    /** All events that are so much older than this one, or more, were finished before it was delivered. */
    public long window() {
        Matcher id = ID.matcher(key);
        return DeliveryWindow.of(id.matches() ? Long.parseLong(id.group(3)) : 0);
    }
}
