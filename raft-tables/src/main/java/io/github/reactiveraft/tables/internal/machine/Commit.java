package io.github.reactiveraft.tables.internal.machine;

import io.github.reactiveraft.tables.Refusal;
import io.github.reactiveraft.tables.Table;
import io.github.reactiveraft.tables.internal.json.Json;
import io.github.reactiveraft.tables.internal.json.Scope;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import io.github.reactiveraft.tables.internal.protocol.DeliveryWindow;
import io.github.reactiveraft.tables.internal.schema.Definition;
import io.github.reactiveraft.tables.internal.schema.TableDefinition;
import io.github.reactiveraft.tables.internal.store.SortedRows;
import io.github.reactiveraft.tables.internal.store.StoredRow;
import io.github.reactiveraft.tables.internal.store.TableData;
import io.github.reactiveraft.tables.internal.store.ValueChunks;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/** The effects of a transaction that has ended, and the tables after them. */
public final class Commit {

    private final ServiceState state;
    private final List<PendingTransaction.Effect> effects;
    private final Map<String, TableData> tables;

    public Commit(PendingTransaction transaction) {
        state = transaction.state;
        // Otherwise the handler has seen tables and fields that are not kept.
        boolean isComplete = state.scope().hidden().isEmpty();
        tables = isComplete ? transaction.touched() : new HashMap<>();
        effects = transaction.end();
        Map<String, Long> eventCounts = new HashMap<>(0);
        for (PendingTransaction.Effect effect : List.copyOf(effects)) {
            if (effect instanceof PendingTransaction.Write write && !isComplete) {
                TableData.Slot slot = data(write.table()).find(write.keyBytes());
                tables.put(write.table().name(), slot.replace(write.row()));
            } else if (effect instanceof PendingTransaction.Emission event) {
                String topic = event.type().topic();
                keepForConsumers(
                        transaction, event, state.topic(topic).number() + eventCounts.merge(topic, 1L, Long::sum));
            }
        }
    }

    private TableData data(TableDefinition table) {
        return tables.getOrDefault(table.name(), state.data(table));
    }

    private void keepForConsumers(PendingTransaction transaction, PendingTransaction.Emission event, long number) {
        for (Map.Entry<String, Definition.Outbox> consumer :
                state.definition().outboxes().entrySet()) {
            Definition.Outbox outbox = consumer.getValue();
            if (outbox.event().equals(event.type()) && !state.scope().hides(outbox.element())) {
                TableDefinition table = state.definition().table(outbox.table());
                long distance = outbox.hasKey() && DeliveryKeys.hasSources(state)
                        ? number - ConsumerCommands.oldest(data(table)).orElse(number)
                        : 0;
                BuiltIn.Waiting waiting = new BuiltIn.Waiting(
                        number,
                        DeliveryWindow.indexToPass(state.position().index(), distance),
                        DeliveryKeys.stampOf(state, consumer.getKey(), number),
                        Json.text(ValueChunks.join(event.json())));
                byte[] key = table.keys().encode(number);
                StoredRow row = table.row(key, table.values().encode(waiting, Scope.LENIENT), SortedRows.NEVER);
                transaction.takeMemory(row.heapBytes());
                tables.put(table.name(), data(table).with(row));
                effects.add(new PendingTransaction.Write(table, key, key, row));
            }
        }
    }

    /** For a logged command. One that does not grow the state always passes, so that a full cluster can be emptied. */
    public void requireWithinQuota() {
        long growth = growth(table -> true, TableData::byteCount);
        long quota = state.binding().schema().quota();
        if (growth > 0 && state.byteCount() + growth > quota) {
            throw new Refusal(new Refusal.QuotaExceeded(quota));
        }
    }

    /**
     * A migration would meet the other rows again that it writes to its own table.
     *
     * @param targets the tables that it may write; empty for all
     */
    public void requireOnly(Table<?, ?> table, byte[] key, Set<String> targets) {
        for (PendingTransaction.Effect effect : effects) {
            if (effect instanceof PendingTransaction.Write write
                    && write.table().topic() != null
                    && !targets.isEmpty()
                    && !targets.contains(write.table().name())) {
                throw new IllegalStateException(
                        "The migration writes the table " + write.table().name() + ": name that among its targets");
            }
            if (effect instanceof PendingTransaction.Write write
                    && write.table().table().equals(table)
                    && !Arrays.equals(write.keyBytes(), key)) {
                throw new IllegalStateException(
                        "In the table that it reads, a migration may write only the row that it was called for. To change keys, move the rows to a new table");
            }
        }
    }

    /** By how much some of the tables grow. */
    long growth(Predicate<String> isCounted, ToLongFunction<TableData> size) {
        long growth = 0;
        for (Map.Entry<String, TableData> table : tables.entrySet()) {
            if (isCounted.test(table.getKey())) {
                growth += size.applyAsLong(table.getValue()) - size.applyAsLong(state.data(table.getKey()));
            }
        }
        return growth;
    }

    /** The changed tables, by name. */
    public Map<String, TableData> tables() {
        return tables;
    }

    /** Those of the handler, and then the writes to the outboxes. */
    public List<PendingTransaction.Effect> effects() {
        return effects;
    }
}
