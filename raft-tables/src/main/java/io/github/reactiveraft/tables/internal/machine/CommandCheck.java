package io.github.reactiveraft.tables.internal.machine;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.tables.Transaction;
import io.github.reactiveraft.tables.internal.json.InvalidValueException;
import io.github.reactiveraft.tables.internal.json.Json;
import io.github.reactiveraft.tables.internal.json.Scope;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import io.github.reactiveraft.tables.internal.protocol.KeyedCommand;
import io.github.reactiveraft.tables.internal.protocol.Outcomes;
import io.github.reactiveraft.tables.internal.protocol.Signature;
import io.github.reactiveraft.tables.internal.schema.Binding;
import io.github.reactiveraft.tables.internal.schema.Definition;
import io.github.reactiveraft.tables.internal.schema.Handler;
import java.util.Objects;

/**
 * Checks a client's command on the leader, before it is executed. For any thread.
 *
 * @param logsWrites whether the leader executes, which the newer built-in commands need
 */
record CommandCheck(Binding binding, boolean logsWrites) {

    /** Throws a {@link RaftException}. */
    void validate(byte[] message) {
        try {
            KeyedCommand keyed = KeyedCommand.read(message);
            String name = Json.tagOf(keyed.command());
            Signature ofOperator = CommandRunner.OF_OPERATORS.get(name);
            if (!logsWrites
                    && (keyed.key() != null || ofOperator != null || name.equals(ConsumerCommands.REPORT_NAME))) {
                throw new RaftException.NewerVersion("The cluster is not at feature level " + ServiceExecution.VERSION
                        + ", so it has no idempotency keys and no failed work" + Outcomes.NOT_YET_TEXT);
            }
            if (keyed.key() != null && name.startsWith(BuiltIn.PREFIX)) {
                throw new InvalidValueException("A built-in command takes no idempotency key");
            }
            if (ofOperator != null) {
                ofOperator.read(message, Scope.STRICT);
            } else if (keyed.key() == null) {
                // One with a key may have been executed before, so it is checked only when that is known.
                validate(name, message);
            }
        } catch (RaftException.NewerVersion later) {
            throw later;
        } catch (RuntimeException invalid) {
            if (invalid instanceof InvalidValueException value
                    && value.kind() == InvalidValueException.Kind.NOT_IN_FORCE) {
                throw binding.isAhead()
                        ? new RaftException.NewerVersion(invalid.getMessage() + Outcomes.NOT_YET_TEXT)
                        : new RaftException.Rejected(invalid.getMessage() + ", because it has been retired", invalid);
            }
            throw new RaftException.Rejected(
                    Objects.requireNonNullElse(invalid.getMessage(), invalid.toString()), invalid);
        }
    }

    private void validate(String name, byte[] json) {
        Definition definition = binding.definition();
        Handler<Transaction> handler = ConsumerCommands.orUsers(name, definition);
        if (handler == null) {
            throw QueryRunner.unknown("command", name, definition.commands().keySet());
        }
        binding.scope().require(handler.element());
        Object command = handler.signature().read(json, binding.scope());
        definition.requireOwnShard(command);
        definition.validators().forEach(check -> check.accept(command));
    }
}
