package io.github.reactiveraft.tables.internal.machine;

import io.github.reactiveraft.api.session.LibraryFeature;
import io.github.reactiveraft.tables.Range;
import io.github.reactiveraft.tables.Refusal;
import io.github.reactiveraft.tables.Row;
import io.github.reactiveraft.tables.Table;
import io.github.reactiveraft.tables.Transaction;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import io.github.reactiveraft.tables.internal.protocol.Signature;
import io.github.reactiveraft.tables.internal.schema.Definition;
import io.github.reactiveraft.tables.internal.schema.Handler;
import io.github.reactiveraft.tables.internal.schema.OwnTables;
import io.github.reactiveraft.tables.internal.schema.Schema;
import io.github.reactiveraft.tables.internal.store.KeyRange;
import io.github.reactiveraft.tables.internal.store.TableData;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/** The commands with which workers take turns at a durable consumer. */
public final class ConsumerCommands {

    static final int BATCH_EVENTS = 100;

    /** Of one consumer. If the other system is down, all events of the window fail. */
    private static final int LISTED_EVENTS = 100;

    private static final Handler<Transaction> CLAIM =
            handler(BuiltIn.Claim.class, (claim, tx) -> claim((BuiltIn.Claim) claim, tx));
    private static final Handler<Transaction> ACKNOWLEDGE =
            handler(BuiltIn.Acknowledge.class, (done, tx) -> acknowledge((BuiltIn.Acknowledge) done, tx));

    private static final Handler<Transaction> REPORT = handler(BuiltIn.Report.class, (report, tx) -> {
        report((BuiltIn.Report) report, tx);
        return null;
    });

    private static final Handler<Transaction> SETTLE =
            handler(BuiltIn.Settle.class, (done, tx) -> settle((BuiltIn.Settle) done, tx));

    private static final Map<String, Handler<Transaction>> BY_NAME =
            Map.of(CLAIM.name(), CLAIM, ACKNOWLEDGE.name(), ACKNOWLEDGE, REPORT.name(), REPORT, SETTLE.name(), SETTLE);

    private ConsumerCommands() {}

    private static Handler<Transaction> handler(Class<?> type, Handler.Code<Transaction> code) {
        return new Handler<>(Signature.of(type), Schema.SERVICE, code, code);
    }

    /** The handler of a command that clients may send; null if there is none. */
    public static @Nullable Handler<Transaction> orUsers(String name, Definition definition) {
        return BY_NAME.getOrDefault(name, definition.commands().get(name));
    }

    /** The command version that has brought a command. */
    public static int versionOf(String name) {
        if (name.equals(SETTLE.name())) {
            return LibraryFeature.PARALLEL_EFFECTS.version();
        }
        return name.equals(REPORT.name()) ? LibraryFeature.LOGGED_WRITES.version() : 1;
    }

    /** The number of the first event in an outbox. */
    static OptionalLong oldest(TableData outbox) {
        return outbox.select(KeyRange.ALL).stream()
                .mapToLong(row -> (Long) FailedWork.EVENT_KEYS.decode(row.key()))
                .findFirst();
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
        if (outbox.isEmpty() || tx.get(OwnTables.LEASES, claim.consumer()).isPresent()) {
            return null;
        }
        List<BuiltIn.Waiting> events = eventsAfter(0, BATCH_EVENTS, outbox.get(), tx);
        return events.isEmpty()
                ? null
                : new BuiltIn.Batch(tx.put(OwnTables.LEASES, claim.consumer(), tx.index(), BuiltIn.LEASE), events);
    }

    private static List<BuiltIn.Waiting> eventsAfter(
            long number, int limit, Table<Long, BuiltIn.Waiting> outbox, Transaction tx) {
        PendingTransaction own = (PendingTransaction) tx;
        long last = oldest(own.data(own.state.definition().table(outbox))).orElse(0) + BuiltIn.DELIVERY_WINDOW - 1;
        return limit < 1 || number >= last
                ? List.of()
                : tx.page(outbox, Range.all().from(number + 1).upTo(last), limit).rows().stream()
                        .map(Row::value)
                        .toList();
    }

