package io.github.reactiveraft.tables;

import io.github.reactiveraft.api.SimpleStateMachine;
import io.github.reactiveraft.api.StateMachine;
import java.util.function.Supplier;

/**
 * The definition of a state machine whose state, commands and queries are records. You write a handler for each command
 * and query, and get the codecs, the snapshot, the digest and rolling upgrades:
 *
 * <pre>{@code
 * record Total(long value) {}
 * record Add(long delta) implements Command<Long> {}
 * record Get() implements Query<Long> {}
 *
 * RecordMachine TALLY = RecordMachine.of(Total.class, new Total(0))
 *         .command(Add.class, (add, context) -> {
 *             context.update(new Total(context.state().value() + add.delta()));
 *             return context.state().value();
 *         })
 *         .query(Get.class, (get, total) -> total.value())
 *         .build();
 *
 * Mono<Long> total = RecordClient.of(node).submit(new Add(5));
 * }</pre>
 *
 * <p>Unlike those of a {@link Service}, <b>the handlers run on every replica, and again when a log is replayed.</b> So
 * they must be deterministic and must not block, and an exception other than a {@link Refusal} stops the node; see
 * {@link StateMachine#apply}. The state should stay below {@link SimpleStateMachine#LARGE_STATE_BYTES} as JSON.
 *
 * <p>A later release may add commands, events, constants, subtypes, and fields that have a {@link Default} or may be
 * absent. The cluster switches to them once all members run that release. Until then, a command that uses them is
 * refused, new fields keep their defaults, and new events are not emitted.
 *
 * <p>A definition is immutable, so keep it in a constant.
 */
public final class RecordMachine {

    private final Supplier<StateMachine<Command<?>, Query<?>, ServiceMessage>> machines;

    RecordMachine(Supplier<StateMachine<Command<?>, Query<?>, ServiceMessage>> machines) {
        this.machines = machines;
    }

    /**
     * Begins a definition.
     *
     * @param type of the state: a record, a sealed interface of records, or another type that a service can store
     * @param initial the state of a new cluster; a cluster that exists keeps the one with which it began
     * @throws IllegalArgumentException if the type, or a part of it, is not supported
     */
    public static <S> RecordMachineBuilder<S> of(Class<S> type, S initial) {
        return new RecordMachineBuilder<>(type, initial);
    }

    /**
     * Creates a new state machine, for one start of a node, or as the codecs of a remote client. Its results and
     * changes are JSON; a {@link RecordClient} gives them their types.
     */
    public StateMachine<Command<?>, Query<?>, ServiceMessage> machine() {
        return machines.get();
    }
}
