package io.github.reactiveraft.tables.internal.machine;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.tables.Range;
import io.github.reactiveraft.tables.Transaction;
import io.github.reactiveraft.tables.View;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import io.github.reactiveraft.tables.internal.schema.Definition;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the idempotency keys that are ids of deliveries for as long as their events can be delivered again, even after
 * an outage that is longer than the retention of keys. A worker has one batch of events at a time, so an event shows
 * that all which are a batch older have been acknowledged.
 */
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
        long source =
                FIRST_SOURCE + Long.remainderUnsigned(ClusterId.parse(history).low(), FIRST_SOURCE);
        return 100 * source + Long.toString(number).length();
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

    /** Whether its outcome may have been dropped. Only a worker that has lost its lease can still send it. */
    static boolean isAcknowledged(BuiltIn.DeliveryKey key, View view) {
        return view.scan(
                        Definition.DELIVERED,
                        Range.prefix(key.source()).from(key.number() + ConsumerCommands.BATCH_EVENTS))
                .findFirst()
                .isPresent();
    }

    static void keep(BuiltIn.DeliveryKey key, BuiltIn.KeptOutcome outcome, Transaction tx) {
        tx.scan(Definition.DELIVERED, Range.prefix(key.source()).upTo(key.number() - ConsumerCommands.BATCH_EVENTS))
                .limit(ConsumerCommands.BATCH_EVENTS)
                .toList()
                .forEach(acknowledged -> tx.remove(Definition.DELIVERED, acknowledged.key()));
        tx.put(Definition.DELIVERED, key, outcome);
    }
}