    private static void report(BuiltIn.Report report, Transaction tx) {
        Optional<BuiltIn.Waiting> event =
                outbox(report.consumer(), tx).flatMap(outbox -> tx.get(outbox, report.number()));
        if (event.isEmpty() || !tx.get(OwnTables.LEASES, report.consumer()).equals(Optional.of(report.lease()))) {
            return;
        }
        String id = FailedWork.eventPrefix(report.consumer()) + report.number();
        if (tx.get(OwnTables.FAILED, id).isEmpty()
                && tx.count(OwnTables.FAILED, failedEvents(report.consumer())) >= LISTED_EVENTS) {
            return;
        }
        long since = tx.get(OwnTables.FAILED, id)
                .map(BuiltIn.Failed::time)
                .orElse(tx.now().toEpochMilli());
        tx.put(
                OwnTables.FAILED,
                id,
                new BuiltIn.Failed(
                        id,
                        since,
                        BuiltIn.Failed.shortened(report.cause()),
                        BuiltIn.Failed.shortened(event.get().json()),
                        FailedWork.EVENT_KEYS.encode(report.number()),
                        0));
    }

    private static Range failedEvents(String consumer) {
        return Range.all().startingWith(FailedWork.eventPrefix(consumer));
    }

    /**
     * Only the holder of the lease deletes events: another worker's numbers may be those of a cluster before a restore.
     */
    private static Optional<Table<Long, BuiltIn.Waiting>> leasedOutbox(String consumer, long lease, Transaction tx) {
        return outbox(consumer, tx)
                .filter(any -> tx.get(OwnTables.LEASES, consumer).equals(Optional.of(lease)));
    }

    private static boolean acknowledge(BuiltIn.Acknowledge done, Transaction tx) {
        Table<Long, BuiltIn.Waiting> outbox =
                leasedOutbox(done.consumer(), done.lease(), tx).orElse(null);
        if (outbox == null) {
            return false;
        }
        tx.scan(outbox, Range.all().upTo(done.upTo())).limit(BATCH_EVENTS).forEach(row -> tx.remove(outbox, row.key()));
        unlist(done.consumer(), number -> number <= done.upTo(), tx);
        renew(done.consumer(), done.lease(), done.release(), tx);
        return true;
    }

    private static BuiltIn.@Nullable Batch settle(BuiltIn.Settle settle, Transaction tx) {
        if (settle.done().size() > BuiltIn.DELIVERY_WINDOW) {
            throw new Refusal("At most " + BuiltIn.DELIVERY_WINDOW + " events can be done at once");
        }
        Table<Long, BuiltIn.Waiting> outbox =
                leasedOutbox(settle.consumer(), settle.lease(), tx).orElse(null);
        if (outbox == null) {
            return null;
        }
        settle.done().forEach(number -> tx.remove(outbox, number));
        unlist(settle.consumer(), Set.copyOf(settle.done())::contains, tx);
        renew(settle.consumer(), settle.lease(), settle.release(), tx);
        return new BuiltIn.Batch(
                settle.lease(), eventsAfter(settle.after(), settle.release() ? 0 : settle.limit(), outbox, tx));
    }

    private static void unlist(String consumer, LongPredicate isDone, Transaction tx) {
        tx.values(OwnTables.FAILED, failedEvents(consumer))
                .filter(failed -> isDone.test(FailedWork.eventNumber(failed)))
                .toList()
                .forEach(failed -> tx.remove(OwnTables.FAILED, failed.id()));
    }

    private static void renew(String consumer, long lease, boolean isRelease, Transaction tx) {
        if (isRelease) {
            tx.remove(OwnTables.LEASES, consumer);
        } else {
            tx.put(OwnTables.LEASES, consumer, lease, BuiltIn.LEASE);
        }
    }
}
