package io.github.reactiveraft.tables.internal.machine;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Makes and recognises the ids of deliveries, which consumers use as idempotency keys. */
final class DeliveryKeys {

    /** A stamp has 19 digits, and so differs from any time in milliseconds. */
    private static final long FIRST_SOURCE = 10_000_000_000_000_000L;

    /** The consumer and the source; the length of the number; the index; the number, and whatever is appended. */
    private static final Pattern ID =
            Pattern.compile("(?s)([\\p{L}\\p{N}_$-]+?-1\\d{16})(0[1-9]|1[0-8])-\\d{1,18}-(\\d+).*");

    private DeliveryKeys() {}

    /**
     * What workers of all releases put into the id of an event, before its index and its number. It ends with the
     * length of that number, because an application may append digits to the id.
     */
    static long stampOf(ServiceState state, long number) {
        String history = state.position().history();
        if (state.log().isEmpty() || history.isEmpty()) {
            return state.position().time();
        }
        return 100 * numberOf(history) + Long.toString(number).length();
    }

    /** Of the ids of the events that this group emits for a consumer. */
    static String sourceOf(ServiceState state, String consumer) {
        String history = state.position().history();
        return history.isEmpty() ? "" : consumer + "-" + numberOf(history);
    }

    private static long numberOf(String history) {
        return FIRST_SOURCE + Long.remainderUnsigned(ClusterId.parse(history).low(), FIRST_SOURCE);
    }

    /** Null for any other key. */
    static BuiltIn.@Nullable DeliveryKey parse(String key) {
        Matcher id = ID.matcher(key);
        if (!id.matches() || id.group(3).length() < Integer.parseInt(id.group(2))) {
            return null;
        }
        return new BuiltIn.DeliveryKey(
                id.group(1), Long.parseLong(id.group(3).substring(0, Integer.parseInt(id.group(2)))), key);
    }
}
