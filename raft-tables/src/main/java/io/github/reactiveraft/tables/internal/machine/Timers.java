package io.github.reactiveraft.tables.internal.machine;

import io.github.reactiveraft.tables.Range;
import io.github.reactiveraft.tables.Transaction;
import io.github.reactiveraft.tables.internal.json.InvalidValueException;
import io.github.reactiveraft.tables.internal.json.Json;
import io.github.reactiveraft.tables.internal.json.KeyType;
import io.github.reactiveraft.tables.internal.json.TypeMapper;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import io.github.reactiveraft.tables.internal.protocol.Outcomes;
import io.github.reactiveraft.tables.internal.schema.Handler;
import io.github.reactiveraft.tables.internal.schema.OwnTables;
import io.github.reactiveraft.tables.internal.store.KeyRange;
import io.github.reactiveraft.tables.internal.store.SortedRows;
import io.github.reactiveraft.tables.internal.store.StoredRow;
import java.util.Arrays;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/** Removes the rows that have expired, and runs the timers that are due, on the leader. */
final class Timers {

    /** After which a timer is tried again that the quota or a migration has held up. */
    private static final long PAUSE_MILLIS = 1_000;

    /** The longest pause of a timer that waits for another release. */
    private static final long LONGEST_PAUSE_MILLIS = 600_000;

    private static final long CANCELLED_BYTES = 1 << 20;

    private static final String WAITING = "@waiting";

    private static final KeyType NAMES = new KeyType(TypeMapper.of(String.class));

    private final Draft draft;
    private final ServiceState state;
    private final HandlerRunner handlers;

    Timers(Draft draft, HandlerRunner handlers) {
        this.draft = draft;
        this.state = draft.state;
        this.handlers = handlers;
    }

    /** One portion, in the order of their times. */
    void runDue() {
        for (int count = 0; draft.hasRoom(count); count++) {
            String table = state.firstToExpire(draft.time());
            if (table == null) {
                return;
            }
            StoredRow row = state.data(table).byExpiry().iterator().next();
            draft.expire(table, row);
            if (table.equals(OwnTables.TIMERS.name())) {
                draft.capacity.inPlaceOf(row, () -> fire((String) NAMES.decode(row.key()), commandOf(row)));
            } else if (table.equals(OwnTables.KEYS.name())) {
                new KeptKeys(draft).expired(row.key());
            }
        }
    }

    private static String commandOf(StoredRow timer) {
        return (String) NAMES.json().decode(timer.value());
    }

    /** The entry that removes a timer also has its effects, sets it again, or lists it as failed. */
    private void fire(String timer, String command) {
        String name = Json.tagOf(Json.utf8(command));
        if (state.binding().schema().retired().contains("command " + name)) {
            return;
        }
        HandlerRunner.Ended ended = run(command);
        if (ended == null || ended.kind() == HandlerRunner.Kind.MISMATCH) {
            awaitRelease(timer, command);
            return;
        }
        draft.remove(OwnTables.FAILED, FailedWork.TIMER + timer + WAITING);
        handlers.log("timer with the command " + name, ended);
        if (ended.mustWait()) {
            draft.put(OwnTables.TIMERS, timer, command, draft.time() + PAUSE_MILLIS);
        } else if (ended.kind() != HandlerRunner.Kind.DONE) {
            // The name is free again, and its next timer may fail too.
            list(
                    FailedWork.TIMER + timer + "@" + draft.index(),
                    timer,
                    command,
                    draft.time(),
                    ended.describeCause(),
                    SortedRows.NEVER);
        }
    }

    /** Null if only a later release can run the command. */
    HandlerRunner.@Nullable Ended run(String json) {
        byte[] command = Json.utf8(json);
        String name = Json.tagOf(command);
        Handler<Transaction> handler = state.definition().commands().get(name);
        if (handler == null || state.scope().hides(handler.element())) {
            return null;
        }
        HandlerRunner.Ended ended = handlers.attempt(
                "command " + name,
                command,
                () -> isOfLaterRelease(handler, command)
                        ? HandlerRunner.Ended.done(Outcomes.BUSY, null)
                        : handlers.command(
                                handler,
                                handler.signature()
                                        .read(command, state.binding().stored()),
                                null));
        return ended.kind() == HandlerRunner.Kind.DONE && ended.outcome().equals(Outcomes.BUSY) ? null : ended;
    }

