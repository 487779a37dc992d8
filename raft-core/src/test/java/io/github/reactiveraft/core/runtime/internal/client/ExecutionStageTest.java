package io.github.reactiveraft.core.runtime.internal.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.LeaderExecution;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftException.Closed;
import io.github.reactiveraft.api.RaftException.NotLeader;
import io.github.reactiveraft.api.RaftException.OutcomeUnknown;
import io.github.reactiveraft.api.RaftException.Rejected;
import io.github.reactiveraft.api.RaftException.Unavailable;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.Proposal;
import io.github.reactiveraft.api.model.RaftRequest.AppendEntries;
import io.github.reactiveraft.api.model.Ticket;
import io.github.reactiveraft.api.spi.BatchItem;
import io.github.reactiveraft.api.spi.BatchOutcome;
import io.github.reactiveraft.core.protocol.Event;
import io.github.reactiveraft.core.replicated.Applied;
import io.github.reactiveraft.core.replicated.Replica;
import io.github.reactiveraft.core.runtime.Adder;
import io.github.reactiveraft.core.runtime.Words;
import io.github.reactiveraft.core.runtime.internal.execution.ExecutionStage;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.group.MachineUse;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import reactor.core.scheduler.Schedulers;

/**
 * A leader that executes commands and runs ahead of its commits. Every handler uses up the time of its batch, so a
 * request of several commands is split.
 */
class ExecutionStageTest extends FrontendFixture {

    private static final long SESSION = 1;
    private static final long INVALID = 13;

    /** For each command that was executed, the commands whose writes its draft had then, and last itself. */
    private final List<List<Long>> seen = new ArrayList<>();

    private LongConsumer duringHandler = command -> {};
    private int openDraftCount;
    private boolean allowsRunAhead = true;
    private int executionVersion = 1;
    private boolean areHandlersHeld;
    private final List<Runnable> heldHandlers = new ArrayList<>();
    private ExecutionStage<Long> stage;
    private ClientFrontend<Long, Long, Long> frontend;

    @BeforeEach
    void leadAndCommitSlowly() {
        machine = new Adder() {
            @Override
            public Optional<LeaderExecution> leaderExecution() {
                return Optional.of(new Execution());
            }
        };
        frontend = leading();
        Replica<Long, Long> replica = new Replica<>(machine);
        replica.apply(EntryBatch.encode(SESSION, 1, 0, List.of(Proposal.openSession(Duration.ofHours(1)))), SESSION);
        stage = new ExecutionStage<>(
                groupWithHeldHandlers(),
                lab.loop,
                replica,
                frontend.proposals(),
                () -> 1 << 20,
                () -> false,
                Duration.ofSeconds(1)::toNanos);
        lab.loop.follow(stage.batches(), done -> {});
        stage.applied(lab.view().term());
        // A leader runs ahead when it has seen that commits take long.
        for (long command = 100; command < 110; command++) {
            submit(command);
            pass(Duration.ofMillis(500));
            lab.commitAll();
        }
        heard.clear();
        seen.clear();
    }

    @Test
    void nextBatchSeesTheWritesThatAreNotCommitted() {
        submit(1, 2);
        pass(Duration.ofMillis(500));
        lab.commitAll();

        assertThat(seen).containsExactly(List.of(1L), List.of(1L, 2L));
        assertThat(heard).containsExactly(List.of(10L, 20L));
        assertThat(openDraftCount).isZero();
    }

    @Test
    void urgentCommandsPassOnlyWhatIsNotExecutedAndLeaveTurnsToOthers() {
        List<Long> urgent = LongStream.range(1_000, 1_020).boxed().toList();
        frontend.proposals().letPass(payload -> payload.buffer().getLong() >= 1_000);
        areHandlersHeld = true;
        submit(1, 2, 3);
        urgent.forEach(command -> submit(command));

        areHandlersHeld = false;
        heldHandlers.forEach(Runnable::run);
        for (int round = 0; round < 30; round++) {
            pass(Duration.ofMillis(500));
            lab.commitAll();
        }

        assertThat(seen.stream().map(draft -> draft.get(draft.size() - 1)).toList())
                .isEqualTo(
                        Stream.of(List.of(1L), urgent.subList(0, 16), List.of(2L), urgent.subList(16, 20), List.of(3L))
                                .flatMap(List::stream)
                                .toList());
    }

