package io.github.reactiveraft.core.runtime.internal.client;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.session.NamedCodec;
import io.github.reactiveraft.api.session.PayloadCodec;
import io.github.reactiveraft.core.runtime.internal.loop.RaftLoop;
import java.util.function.Supplier;

/**
 * Checks a command before this node proposes it: it must be decodable, and valid for the state machine. For any thread.
 */
final class CommandValidator<C> {

    private final NodeId self;
    private final StateMachine<C, ?, ?> machine;
    // A field, so that a command does not create it anew.
    private final Supplier<Codec<C>> commandCodec;
    private final PayloadCodec payloads;
    private final RaftLoop loop;

    private volatile long appliedTerm;

    CommandValidator(NodeId self, StateMachine<C, ?, ?> machine, PayloadCodec payloads, RaftLoop loop) {
        this.self = self;
        this.machine = machine;
        this.commandCodec = NamedCodec.commands(machine);
        this.payloads = payloads;
        this.loop = loop;
    }

    /** Entries were applied, the last of which has this term; on the loop. */
    void applied(long term) {
        appliedTerm = term;
    }

    /** A command that no replica can decode, now or after a restart, must not get into the log. */
    C requireDecodable(Bytes payload) {
        return payloads.decode(commandCodec, payload);
    }

    C requireValid(Bytes payload) {
        C command = requireDecodable(payload);
        boolean isCurrent = appliedTerm == loop.view().term();
        try {
            machine.validate(command);
        } catch (RaftException.Unavailable later) {
            throw later;
        } catch (Throwable thrown) {
            if (!isCurrent) {
                // The state that has refused it may be far behind the log.
                throw new RaftException.Unavailable(self + " is still applying its log: try again in a moment");
            }
            throw thrown instanceof RaftException.Rejected refused
                    ? refused
                    : new RaftException.Rejected("The command is not valid: " + thrown, thrown);
        }
        return command;
    }

    C requireFitsAndValid(Bytes payload) {
        payloads.checkSize(payload);
        return requireValid(payload);
    }
}
