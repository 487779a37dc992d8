package io.github.reactiveraft.tables.internal.machine;

import io.github.reactiveraft.api.session.LibraryFeature;
import io.github.reactiveraft.tables.Transaction;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import io.github.reactiveraft.tables.internal.protocol.Signature;
import io.github.reactiveraft.tables.internal.schema.Definition;
import io.github.reactiveraft.tables.internal.schema.Handler;
import io.github.reactiveraft.tables.internal.schema.Schema;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The commands that any client may send: those of the service, and some built-in ones. */
public final class ClientCommands {

    private static final Handler<Transaction> CLAIM = handler(BuiltIn.Claim.class, ConsumerCommands::claim);
    private static final Handler<Transaction> ACKNOWLEDGE =
            handler(BuiltIn.Acknowledge.class, ConsumerCommands::acknowledge);
    private static final Handler<Transaction> SETTLE = handler(BuiltIn.Settle.class, ConsumerCommands::settle);
    private static final Handler<Transaction> REPORT = handler(BuiltIn.Report.class, (report, tx) -> {
        ConsumerCommands.report(report, tx);
        return null;
    });
    private static final Handler<Transaction> TARGET = handler(BuiltIn.Target.class, (target, tx) -> null);

    private static final Map<String, Handler<Transaction>> BUILT_IN = Stream.of(
                    CLAIM, ACKNOWLEDGE, SETTLE, REPORT, TARGET)
            .collect(Collectors.toUnmodifiableMap(Handler::name, handler -> handler));

    private static final Set<String> URGENT = CommandRunner.signatures(
                    BuiltIn.Claim.class,
                    BuiltIn.Acknowledge.class,
                    BuiltIn.Settle.class,
                    BuiltIn.Hold.class,
                    BuiltIn.Release.class)
            .keySet();

    private ClientCommands() {}

    private static <C> Handler<Transaction> handler(Class<C> type, BiFunction<C, Transaction, @Nullable Object> run) {
        Handler.Code<Transaction> code = (command, tx) -> run.apply(type.cast(command), tx);
        return new Handler<>(Signature.of(type), Schema.SERVICE, code, code);
    }

    /** Null if there is no such command. */
    public static @Nullable Handler<Transaction> handlerOf(String name, Definition definition) {
        return BUILT_IN.getOrDefault(name, definition.commands().get(name));
    }

    /**
     * Whether a command takes, renews or releases a lease. Refusing it would make an overload worse: a worker that
     * loses its lease repeats effects, and a shard that is held for a backup serves no command until it is released.
     */
    static boolean isUrgent(String name) {
        return URGENT.contains(name);
    }

    static boolean takesKey(String name) {
        return !name.startsWith(BuiltIn.PREFIX) || name.equals(TARGET.name());
    }

    /** The first command version that has this command. */
    public static int versionOf(String name) {
        if (name.equals(SETTLE.name())) {
            return LibraryFeature.PARALLEL_EFFECTS.version();
        }
        return name.equals(REPORT.name()) || name.equals(TARGET.name()) ? LibraryFeature.LOGGED_WRITES.version() : 1;
    }
}