    @Test
    void handoverRefusesOnlyTheCommandsOfARequestThatAreNotLogged() {
        submit(1, 2);
        lab.happens(new Event.HandoverAsked(Words.N2));
        pass(Duration.ofMillis(500));
        lab.commitAll();

        assertThat(heard).containsExactly(List.of(10L, Unavailable.class));
    }

    @Test
    void lossOfTheLeadershipLeavesOnlyTheLoggedCommandsUnknown() {
        submit(1, 2, 3);

        lab.follow();

        assertThat(heard).containsExactly(List.of(OutcomeUnknown.class, NotLeader.class, NotLeader.class));
    }

    @Test
    void closeLeavesOnlyTheLoggedCommandsUnknown() {
        submit(1, 2);

        frontend.close(new Closed(Words.N1));

        assertThat(heard).containsExactly(List.of(OutcomeUnknown.class, Closed.class));
        assertThat(openDraftCount).isZero();
    }

    @Test
    void repetitionGetsTheOutcomeOfItsOwnCommandAndNotThatOfAnotherInTheRequest() {
        submit(1, 2);
        submit(1);
        lab.happens(new Event.HandoverAsked(Words.N2));
        pass(Duration.ofMillis(500));
        lab.commitAll();

        assertThat(heard).containsExactlyInAnyOrder(List.of(10L, Unavailable.class), List.of(10L));
    }

    @Test
    void commandWhoseHandlerOutlastsTheNodeIsNotLogged() {
        long lastIndex = lab.view().log().lastIndex();
        areHandlersHeld = true;
        submit(1);

        frontend.close(new Closed(Words.N1));
        heldHandlers.forEach(Runnable::run);
        lab.scheduler.runAll();

        assertThat(heard).containsExactly(List.of(Closed.class));
        assertThat(lab.view().log().lastIndex()).isEqualTo(lastIndex);
        assertThat(lab.failures).isEmpty();
    }

    @Test
    void beforeTheSwitchNoCommandIsLoggedBehindAnEntryThatMayBeTheSwitch() {
        executionVersion = 2;
        long lastIndex = lab.view().log().lastIndex();
        frontend.proposals().append(Proposal.noop(), () -> {}).subscribe();
        submit(1);
        assertThat(lab.view().log().lastIndex()).isEqualTo(lastIndex + 1);

        executionVersion = 1;
        lab.commitAll();

        assertThat(seen).containsExactly(List.of(1L));
    }

    @Test
    void rejectedCommandFailsAlone() {
        submit(1, INVALID, 2);
        pass(Duration.ofSeconds(1));
        lab.commitAll();

        assertThat(seen).containsExactly(List.of(1L), List.of(1L, 2L));
        assertThat(heard).containsExactly(List.of(10L, Rejected.class, 20L));
    }

    @Test
    void nothingIsBuiltOnWritesThatAnotherEntryHasDisplaced() {
        duringHandler = command -> lab.loop.emit(new Event.Proposed(List.of(Proposal.noop()), 0));

        submit(1, 2);

        assertSecondWaitsForTheCommit();
    }

    @Test
    void nothingIsBuiltOnWritesOfAnEarlierTermThatAreAtTheirPlannedIndex() {
        long term = lab.view().term();
        long committed = lab.view().log().lastIndex();
        lab.happens(new Event.Proposed(List.of(Proposal.noop(), Proposal.noop()), 0));
        areHandlersHeld = true;
        submit(1, 2);
        EntryBatch ofOther = EntryBatch.encode(committed + 1, term + 1, 1 << 30, List.of(Proposal.noop()));
        lab.happens(new Event.AppendReceived(
                -1,
                Words.sender(Words.N2),
                new AppendEntries(term + 1, Words.N2, new EntryId(term, committed), 0, ofOther)));
        lab.write();
        lab.lead().commitAll();
        stage.applied(lab.view().term());
        assertThat(lab.view().log().lastIndex()).isEqualTo(committed + 2);

        areHandlersHeld = false;
        heldHandlers.forEach(Runnable::run);

        assertSecondWaitsForTheCommit();
    }

