package io.github.reactiveraft.core.runtime.internal.proposal;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.Ticket;
import io.github.reactiveraft.api.session.Admission;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Counts the commands that wait at this node, and refuses those beyond the limits. For any thread. */
public final class CommandAdmission {

    /** The largest command that may use the reserve, in bytes. */
    public static final int SMALL_BYTES = 256;

    private final UnaryOperator<RaftException> refusal;
    private final Admission admission;
    private final IntFunction<Runnable> admitting = this::admit;

    /**
     * For a small command of a client that has no other one under way, if the admission is full. Clients that flood a
     * node must not shut out one that only renews its leases.
     */
    private final Admission reserve;

    private final IntFunction<Runnable> admittingWithReserve = this::admitWithReserve;

    /** @param refusal reports a refusal, and returns it */
    public CommandAdmission(GroupContext group, UnaryOperator<RaftException> refusal) {
        this.refusal = refusal;
        this.admission = group.newAdmission();
        int reserveCount = group.limits().pendingCount() / 4;
        this.reserve = new Admission(group.self().value(), reserveCount, Long.MAX_VALUE);
    }

    public Admission withoutReserve() {
        return admission;
    }

    /** Counts a request, or refuses it by an exception; the result ends the counting. */
    public Runnable admit(int size) {
        RaftException overloaded = admission.admit(size);
        if (overloaded != null) {
            throw refusal.apply(overloaded);
        }
        return () -> admission.release(size);
    }

    private Runnable admitWithReserve(int size) {
        RaftException overloaded = admission.admit(size);
        if (overloaded == null) {
            return () -> admission.release(size);
        }
        if (reserve.admit(size) != null) {
            throw refusal.apply(overloaded);
        }
        return () -> reserve.release(size);
    }

    /** Like {@link #admit}, but with the reserve if this command may use it. */
    public IntFunction<Runnable> of(@Nullable Ticket ticket, Bytes payload) {
        return isUrgent(ticket, payload) ? admittingWithReserve : admitting;
    }

    /** Whether a command is small, and its client has no earlier one under way. */
    public static boolean isUrgent(@Nullable Ticket ticket, Bytes payload) {
        return ticket != null && ticket.lag() == 0 && payload.length() <= SMALL_BYTES;
    }
}
