package io.github.reactiveraft.core.runtime.internal.proposal;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.internal.FailureReason;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.Ticket;
import io.github.reactiveraft.api.session.Admission;
import io.github.reactiveraft.api.spi.BatchItem;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.group.QueueTime;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Counts the commands that wait at this node, and refuses those beyond the limits. For any thread. */
public final class CommandAdmission {

    private final UnaryOperator<RaftException> refusal;
    private final Predicate<Bytes> isExempt;
    private final GroupContext group;
    private final Admission admission;
    private final UrgentCommands urgent = new UrgentCommands();

    /** The room that only {@link UrgentCommands} may use, when the ordinary admission is full. */
    private final Admission reserve;

    /** A larger command is not decoded to find out whether it may go first. */
    private final int urgentBytes;

    /**
     * @param refusal reports a refusal, and returns it
     * @param isExempt whether a command is admitted however long others have waited
     * @param urgentBytes the size of the largest command that may go first
     */
    public CommandAdmission(
            GroupContext group, UnaryOperator<RaftException> refusal, Predicate<Bytes> isExempt, int urgentBytes) {
        this.urgentBytes = urgentBytes;
        this.group = group;
        this.isExempt = isExempt;
        this.refusal = refusal;
        this.admission = group.newAdmission();
        int reserveCount = group.limits().pendingCount() / 4;
        long smallBytes = (long) reserveCount * (EntryBatch.ENTRY_OVERHEAD + UrgentCommands.SMALL_BYTES);
        this.reserve = new Admission(group.self().value(), reserveCount, smallBytes + urgentBytes);
    }

    public Admission withoutReserve() {
        return admission;
    }

    /** Throws if this command is to be refused because others have waited too long. */
    public void requireShortWait(Bytes payload) {
        Supplier<RaftException> refused = refusalForLongWait(payload);
        if (refused != null) {
            throw refused.get();
        }
    }

    /**
     * Like {@link #requireShortWait}, but returns a supplier of the refusal, or null. The caller may still admit the
     * command, so the refusal is reported only when the supplier is called.
     */
    public @Nullable Supplier<RaftException> refusalForLongWait(Bytes payload) {
        return group.queueTime().isOverLimit() && !isExempt.test(payload) ? this::refuseForLongWait : null;
    }

    private RaftException refuseForLongWait() {
        return refusal.apply(FailureReason.LONG_WAIT.attachTo(
                new RaftException.Overloaded("Commands have been waiting on " + group.logName()
                        + " for longer than its max-queue-time of "
                        + group.queueTime().limit().toMillis() + " ms: send less at a time")));
    }

    /** Whether a command is small, and the state machine calls it urgent. A small command is decoded for that. */
    public boolean mayGoFirst(Bytes payload) {
        return payload.length() <= urgentBytes && isExempt.test(payload);
    }

    /**
     * Counts a command without a ticket yet, or refuses it by an exception. It may use the reserve if it may go first.
     * The result ends the counting.
     */
    public Runnable admitCommand(Bytes payload) {
        return admit(EntryBatch.ENTRY_OVERHEAD + payload.length(), () -> mayGoFirst(payload));
    }

    /** Admits the opening of a session. It may use the reserve, because an urgent command may be waiting for it. */
    public Runnable admitOpening(int size) {
        return admit(size, () -> true);
    }

    private Runnable admit(int size, BooleanSupplier mayUseReserve) {
        RaftException overloaded = admission.admit(size);
        if (overloaded != null && (!mayUseReserve.getAsBoolean() || reserve.admit(size) != null)) {
            throw refusal.apply(overloaded);
        }
        Admission counted = overloaded == null ? admission : reserve;
        return () -> counted.release(size);
    }

    /** Like {@link #admitCommand} for a command of another process, whose wait begins now. */
    public Runnable admit(@Nullable Ticket ticket, Bytes payload) {
        Runnable release = count(ticket, payload);
        Runnable endWait = beginWait(payload);
        return () -> {
            endWait.run();
            release.run();
        };
    }

    /** A command begins to wait. The result must be run once, when it waits no more. */
    public Runnable beginWait(Bytes payload) {
        return isTimed(payload) ? group.queueTime().enter() : () -> {};
    }

    /**
     * Whether a command's wait counts as queue time. That of an exempt command does not: those keep coming, so a slow
     * cluster would never get below the limit. Finding that out decodes the command, so a large one is checked only
     * while others are refused, and none if there is no limit.
     */
    private boolean isTimed(Bytes payload) {
        QueueTime queue = group.queueTime();
        return queue.limit().isZero() || !(queue.isOverLimit() ? isExempt.test(payload) : mayGoFirst(payload));
    }

    /** Counts a command, or throws its refusal; an urgent one may use the reserve. The result ends the counting. */
    private Runnable count(@Nullable Ticket ticket, Bytes payload) {
        int size = EntryBatch.ENTRY_OVERHEAD + payload.length();
        if (ticket == null) {
            return admitCommand(payload);
        }
        boolean isUrgent = urgent.enter(ticket, payload);
        RaftException overloaded = admission.admit(size);
        if (overloaded != null && (!(isUrgent || mayGoFirst(payload)) || reserve.admit(size) != null)) {
            urgent.leave(ticket.session());
            throw refusal.apply(overloaded);
        }
        Admission counted = overloaded == null ? admission : reserve;
        return () -> {
            counted.release(size);
            urgent.leave(ticket.session());
        };
    }

    /** Counts all commands of a batch, or returns null if some may have to be refused; the result ends the counting. */
    @Nullable
    Runnable admitAll(List<BatchItem> commands) {
        long byteCount = byteCount(commands);
        if (group.queueTime().isOverLimit() || !admission.admitAll(commands.size(), byteCount)) {
            return null;
        }
        List<Long> sessions = sessions(commands);
        sessions.forEach(urgent::enter);
        int count = commands.size();
        Runnable endWait = commands.stream().anyMatch(command -> isTimed(command.payload()))
                ? group.queueTime().enter()
                : () -> {};
        return () -> {
            endWait.run();
            admission.releaseAll(count, byteCount);
            sessions.forEach(urgent::leave);
        };
    }

    private static long byteCount(List<BatchItem> commands) {
        long bytes = 0;
        for (BatchItem command : commands) {
            bytes += EntryBatch.ENTRY_OVERHEAD + command.payload().length();
        }
        return bytes;
    }

    /** The sessions of these commands, with one element for each run of the same session, so usually one in all. */
    private static List<Long> sessions(List<BatchItem> commands) {
        List<Long> sessions = new ArrayList<>(1);
        long last = 0;
        for (BatchItem command : commands) {
            Ticket ticket = command.ticket();
            if (ticket != null && ticket.session() != last) {
                last = ticket.session();
                sessions.add(last);
            }
        }
        return sessions;
    }
}
