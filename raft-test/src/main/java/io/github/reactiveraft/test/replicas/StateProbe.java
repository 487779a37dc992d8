package io.github.reactiveraft.test.replicas;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.model.Bytes;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Something that a state machine can be asked between two commands, as often as one likes, and answers alike
 * everywhere.
 */
sealed interface StateProbe {

    /** What a machine says at a point. */
    <C, Q, R> Output ask(
            StateMachine<C, Q, R> machine, ComparisonPoint at, Supplier<? extends StateMachine<C, Q, R>> machines);

    /** The state, as a snapshot has it; decoded, it is a machine that was restored from it. */
    record State() implements StateProbe {
        @Override
        public <C, Q, R> Output ask(
                StateMachine<C, Q, R> machine, ComparisonPoint at, Supplier<? extends StateMachine<C, Q, R>> machines) {
            Object name = at.name("the state behind ");
            Codec<StateMachine<C, Q, R>> restoring = Codec.of(
                    restored -> new byte[0],
                    state -> SnapshotCopier.restored(machines.get(), Bytes.copyOf(state))
                            .orElseThrow(() -> new IllegalStateException("restore() fails")));
            Optional<Bytes> state = SnapshotCopier.of(machine);
            return state.map(bytes -> new Output(name, restoring, bytes))
                    .orElseGet(() -> Output.said(name, "without a snapshot"));
        }
    }

    /** The number that nodes compare. */
    record Digest() implements StateProbe {
        @Override
        public <C, Q, R> Output ask(
                StateMachine<C, Q, R> machine, ComparisonPoint at, Supplier<? extends StateMachine<C, Q, R>> machines) {
            return said(machine.digest(), at);
        }

        static Output said(long digest, ComparisonPoint at) {
            return Output.of(at.name("the digest() behind "), Codec.int64(), digest);
        }
    }

    /** When the leader is to submit a command by itself. */
    record NextWakeup() implements StateProbe {
        @Override
        public <C, Q, R> Output ask(
                StateMachine<C, Q, R> machine, ComparisonPoint at, Supplier<? extends StateMachine<C, Q, R>> machines) {
            return Output.said(
                    at.name("the time of nextWakeup() behind "),
                    machine.nextWakeup().map(wakeup -> wakeup.at().toString()).orElse("none"));
        }
    }

    /**
     * The answer to a query.
     *
     * @param query encoded, so that every machine gets one of its own
     */
    record Answer(Bytes query) implements StateProbe {
        @Override
        public <C, Q, R> Output ask(
                StateMachine<C, Q, R> machine, ComparisonPoint at, Supplier<? extends StateMachine<C, Q, R>> machines) {
            Q question = machine.queryCodec().decode(query.buffer());
            try {
                return answered(machine, at, question, machine.query(question));
            } catch (RuntimeException refused) {
                return refused(at, question, refused);
            }
        }

        static <R> Output answered(StateMachine<?, ?, R> machine, ComparisonPoint at, Object question, R answer) {
            return Output.of(name(at, question), machine.resultCodec(), answer);
        }

        static Output refused(ComparisonPoint at, Object question, RuntimeException refused) {
            return Output.said(
                    name(at, question), "refused with " + refused.getClass().getName());
        }

        private static Object name(ComparisonPoint at, Object question) {
            return new Name(question, at);
        }

        private record Name(Object question, ComparisonPoint at) {
            @Override
            public String toString() {
                return "the answer to query " + Shown.text(question) + " behind " + at;
            }
        }
    }
}
