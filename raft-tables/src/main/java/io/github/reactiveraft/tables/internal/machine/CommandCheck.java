package io.github.reactiveraft.tables.internal.machine;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.internal.FailureReason;
import io.github.reactiveraft.api.internal.ServiceBytes;
import io.github.reactiveraft.api.session.LibraryFeature;
import io.github.reactiveraft.tables.Transaction;
import io.github.reactiveraft.tables.internal.json.InvalidValueException;
import io.github.reactiveraft.tables.internal.json.Json;
import io.github.reactiveraft.tables.internal.json.Scope;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import io.github.reactiveraft.tables.internal.protocol.KeyedCommand;
import io.github.reactiveraft.tables.internal.protocol.Outcomes;
import io.github.reactiveraft.tables.internal.protocol.Signature;
import io.github.reactiveraft.tables.internal.schema.Binding;
import io.github.reactiveraft.tables.internal.schema.Handler;
import java.nio.ByteBuffer;
import java.util.Objects;

/**
 * Checks a client's command on the leader, before it is executed. The methods throw {@link RaftException.Rejected}. For
 * any thread.
 *
 * @param logsWrites whether the leader executes, which the newer built-in commands need
 */
record CommandCheck(Binding binding, boolean logsWrites) {

    /** On arrival. If the leader executes, this runs no code of the user, which has to wait for {@link #read}. */
    void validate(byte[] message) {
        try {
            KeyedCommand keyed = KeyedCommand.read(message);
            String name = Json.tagOf(keyed.command());
            Signature ofOperator = CommandRunner.OF_OPERATORS.get(name);
            if (!logsWrites && (keyed.key() != null || ofOperator != null || ClientCommands.versionOf(name) > 1)) {
                throw Outcomes.notYet(
                        FailureReason.FEATURE_LEVEL_TOO_LOW,
                        "The cluster is not at feature level " + LibraryFeature.LOGGED_WRITES.level()
                                + ", so it has no idempotency keys, no failed work and no holds");
            }
            if (keyed.key() != null && !ClientCommands.takesKey(name)) {
                throw new InvalidValueException("This built-in command takes no idempotency key");
            }
            if (ofOperator != null) {
                ofOperator.read(message, Scope.STRICT);
            } else if (!logsWrites) {
                read(message);
            } else if (keyed.key() == null) {
                // One with a key may have been executed before, so it is checked only when that is known.
                handler(name);
            }
        } catch (RuntimeException invalid) {
            throw rejection(invalid);
        }
    }

    /** Throws if an admin command is spelled so that the transport, which looks at its first bytes, misses it. */
    static void requireAuthorizedSpelling(String name, byte[] message) {
        if (name.startsWith(BuiltIn.PREFIX + "admin-") && !ServiceBytes.isAdminCommand(ByteBuffer.wrap(message))) {
            throw new InvalidValueException(
                    "This command must begin with {\"" + name + "\", without spaces, escapes or an idempotency key");
        }
    }

    /** Runs the constructors and validators of a command without a key, and returns it. */
    Object read(byte[] json) {
        try {
            Object command = handler(Json.tagOf(json))
                    .signature()
                    .read(json, logsWrites ? binding.scope() : binding.scope().in(Scope.Form.EXACT));
            binding.definition().requireOwnShard(command);
            binding.definition().validators().forEach(check -> check.accept(command));
            return command;
        } catch (RuntimeException invalid) {
            throw rejection(invalid);
        }
    }

    private Handler<Transaction> handler(String name) {
        Handler<Transaction> handler = ClientCommands.handlerOf(name, binding.definition());
        if (handler == null) {
            throw QueryRunner.unknown(
                    "command", name, binding.definition().commands().keySet());
        }
        binding.scope().require(handler.element());
        return handler;
    }

    private RaftException.Rejected rejection(RuntimeException invalid) {
        if (invalid instanceof RaftException.Rejected rejected) {
            return rejected;
        }
        if (invalid instanceof InvalidValueException value && value.kind() == InvalidValueException.Kind.NOT_IN_FORCE) {
            return binding.isAhead()
                    ? Outcomes.notYet(FailureReason.NOT_IN_SCHEMA_YET, invalid.getMessage())
                    : new RaftException.Rejected(invalid.getMessage() + ", because it has been retired", invalid);
        }
        return new RaftException.Rejected(
                Objects.requireNonNullElse(invalid.getMessage(), invalid.toString()), invalid);
    }
}
