package io.github.reactiveraft.tables.internal.machine;

import io.github.reactiveraft.tables.Range;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import io.github.reactiveraft.tables.internal.protocol.DeliveryKey;
import io.github.reactiveraft.tables.internal.schema.OwnTables;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Idempotency keys as release 0.4 keeps them. They are written until command version 3, and read for as long as there
 * are any. Its workers have one batch of events at a time, so an event shows that all which are a batch older have been
 * acknowledged.
 */
final class LegacyKeys {

    private LegacyKeys() {}

    static Optional<BuiltIn.KeptOutcome> find(Draft draft, String key, @Nullable DeliveryKey delivery) {
        return draft.get(OwnTables.OUTCOMES, key)
                .or(() -> Optional.ofNullable(delivery).flatMap(id -> draft.get(OwnTables.DELIVERED, id)));
    }

    /** Whether the outcome of a key may have been dropped. */
    static boolean mayHaveForgotten(Draft draft, DeliveryKey key) {
        return new StateView(draft.state, true)
                .scan(
                        OwnTables.DELIVERED,
                        Range.prefix(key.source()).from(key.number() + ConsumerCommands.BATCH_EVENTS))
                .findFirst()
                .isPresent();
    }

    static void keep(String key, @Nullable DeliveryKey delivery, BuiltIn.KeptOutcome outcome, PendingTransaction tx) {
        tx.put(
                OwnTables.OUTCOMES,
                key,
                outcome,
                Duration.ofMillis(tx.state.definition().keyRetentionMillis()));
        if (delivery != null) {
            tx.scan(
                            OwnTables.DELIVERED,
                            Range.prefix(delivery.source()).upTo(delivery.number() - ConsumerCommands.BATCH_EVENTS))
                    .limit(ConsumerCommands.BATCH_EVENTS)
                    .toList()
                    .forEach(acknowledged -> tx.remove(OwnTables.DELIVERED, acknowledged.key()));
            tx.put(OwnTables.DELIVERED, delivery, outcome);
        }
    }
}