    @Test
    void nothingRunsAheadIfTheStateMachineForbidsIt() {
        allowsRunAhead = false;

        submit(1, 2);

        assertSecondWaitsForTheCommit();
    }

    @Test
    void nothingRunsAheadOfAnEntryThatMaySwitchTheCommandVersion() {
        submit(1);
        frontend.proposals().append(Proposal.noop(), () -> {}).subscribe();
        pass(Duration.ofMillis(500));

        submit(2);

        assertSecondWaitsForTheCommit();
    }

    @Test
    void nothingMoreIsBuiltOnWritesWhoseSessionHasExpired() {
        long index = lab.view().log().lastIndex() + 1;
        submit(1, 2);
        pass(Duration.ofMillis(500));

        lab.loop.execute(() -> frontend.proposals().applied(index, Applied.expired()));
        submit(3);
        pass(Duration.ofMillis(500));

        assertThat(seen).containsExactly(List.of(1L), List.of(1L, 2L));
    }

    @Test
    void leaderRunsAheadAgainAfterAHandoverThatHasRefusedManyBatches() {
        lab.happens(new Event.HandoverAsked(Words.N2));
        submit(LongStream.range(20, 50).toArray());
        lab.happens(new Event.HandoverLapsed(lab.view().epoch()));
        seen.clear();

        submit(1, 2);
        pass(Duration.ofMillis(500));

        assertThat(seen).containsExactly(List.of(1L), List.of(1L, 2L));
    }

    private void assertSecondWaitsForTheCommit() {
        pass(Duration.ofMillis(500));
        assertThat(seen).containsExactly(List.of(1L));

        lab.commitAll();

        assertThat(seen).containsExactly(List.of(1L), List.of(2L));
    }

    private GroupContext groupWithHeldHandlers() {
        GroupContext given = bench.group();
        return new GroupContext(
                given.settings(),
                given.loop(),
                given.time(),
                given.random(),
                given.observer(),
                given.threads(),
                given.files(),
                given.host(),
                new MachineUse(),
                Schedulers.fromExecutor(task -> {
                    if (areHandlersHeld) {
                        heldHandlers.add(task);
                    } else {
                        task.run();
                    }
                }),
                given.failing(),
                given.oneWay(),
                given.heap(),
                given.queueTime(),
                bench.speed);
    }

    private void submit(long... commands) {
        List<BatchItem> items = LongStream.of(commands)
                .mapToObj(command -> new BatchItem(
                        new Ticket(SESSION, command, 0), Bytes.of(Codec.int64().encode(command))))
                .toList();
        hear(frontend.submitBatch(items)
                .map(outcomes -> outcomes.stream()
                        .map(outcome -> outcome instanceof BatchOutcome.Done done
                                ? (Object) done.result().buffer().getLong()
                                : ((BatchOutcome.Failed) outcome).cause().getClass())
                        .toList()));
        lab.scheduler.runAll();
    }

    private void pass(Duration time) {
        for (long millis = 0; millis < time.toMillis(); millis += 10) {
            bench.clock.advanceTimeBy(Duration.ofMillis(10));
            lab.scheduler.runAll();
        }
    }

    /** The writes of a command are the command itself. */
    private final class Draft implements LeaderExecution.Batch {

        private final List<Long> commands = new ArrayList<>();

        @Override
        public ByteBuffer execute(ByteBuffer command, LeaderExecution.Context context) {
            long value = command.getLong(command.position());
            context.endBatch();
            if (value == INVALID) {
                throw new RaftException.Rejected("Not valid", null);
            }
            commands.add(value);
            seen.add(List.copyOf(commands));
            duringHandler.accept(value);
            return command;
        }

        @Override
        public boolean mayRunAhead() {
            return allowsRunAhead;
        }

        @Override
        public boolean assume(List<ByteBuffer> writes, long term, long index) {
            return commands.add(writes.get(0).duplicate().getLong());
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
        public void close() {
            openDraftCount--;
        }
    }

    private final class Execution implements LeaderExecution {

        @Override
        public Batch begin() {
            openDraftCount++;
            return new Draft();
        }

        @Override
        public int commandVersion() {
            return executionVersion;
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
