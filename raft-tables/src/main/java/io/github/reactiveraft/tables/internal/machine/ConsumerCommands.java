package io.github.reactiveraft.tables.internal.machine;

import io.github.reactiveraft.tables.Range;
import io.github.reactiveraft.tables.Refusal;
import io.github.reactiveraft.tables.Row;
import io.github.reactiveraft.tables.Table;
import io.github.reactiveraft.tables.Transaction;
import io.github.reactiveraft.tables.internal.json.InvalidValueException;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import io.github.reactiveraft.tables.internal.protocol.DeliveryWindow;
import io.github.reactiveraft.tables.internal.schema.Definition;
import io.github.reactiveraft.tables.internal.schema.OwnTables;
import io.github.reactiveraft.tables.internal.store.KeyRange;
import io.github.reactiveraft.tables.internal.store.StoredRow;
import io.github.reactiveraft.tables.internal.store.TableData;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The commands with which workers take turns at a durable consumer. */
final class ConsumerCommands {

    static final int BATCH_EVENTS = 100;

    /** Of one consumer. If the other system is down, all events of the window fail. */
    private static final int LISTED_EVENTS = 100;

    /** An upper bound for the JSON around one event in a result, and for that around the list of events. */
    private static final int ENVELOPE_BYTES = 110;

    private ConsumerCommands() {}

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

    static BuiltIn.@Nullable Batch claim(BuiltIn.Claim claim, Transaction tx) {
        return grant(claim.consumer(), Optional.empty(), tx);
    }

    /** Gives out the next lease if the present one is as expected. */
    private static BuiltIn.@Nullable Batch grant(String consumer, Optional<Long> expected, Transaction tx) {
        Optional<Table<Long, BuiltIn.Waiting>> outbox = outbox(consumer, tx);
        if (outbox.isEmpty()
                || ((PendingTransaction) tx).state.isPaused()
                || !tx.get(OwnTables.LEASES, consumer).equals(expected)) {
            return null;
        }
        if (((PendingTransaction) tx).state.log().isPresent()) {
            unlistIf(
                    consumer,
                    failed -> failed.cause().startsWith(BuiltIn.Failed.HOLDS_UP_HANDOVER)
                            || tx.get(outbox.get(), FailedWork.eventNumber(failed))
                                    .isEmpty(),
                    tx);
        }
        List<BuiltIn.Waiting> events = eventsAfter(0, BATCH_EVENTS, outbox.get(), tx);
        return events.isEmpty()
                ? null
                : new BuiltIn.Batch(tx.put(OwnTables.LEASES, consumer, tx.index(), BuiltIn.LEASE), events);
    }

    private static List<BuiltIn.Waiting> eventsAfter(
            long number, int limit, Table<Long, BuiltIn.Waiting> outbox, Transaction tx) {
        PendingTransaction own = (PendingTransaction) tx;
        long last = oldest(own.data(own.state.definition().table(outbox))).orElse(0) + BuiltIn.DELIVERY_WINDOW - 1;
        return limit < 1 || number >= last
                ? List.of()
                : fitting(
                        tx.page(outbox, Range.all().from(number + 1).upTo(last), limit).rows().stream()
                                .map(Row::value)
                                .toList(),
                        own.state.resultBytes,
                        1);
    }

    /** The first events that fit into a result of this size, but no fewer than the given number. */
    private static List<BuiltIn.Waiting> fitting(List<BuiltIn.Waiting> events, int resultBytes, int leastCount) {
        long byteCount = ENVELOPE_BYTES;
        int count = 0;
        for (BuiltIn.Waiting event : events) {
            byteCount += ENVELOPE_BYTES + escapedBytes(event.json());
            if (byteCount > resultBytes && count >= leastCount) {
                break;
            }
            count++;
        }
        return events.subList(0, count);
    }

    /** An upper bound for the size of some JSON when it is escaped as a string within other JSON. */
    private static int escapedBytes(String json) {
        int byteCount = 0;
        for (int i = 0; i < json.length(); i++) {
            char next = json.charAt(i);
            byteCount += next < ' ' || next > '~' ? 6 : next == '"' || next == '\\' ? 2 : 1;
        }
        return byteCount;
    }

