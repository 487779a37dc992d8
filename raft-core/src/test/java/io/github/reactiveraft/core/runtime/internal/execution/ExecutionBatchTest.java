package io.github.reactiveraft.core.runtime.internal.execution;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.LeaderExecution;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.Proposal;
import io.github.reactiveraft.api.model.Ticket;
import io.github.reactiveraft.core.replicated.Replica;
import io.github.reactiveraft.core.runtime.Adder;
import io.github.reactiveraft.core.runtime.Bench;
import io.github.reactiveraft.core.runtime.Words;
import io.github.reactiveraft.core.runtime.internal.proposal.TicketKey;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ExecutionBatchTest {

    private static final long SESSION = 1;

    private final Bench bench = new Bench();
    private final Replica<Long, Long> replica = new Replica<>(new Adder());
    private final List<String> calls = new ArrayList<>();

    private static Proposal command(long session, long sequence) {
        return Proposal.command(
                new Ticket(session, sequence, 0), Bytes.of(Codec.int64().encode(sequence)));
    }

    @BeforeEach
    void applyOneCommand() {
        EntryBatch log =
                EntryBatch.encode(1, 1, 0, List.of(Proposal.openSession(Duration.ofHours(1)), command(SESSION, 1)));
        replica.apply(log, 1);
        replica.apply(log, 2);
    }

    @Test
    void noHandlerRunsForACommandThatIsAppliedInFlightOrInTheBatchAlreadyOrHasNoSession() {
        BitSet inFlight = new BitSet();
        inFlight.set(1);

        run(
                List.of(
                        command(SESSION, 1),
                        command(SESSION, 2),
                        command(SESSION, 3),
                        command(SESSION, 3),
                        command(9, 4),
                        Words.command(5)),
                inFlight,
                List.of());

        assertThat(calls).containsExactly("skip", "skip", "execute 3", "skip", "skip", "execute 5");
    }

    @Test
    void nothingIsExecutedOnADraftThatLacksTheWritesInFlight() {
        DraftRules.Writes writes =
                new DraftRules.Writes(List.of(ByteBuffer.allocate(8)), 3, 8, new TicketKey(SESSION, 2));

        ExecutionBatch.Result result = run(List.of(command(SESSION, 3)), new BitSet(), List.of(writes));

        assertThat(result).isEqualTo(ExecutionBatch.Result.NOTHING);
        assertThat(calls).isEmpty();
    }

    private ExecutionBatch.Result run(List<Proposal> requests, BitSet repeats, List<DraftRules.Writes> assumed) {
        ExecutionBatch.Plan plan = new ExecutionBatch.Plan(requests, repeats, assumed, 1, 3, Instant.EPOCH, 1 << 20);
        return new ExecutionBatch(bench.group(), replica, new Draft(), plan)
                .run()
                .blockOptional(Bench.TIMEOUT)
                .orElseThrow();
    }

    /** It cannot assume any writes. */
    private final class Draft implements LeaderExecution.Batch {

        @Override
        public ByteBuffer execute(ByteBuffer command, LeaderExecution.Context context) {
            calls.add("execute " + command.getLong(command.position()));
            return command;
        }

        @Override
        public ByteBuffer skip() {
            calls.add("skip");
            return ByteBuffer.allocate(1);
        }

        @Override
        public ByteBuffer query(ByteBuffer query) {
            throw new AssertionError("Nobody reads");
        }

        @Override
        public boolean isOverdueAfter(Duration step) {
            return false;
        }

        @Override
        public void close() {}
    }
}
