package io.github.reactiveraft.tables.internal.machine;

import io.github.reactiveraft.tables.Range;
import io.github.reactiveraft.tables.Refusal;
import io.github.reactiveraft.tables.internal.json.Json;
import io.github.reactiveraft.tables.internal.json.KeyType;
import io.github.reactiveraft.tables.internal.json.TypeMapper;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import io.github.reactiveraft.tables.internal.protocol.JsonMessage;
import io.github.reactiveraft.tables.internal.protocol.Outcomes;
import io.github.reactiveraft.tables.internal.schema.Definition;
import io.github.reactiveraft.tables.internal.schema.OwnTables;
import org.jspecify.annotations.Nullable;

/** What an operator can do with a timer, an event or a row of a migration that is listed as failed. */
record FailedWork(Draft draft, Timers timers, Migrations migrations) {

    // The beginnings of the ids.
    static final String TIMER = "timer/";
    static final String EVENT = "event/";
    static final String MIGRATION = "migration/";

    static final KeyType EVENT_KEYS = new KeyType(TypeMapper.of(Long.class));

    private static final JsonMessage FOUND = Outcomes.result(Json.utf8("true"));
    private static final JsonMessage NOT_FOUND = Outcomes.result(Json.utf8("false"));

    /** The ids of a consumer's events are this, followed by their numbers. */
    static String eventPrefix(String consumer) {
        return EVENT + consumer + "@";
    }

    private static String consumerOf(String id) {
        return id.substring(EVENT.length(), id.indexOf('@'));
    }

    static long eventNumber(BuiltIn.Failed event) {
        return (Long) EVENT_KEYS.decode(event.key());
    }

    /** An event, and a timer that waits for another release, are listed again if their next attempt fails. */
    JsonMessage retry(String id, boolean mayOverwrite) {
        BuiltIn.Failed failed = draft.get(OwnTables.FAILED, id).orElse(null);
        if (failed == null) {
            return NOT_FOUND;
        }
        try {
            if (id.startsWith(MIGRATION)) {
                requireDone(migrations.retry(failed, mayOverwrite));
            } else if (id.startsWith(EVENT)) {
                stopWorker(consumerOf(id));
            } else if (timers.isWaiting(failed)) {
                timers.endWait(failed, true);
            } else if (failed.key().length == 0) {
                throw new Refusal(
                        "A handler has cancelled this timer since, or has set it again: check it, and then discard this");
            } else {
                requireDone(timers.run(failed.work()));
            }
        } catch (Refusal refusal) {
            return Outcomes.refused(refusal);
        }
        return unlist(id);
    }

    private static void requireDone(HandlerRunner.@Nullable Ended ended) {
        if (ended == null) {
            throw new Refusal("The leader's release does not know this command, or has retired it");
        } else if (ended.kind() == HandlerRunner.Kind.HELD_UP) {
            throw new Refusal("A migration is running, or other transactions have the memory: try again later");
        } else if (ended.kind() != HandlerRunner.Kind.DONE) {
            throw new Refusal("It has failed again, and stays listed: "
                    + (ended.cause() instanceof Refusal refusal ? refusal.getMessage() : ended.describeCause()));
        }
    }

    JsonMessage discard(String id) {
        BuiltIn.Failed failed = draft.get(OwnTables.FAILED, id).orElse(null);
        if (failed == null) {
            return NOT_FOUND;
        }
        if (id.startsWith(EVENT)) {
            if (failed.cause().startsWith(BuiltIn.Failed.WAITS)) {
                return Outcomes.refused(new Refusal("This event has not failed, so it is kept. It runs when the earlier"
                        + " call has returned, or when you restart the process that 'raft failed' names"));
            }
            String consumer = consumerOf(id);
            Definition.Outbox outbox = draft.state.definition().outboxes().get(consumer);
            if (outbox != null) {
                draft.remove(outbox.table(), eventNumber(failed));
            }
            stopWorker(consumer);
        } else if (id.startsWith(TIMER) && timers.isWaiting(failed)) {
            timers.endWait(failed, false);
        }
        return unlist(id);
    }

    private JsonMessage unlist(String id) {
        draft.remove(OwnTables.FAILED, id);
        new WrittenRows(draft).endUnlessNeeded();
        return FOUND;
    }

    void unlistEvents(String consumer) {
        new StateView(draft.state, true)
                .values(OwnTables.FAILED, Range.all().startingWith(eventPrefix(consumer)))
                .toList()
                .forEach(failed -> draft.remove(OwnTables.FAILED, failed.id()));
    }

    /** The lease passes to nobody, so that the worker has given up its effect before another one begins. */
    private void stopWorker(String consumer) {
        draft.get(OwnTables.LEASES, consumer)
                .map(BuiltIn::revoked)
                .ifPresent(
                        lease -> draft.put(OwnTables.LEASES, consumer, lease, draft.time() + BuiltIn.LEASE.toMillis()));
    }
}
