package io.github.reactiveraft.core.runtime.internal.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.LeaderExecution;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.Proposal;
import io.github.reactiveraft.api.model.Ticket;
import io.github.reactiveraft.api.spi.BatchItem;
import io.github.reactiveraft.core.replicated.Replica;
import io.github.reactiveraft.core.runtime.Adder;
import io.github.reactiveraft.core.runtime.internal.execution.ExecutionStage;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Many urgent commands that the leader has taken from its queue together with others. Each batch runs one command. */
class UrgentBurstTest extends FrontendFixture {

    private static final long SESSION = 1;

    private final List<Long> executed = new ArrayList<>();

    @Test
    void onlySixteenPassBeforeAnotherCommandHasItsTurn() {
        ClientFrontend<Long, Long, Long> frontend = executing();
        frontend.proposals().letPass(payload -> payload.buffer().getLong() >= 1_000);
        List<Long> urgent = LongStream.range(1_000, 1_020).boxed().toList();

        submit(frontend, 1);
        submit(frontend, 2, 3);
        urgent.forEach(command -> submit(frontend, command));
        for (int round = 0; round < 30; round++) {
            lab.commitAll();
        }

        assertThat(executed)
                .isEqualTo(Stream.of(List.of(1L, 2L), urgent.subList(0, 16), List.of(3L), urgent.subList(16, 20))
                        .flatMap(List::stream)
                        .toList());
    }

    private ClientFrontend<Long, Long, Long> executing() {
        machine = new Adder() {
            @Override
            public Optional<LeaderExecution> leaderExecution() {
                return Optional.of(new Execution());
            }
        };
        ClientFrontend<Long, Long, Long> frontend = leading();
        Replica<Long, Long> replica = new Replica<>(machine);
        replica.apply(EntryBatch.encode(SESSION, 1, 0, List.of(Proposal.openSession(Duration.ofHours(1)))), SESSION);
        ExecutionStage<Long> stage = new ExecutionStage<>(
                bench.group(), lab.loop, replica, frontend.proposals(), () -> 1 << 20, () -> false, () -> 0);
        lab.loop.follow(stage.batches(), done -> {});
        stage.applied(lab.view().term());
        return frontend;
    }

    private void submit(ClientFrontend<Long, Long, Long> frontend, long... commands) {
        hear(frontend.submitBatch(LongStream.of(commands)
                .mapToObj(command -> new BatchItem(
                        new Ticket(SESSION, command, 0), Bytes.of(Codec.int64().encode(command))))
                .toList()));
        lab.scheduler.runAll();
    }

    /** It does not run ahead, so all that comes during the first commit is taken at once. */
    private final class Draft implements LeaderExecution.Batch {

        @Override
        public ByteBuffer execute(ByteBuffer command, LeaderExecution.Context context) {
            context.endBatch();
            executed.add(command.getLong(command.position()));
            return command;
        }

        @Override
        public boolean mayRunAhead() {
            return false;
        }

        @Override
        public boolean assume(List<ByteBuffer> writes, long term, long index) {
            return false;
        }

        @Override
        public ByteBuffer query(ByteBuffer query) {
            throw new AssertionError("Nobody reads");
        }

        @Override
        public ByteBuffer skip() {
            throw new AssertionError("No command is logged twice");
        }

        @Override
        public boolean isOverdueAfter(Duration step) {
            return false;
        }

        @Override
        public void close() {}
    }

    private final class Execution implements LeaderExecution {

        @Override
        public Batch begin() {
            return new Draft();
        }

        @Override
        public int commandVersion() {
            return 1;
        }

        @Override
        public void switchedOn() {}

        @Override
        public boolean isNew() {
            return false;
        }

        @Override
        public boolean holdsSwitch() {
            return false;
        }

        @Override
        public long compactionIndex() {
            return 0;
        }

        @Override
        public Optional<String> restartReason() {
            return Optional.empty();
        }
    }
}