    static void report(BuiltIn.Report report, Transaction tx) {
        Optional<BuiltIn.Waiting> event =
                outbox(report.consumer(), tx).flatMap(outbox -> tx.get(outbox, report.number()));
        Optional<Long> lease = tx.get(OwnTables.LEASES, report.consumer());
        boolean isCurrent = event.isPresent() && lease.equals(Optional.of(report.lease()));
        // A report is also taken without a waiting event or a valid lease, if its call still holds up the handover.
        boolean keepsOthersOut = report.cause().startsWith(BuiltIn.Failed.HOLDS_UP_HANDOVER)
                && lease.map(Math::abs).equals(Optional.of(report.lease()));
        if (!isCurrent && !keepsOthersOut) {
            return;
        }
        String id = FailedWork.eventPrefix(report.consumer()) + report.number();
        int mostListed = BuiltIn.Failed.holdsUpOthers(report.cause()) ? 2 * LISTED_EVENTS : LISTED_EVENTS;
        if (tx.get(OwnTables.FAILED, id).isEmpty()
                && tx.count(OwnTables.FAILED, failedEvents(report.consumer())) >= mostListed) {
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
                        BuiltIn.Failed.shortened(
                                event.map(BuiltIn.Waiting::json).orElse("null")),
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

    static boolean acknowledge(BuiltIn.Acknowledge done, Transaction tx) {
        Table<Long, BuiltIn.Waiting> outbox =
                leasedOutbox(done.consumer(), done.lease(), tx).orElse(null);
        if (outbox == null) {
            extendIfRevoked(done.consumer(), done.lease(), done.release(), tx);
            return false;
        }
        tx.scan(outbox, Range.all().upTo(done.upTo())).limit(BATCH_EVENTS).forEach(row -> tx.remove(outbox, row.key()));
        unlist(done.consumer(), number -> number <= done.upTo(), tx);
        renew(done.consumer(), done.lease(), done.release(), tx);
        return true;
    }

    static BuiltIn.@Nullable Batch settle(BuiltIn.Settle settle, Transaction tx) {
        if (settle.done().size() > BuiltIn.DELIVERY_WINDOW) {
            throw new Refusal("At most " + BuiltIn.DELIVERY_WINDOW + " events can be done at once");
        }
        if (settle.lease() < 0) {
            // The worker of a revoked lease asks for the next one. Only it may, as it knows which calls still hang.
            return grant(settle.consumer(), Optional.of(settle.lease()), tx);
        }
        Table<Long, BuiltIn.Waiting> outbox =
                leasedOutbox(settle.consumer(), settle.lease(), tx).orElse(null);
        if (outbox == null) {
            extendIfRevoked(settle.consumer(), settle.lease(), settle.release(), tx);
            return null;
        }
        settle.done().forEach(number -> tx.remove(outbox, number));
        unlist(settle.consumer(), Set.copyOf(settle.done())::contains, tx);
        renew(settle.consumer(), settle.lease(), settle.release(), tx);
        return new BuiltIn.Batch(
                settle.lease(), eventsAfter(settle.after(), settle.release() ? 0 : settle.limit(), outbox, tx));
    }

    /** Null unless the lease is held. */
    static BuiltIn.@Nullable WaitingPage waiting(BuiltIn.GetWaiting asked, ServiceState state) {
        Definition.Outbox outbox = state.definition().outboxes().get(asked.consumer());
        StateView view = new StateView(state, true);
        if (outbox == null || !view.get(OwnTables.LEASES, asked.consumer()).equals(Optional.of(asked.lease()))) {
            return null;
        }
        Stream<BuiltIn.Waiting> again = asked.again().stream()
                .map(number -> view.get(outbox.table(), number)
                        .orElseThrow(() -> new InvalidValueException("The event " + number + " does not wait")));
        long oldest = firstUnfinished(outbox, state);
        Iterator<BuiltIn.Waiting> allowed = view.values(
                        outbox.table(), Range.all().from(asked.after() + 1))
                .takeWhile(event -> event.number() - oldest < DeliveryWindow.of(event.index()))
                .iterator();
        List<BuiltIn.Waiting> later = page(allowed, asked.limit());
        int share = state.resultBytes / 2;
        List<BuiltIn.Waiting> known =
                fitting(page(again.iterator(), asked.again().size()), share, 1);
        // If a single event that is fetched again exceeds its half of the result, no later events are added.
        boolean hasRoom = fitting(known, share, 0).size() == known.size();
        List<BuiltIn.Waiting> events = hasRoom ? fitting(later, share, known.isEmpty() ? 1 : 0) : List.of();
        return new BuiltIn.WaitingPage(oldest, known, events, allowed.hasNext() || events.size() < later.size());
    }

    private static List<BuiltIn.Waiting> page(Iterator<BuiltIn.Waiting> events, int limit) {
        List<BuiltIn.Waiting> page = new ArrayList<>();
        for (long byteCount = 0; page.size() < limit && byteCount < StateView.PAGE_BYTES && events.hasNext(); ) {
            BuiltIn.Waiting event = events.next();
            page.add(event);
            byteCount += StoredRow.OVERHEAD_BYTES + event.json().length();
        }
        return page;
    }

    /** The number of the first event that waits, or, if none waits, that of the next event to be emitted. */
    static long firstUnfinished(Definition.Outbox outbox, ServiceState state) {
        return oldest(state.data(outbox.table().name()))
                .orElse(state.topic(outbox.event().topic()).number() + 1);
    }

    private static void unlist(String consumer, LongPredicate isDone, Transaction tx) {
        unlistIf(consumer, failed -> isDone.test(FailedWork.eventNumber(failed)), tx);
    }

    private static void unlistIf(String consumer, Predicate<BuiltIn.Failed> isOver, Transaction tx) {
        tx.values(OwnTables.FAILED, failedEvents(consumer))
                .filter(isOver)
                .toList()
                .forEach(failed -> tx.remove(OwnTables.FAILED, failed.id()));
    }

    /** Renews a revoked lease, so that its worker keeps others out for as long as its effects have not returned. */
    private static void extendIfRevoked(String consumer, long lease, boolean isRelease, Transaction tx) {
        if (!isRelease && tx.get(OwnTables.LEASES, consumer).equals(Optional.of(BuiltIn.revoked(lease)))) {
            renew(consumer, BuiltIn.revoked(lease), false, tx);
        }
    }

    private static void renew(String consumer, long lease, boolean isRelease, Transaction tx) {
        if (isRelease) {
            tx.remove(OwnTables.LEASES, consumer);
        } else {
            tx.put(OwnTables.LEASES, consumer, lease, BuiltIn.LEASE);
        }
    }
}
