package io.github.reactiveraft.tables.internal.machine;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.session.LibraryFeature;
import io.github.reactiveraft.tables.internal.json.InvalidValueException;
import io.github.reactiveraft.tables.internal.json.Json;
import io.github.reactiveraft.tables.internal.json.Scope;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import io.github.reactiveraft.tables.internal.protocol.Import;
import io.github.reactiveraft.tables.internal.protocol.KeyOptions;
import io.github.reactiveraft.tables.internal.protocol.KeyedCommand;
import io.github.reactiveraft.tables.internal.protocol.Outcomes;
import io.github.reactiveraft.tables.internal.protocol.Signature;
import io.github.reactiveraft.tables.internal.schema.Binding;
import org.jspecify.annotations.Nullable;

/**
 * A command that the leader will log. All rejections happen here, before there is a {@link Draft} for the command, so a
 * rejected command leaves no trace in its batch.
 *
 * @param builtIn null for a command that has a handler
 * @param isBusy whether the service is starting or migrating, and so runs no handler
 * @param validated null unless the validation has read the command
 */
record CheckedCommand(
        KeyedCommand keyed,
        String name,
        @Nullable Object builtIn,
        boolean isBusy,
        @Nullable Validated validated) {

    record Validated(Object request, Binding binding) {}

    /**
     * Throws {@link RaftException.Rejected} if the command is not valid.
     *
     * @param version the command version in force
     * @param endBatch see {@link HandlerWatch.OfBatch#run}
     */
    static CheckedCommand of(
            byte[] message, ServiceState state, int version, HandlerWatch.OfBatch watch, Runnable endBatch) {
        CheckedCommand command = read(message, state.binding().schema().revision() == 0 || state.isMigratingAll());
        int needed = command.version();
        if (version < needed) {
            throw Outcomes.belowLevel(needed);
        }
        if (command.builtIn == null && command.keyed.key() == null && !command.isBusy) {
            Object request = command.validate(message, state.binding(), watch, endBatch);
            return new CheckedCommand(
                    command.keyed, command.name, null, false, new Validated(request, state.binding()));
        }
        return command;
    }

    /**
     * The record for the handler. It is read again if the schema could make a difference, or if a validator has had it,
     * which may have kept or changed it.
     */
    Object request(Signature signature, Binding binding) {
        return validated != null
                        && validated.binding().equals(binding)
                        && binding.scope().hidden().isEmpty()
                        && binding.definition().validators().isEmpty()
                ? validated.request()
                : signature.read(keyed.command(), binding.stored());
    }

    private static CheckedCommand read(byte[] message, boolean isBusy) {
        try {
            KeyedCommand keyed = KeyedCommand.read(message);
            String name = Json.tagOf(keyed.command());
            CommandCheck.requireAuthorizedSpelling(name, message);
            Signature signature = CommandRunner.OF_LEADER.getOrDefault(name, CommandRunner.OF_OPERATORS.get(name));
            Object builtIn = signature == null ? null : signature.read(keyed.command(), Scope.LENIENT);
            return new CheckedCommand(keyed, name, builtIn, isBusy, null);
        } catch (InvalidValueException malformed) {
            throw new RaftException.Rejected(String.valueOf(malformed.getMessage()), malformed);
        }
    }

    private int version() {
        KeyOptions options = keyed.options();
        if (options.overtakes()) {
            return LibraryFeature.WIDE_DELIVERY_WINDOW.version();
        } else if (options.keepsOneKey()) {
            return LibraryFeature.FORMER_KEYS_ARE_ONLY_READ.version();
        } else if (builtIn instanceof Import) {
            return LibraryFeature.IMPORT_OF_ROWS.version();
        }
        return builtIn instanceof BuiltIn.Drop
                ? LibraryFeature.SUSPENSION_AFTER_ROLLBACK.version()
                : ClientCommands.versionOf(name);
    }

    /** Runs the constructors and validators of the command, which are code of the user. */
    private Object validate(byte[] json, Binding binding, HandlerWatch.OfBatch watch, Runnable endBatch) {
        try {
            return watch.run(
                    "validation of the command " + name,
                    json,
                    endBatch,
                    () -> new CommandCheck(binding, true).read(json));
        } catch (RaftException.Rejected rejected) {
            throw rejected;
        } catch (HandlerWatch.OverdueException overdue) {
            throw new RaftException.Rejected(String.valueOf(overdue.getMessage()), null);
        } catch (Throwable thrown) {
            throw new RaftException.Rejected("The command is not valid: " + FailureLog.describe(thrown), thrown);
        }
    }
}