    /** Whether it has a field or a constant that this release does not know. */
    private boolean isOfLaterRelease(Handler<Transaction> handler, byte[] command) {
        try {
            if (state.binding().hasUnknown()) {
                handler.signature().read(command, state.binding().known());
            }
            return false;
        } catch (InvalidValueException unreadable) {
            return unreadable.kind() == InvalidValueException.Kind.MALFORMED;
        }
    }

    /** It stays a timer, so that a handler can still cancel it. It is listed until just after its next attempt. */
    private void awaitRelease(String timer, String command) {
        String id = FailedWork.TIMER + timer + WAITING;
        StoredRow listed = state.data(OwnTables.FAILED.name()).get(NAMES.encode(id));
        long since = listed == null
                ? draft.time()
                : ((BuiltIn.Failed) TypeMapper.of(BuiltIn.Failed.class).decode(listed.value())).time();
        long due = draft.time() + Math.min(LONGEST_PAUSE_MILLIS, Math.max(PAUSE_MILLIS, (draft.time() - since) / 2));
        draft.put(OwnTables.TIMERS, timer, command, due);
        // The list has a copy of the command, so it may have no room.
        if (listed == null && !draft.capacity.hasHeapRoom()) {
            return;
        }
        list(
                id,
                timer,
                command,
                since,
                "It waits until the members run a release that knows its command and its data",
                due + PAUSE_MILLIS);
    }

    private void list(String id, String timer, String command, long since, String cause, long expiresAt) {
        draft.put(
                OwnTables.FAILED, id, new BuiltIn.Failed(id, since, cause, command, NAMES.encode(timer), 0), expiresAt);
    }

    /** Its failure stays listed, but a retry would run what a handler has cancelled or replaced. */
    static void cancelFailed(String timer, Transaction tx) {
        tx.values(OwnTables.FAILED, Range.all().startingWith(FailedWork.TIMER + timer + "@"))
                .filter(failed -> !failed.id().endsWith(WAITING) && Arrays.equals(failed.key(), NAMES.encode(timer)))
                .toList()
                .forEach(failed -> tx.put(
                        OwnTables.FAILED,
                        failed.id(),
                        new BuiltIn.Failed(
                                failed.id(),
                                failed.time(),
                                failed.cause(),
                                BuiltIn.Failed.shortened(failed.work()),
                                new byte[0],
                                0)));
    }

    /** A deploy is over, so the first timers that have waited for it need not sit out their pauses. */
    void wakeWaiting() {
        Iterator<BuiltIn.Failed> listed = new StateView(state, true)
                .values(OwnTables.FAILED, Range.all().startingWith(FailedWork.TIMER))
                .iterator();
        for (int count = 0; draft.hasRoom(count) && listed.hasNext(); count++) {
            BuiltIn.Failed failed = listed.next();
            if (isWaiting(failed)) {
                endWait(failed, true);
            }
        }
    }

    /** Cancels the timers with a command, or a portion of them. Returns whether none is left. */
    boolean cancelAll(String command) {
        long byteCount = 0;
        for (StoredRow row : state.data(OwnTables.TIMERS.name()).select(KeyRange.ALL)) {
            if (Json.tagOf(Json.utf8(commandOf(row))).equals(command)) {
                if (byteCount > CANCELLED_BYTES) {
                    return false;
                }
                byteCount += StoredRow.OVERHEAD_BYTES + row.key().length;
                draft.expire(OwnTables.TIMERS.name(), row);
                draft.remove(OwnTables.FAILED, FailedWork.TIMER + NAMES.decode(row.key()) + WAITING);
            }
        }
        return true;
    }

    /** Whether the failed work is a timer that is still set. */
    boolean isWaiting(BuiltIn.Failed failed) {
        return failed.id().endsWith(WAITING);
    }

    /** Makes a waiting timer due at once, or cancels it. It does nothing if a handler has replaced the timer. */
    void endWait(BuiltIn.Failed failed, boolean runs) {
        String timer = (String) NAMES.decode(failed.key());
        // The row is read directly, because a view would hide a timer that is due, as if it had expired.
        StoredRow row = state.data(OwnTables.TIMERS.name()).get(failed.key());
        if (row != null && commandOf(row).equals(failed.work())) {
            draft.remove(OwnTables.TIMERS, timer);
            if (runs) {
                draft.put(OwnTables.TIMERS, timer, failed.work(), draft.time() + 1);
            }
        }
    }
}
