package io.github.reactiveraft.tables.internal.machine;

import io.github.reactiveraft.tables.Range;
import io.github.reactiveraft.tables.Row;
import io.github.reactiveraft.tables.Table;
import io.github.reactiveraft.tables.Transaction;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import io.github.reactiveraft.tables.internal.protocol.Signature;
import io.github.reactiveraft.tables.internal.schema.Definition;
import io.github.reactiveraft.tables.internal.schema.Handler;
import io.github.reactiveraft.tables.internal.schema.Schema;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The commands with which workers take turns at a durable consumer. */
public final class ConsumerCommands {

    static final int BATCH_EVENTS = 100;

    private static final Handler<Transaction> CLAIM =
            handler(BuiltIn.Claim.class, (claim, tx) -> claim((BuiltIn.Claim) claim, tx));
    private static final Handler<Transaction> ACKNOWLEDGE =
            handler(BuiltIn.Acknowledge.class, (done, tx) -> acknowledge((BuiltIn.Acknowledge) done, tx));

    private static final Handler<Transaction> REPORT = handler(BuiltIn.Report.class, (report, tx) -> {
        report((BuiltIn.Report) report, tx);
        return null;
    });

    public static final String REPORT_NAME = REPORT.name();

    private static final Map<String, Handler<Transaction>> BY_NAME =
            Map.of(CLAIM.name(), CLAIM, ACKNOWLEDGE.name(), ACKNOWLEDGE, REPORT_NAME, REPORT);

    private ConsumerCommands() {}

    private static Handler<Transaction> handler(Class<?> type, Handler.Code<Transaction> code) {
        return new Handler<>(Signature.of(type), Schema.SERVICE, code, code);
    }

    /** The handler of a command that clients may send; null if there is none. */
    public static @Nullable Handler<Transaction> orUsers(String name, Definition definition) {
        return BY_NAME.getOrDefault(name, definition.commands().get(name));
    }

    /** Empty unless the schema has the consumer. */
    private static Optional<Table<Long, BuiltIn.Waiting>> outbox(String consumer, Transaction tx) {
        ServiceState state = ((PendingTransaction) tx).state;
        return Optional.ofNullable(state.definition().outboxes().get(consumer))
                .filter(outbox -> state.binding().schema().isStored(outbox.element()))
                .map(Definition.Outbox::table);
    }

    private static BuiltIn.@Nullable Batch claim(BuiltIn.Claim claim, Transaction tx) {
        Optional<Table<Long, BuiltIn.Waiting>> outbox = outbox(claim.consumer(), tx);
        if (outbox.isEmpty() || tx.get(Definition.LEASES, claim.consumer()).isPresent()) {
            return null;
        }
        List<BuiltIn.Waiting> events = tx.page(outbox.get(), Range.all(), BATCH_EVENTS).rows().stream()
                .map(Row::value)
                .toList();
        return events.isEmpty()
                ? null
                : new BuiltIn.Batch(tx.put(Definition.LEASES, claim.consumer(), tx.index(), BuiltIn.LEASE), events);
    }

    private static void report(BuiltIn.Report report, Transaction tx) {
        Optional<BuiltIn.Waiting> event =
                outbox(report.consumer(), tx).flatMap(outbox -> tx.get(outbox, report.number()));
        if (event.isEmpty() || !tx.get(Definition.LEASES, report.consumer()).equals(Optional.of(report.lease()))) {
            return;
        }
        String id = FailedWork.eventPrefix(report.consumer()) + report.number();
        long since = tx.get(Definition.FAILED, id)
                .map(BuiltIn.Failed::time)
                .orElse(tx.now().toEpochMilli());
        tx.put(
                Definition.FAILED,
                id,
                new BuiltIn.Failed(
                        id,
                        since,
                        BuiltIn.Failed.shortened(report.cause()),
                        BuiltIn.Failed.shortened(event.get().json()),
                        FailedWork.EVENT_KEYS.encode(report.number()),
                        0));
    }

    /**
     * Only the holder of the lease deletes events: another worker's numbers may be those of a cluster before a restore.
     */
    private static boolean acknowledge(BuiltIn.Acknowledge done, Transaction tx) {
        Optional<Table<Long, BuiltIn.Waiting>> outbox = outbox(done.consumer(), tx);
        if (outbox.isEmpty() || !tx.get(Definition.LEASES, done.consumer()).equals(Optional.of(done.lease()))) {
            return false;
        }
        tx.scan(outbox.get(), Range.all().upTo(done.upTo()))
                .limit(BATCH_EVENTS)
                .forEach(row -> tx.remove(outbox.get(), row.key()));
        tx.values(Definition.FAILED, Range.all().startingWith(FailedWork.eventPrefix(done.consumer())))
                .filter(failed -> FailedWork.eventNumber(failed) <= done.upTo())
                .toList()
                .forEach(failed -> tx.remove(Definition.FAILED, failed.id()));
        if (done.release()) {
            tx.remove(Definition.LEASES, done.consumer());
        } else {
            tx.put(Definition.LEASES, done.consumer(), done.lease(), BuiltIn.LEASE);
        }
        return true;
    }
}
