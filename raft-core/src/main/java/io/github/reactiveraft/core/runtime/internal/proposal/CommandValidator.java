package io.github.reactiveraft.core.runtime.internal.proposal;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.internal.RoomCheck;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.session.NamedCodec;
import io.github.reactiveraft.api.session.PayloadCodec;
import io.github.reactiveraft.core.runtime.internal.loop.RaftLoop;
import java.util.function.Supplier;

/**
 * Checks a command before this node proposes it: it must be decodable, and valid for the state machine. For any thread.
 */
public final class CommandValidator<C> {

    private final NodeId self;
    private final StateMachine<C, ?, ?> machine;
    // Kept in a field, so that the supplier is not created anew for each command.
    private final Supplier<Codec<C>> commandCodec;
    private final PayloadCodec payloads;
    private final RaftLoop loop;
    private final RoomCheck room;

    private volatile long appliedTerm;
    private volatile boolean isSwitching;

    public CommandValidator(NodeId self, StateMachine<C, ?, ?> machine, PayloadCodec payloads, RaftLoop loop) {
        this.self = self;
        this.machine = machine;
        this.commandCodec = NamedCodec.commands(machine);
        this.payloads = payloads;
        this.loop = loop;
        this.room = machine.leaderExecution().map(RoomCheck::of).orElse(RoomCheck.NONE);
    }

    /** Entries were applied, the last of which has this term; on the loop. */
    public void applied(long term) {
        appliedTerm = term;
    }

    /** Sets whether the state may be about to switch to this release, so that its refusals are not final. */
    public void switching(boolean value) {
        isSwitching = value;
    }

    /** Decodes a command, or throws: one that no replica can decode, now or after a restart, must not be logged. */
    public C requireDecodable(Bytes payload) {
        return payloads.decode(commandCodec, payload);
    }

    public C requireValid(Bytes payload) {
        if (payload.length() > RoomCheck.SMALL_BYTES) {
            byte[] start = new byte[RoomCheck.START_BYTES];
            payload.buffer().get(start);
            requireRoom(start, payload.length());
        }
        C command = requireDecodable(payload);
        boolean isCurrent = isCurrent();
        try {
            machine.validate(command);
        } catch (Throwable thrown) {
            throw refusal(thrown, isCurrent);
        }
        return command;
    }

    /**
     * See {@link StateMachine#bypassesCommandQueues}. False if that or the decoding throws, because a follower of an
     * older release may not even know the command.
     */
    public boolean bypassesCommandQueues(Bytes payload) {
        try {
            return machine.bypassesCommandQueues(requireDecodable(payload));
        } catch (Throwable unknown) {
            return false;
        }
    }

    /** See {@link RoomCheck#requireRoomForCommand}. */
    public void requireRoom(byte[] start, int length) {
        boolean isCurrent = isCurrent();
        try {
            room.requireRoomForCommand(start, length);
        } catch (RaftException tooLarge) {
            throw refusal(tooLarge, isCurrent);
        }
    }

    private boolean isCurrent() {
        return !isSwitching && appliedTerm == loop.view().term();
    }

    private RaftException refusal(Throwable thrown, boolean isCurrent) {
        if (thrown instanceof RaftException.Unavailable later) {
            return later;
        }
        if (!isCurrent) {
            // The refusal is not final, because the state that has refused the command may be far behind the log.
            return new RaftException.Unavailable(self + " is still applying its log: try again in a moment");
        }
        return thrown instanceof RaftException.Rejected refused
                ? refused
                : new RaftException.Rejected("The command is not valid: " + thrown, thrown);
    }

    public C requireFitsAndValid(Bytes payload) {
        payloads.checkSize(payload);
        return requireValid(payload);
    }
}
