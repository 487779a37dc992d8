package io.github.reactiveraft.api.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.Codecs;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.internal.RetryScope;
import io.github.reactiveraft.api.internal.compat.LegacyOverload;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.Ticket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;
import reactor.test.scheduler.VirtualTimeScheduler;

/** A refused command is sent again with its ticket, so it runs once even if the refusal was wrong. */
class KeptTicketTest {

    private static final long REFUSED = -1;
    private static final int WINDOW = Ticket.MAX_LAG + 1;

    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
    private final Cluster cluster = new Cluster();
    private final GatewayClient<Long, Long, Long> client = new GatewayClient<>(
            Codecs.of(Codec.int64(), Codec.int64(), Codec.int64()),
            cluster,
            ClientBounds.defaults(),
            clock,
            Mono.empty());
    private final List<Object> heard = new ArrayList<>();

    @AfterEach
    void stop() {
        clock.dispose();
    }

    static Stream<RaftException> refusals() {
        return Stream.of(
                new RaftException.Unavailable("hands over"),
                LegacyOverload.decode("is full", LegacyOverload.KEEP_TICKET));
    }

    @ParameterizedTest
    @MethodSource("refusals")
    void firstCommandOfASessionRunsOnceAfterAWrongRefusal(RaftException refusal) {
        cluster.refusal = refusal;

        submit(REFUSED);

        assertRunsOnceWhenTheRefusalsEnd();
    }

    @ParameterizedTest
    @MethodSource("refusals")
    void laterCommandRunsOnceAfterAWrongRefusalWhileOthersOvertakeIt(RaftException refusal) {
        cluster.refusal = refusal;
        submitOthers(3);

        submit(REFUSED);
        submitOthers(3);

        assertRunsOnceWhenTheRefusalsEnd();
        assertThat(cluster.sessionCount).isEqualTo(1);
    }

    @Test
    void commandThatWaitsStallsNoOtherHoweverManyOvertakeIt() {
        submit(REFUSED);

        submitOthers(3 * WINDOW);

        assertRunsOnceWhenTheRefusalsEnd();
        assertThat(cluster.sessionCount).isEqualTo(2);
    }

    @Test
    void commandWithAnUnknownOutcomeStallsNoOtherEither() {
        cluster.refusal = new RaftException.OutcomeUnknown("no answer", null);
        submit(REFUSED);

        submitOthers(2 * WINDOW);

        assertRunsOnceWhenTheRefusalsEnd();
    }

    @Test
    void sessionsAreUsedAgainWhenTheirCommandsHaveStoppedWaiting() {
        for (int round = 0; round < 4; round++) {
            Disposable waiting = submit(REFUSED);
            submitOthers(WINDOW + 1);
            waiting.dispose();
        }

        assertThat(cluster.sessionCount).isEqualTo(2);
    }

    @Test
    void ticketIsReleasedWhenItsCommandGivesUp() {
        submit(REFUSED);
        clock.advanceTimeBy(Duration.ofMinutes(1));
        assertThat(heard).singleElement().isInstanceOf(RaftException.Unavailable.class);

        submitOthers(1);

        assertThat(cluster.latest).isEqualTo(new Ticket(1, 2, 0));
    }

    @Test
    void refusedCommandGetsANewTicketWhenItsSessionHasExpired() {
        cluster.executesRefused = false;
        submit(REFUSED);

        cluster.expiredUpTo = 1;

        assertRunsOnceWhenTheRefusalsEnd();
        assertThat(cluster.latest).isEqualTo(new Ticket(2, 1, 0));
    }

    @Test
    void noIdleSessionIsTriedAfterAnotherHasExpired() {
        Disposable waiting = submit(REFUSED);
        submitOthers(WINDOW + 1);
        waiting.dispose();

        cluster.expiredUpTo = 2;
        submitOthers(1);

        assertThat(cluster.latest).isEqualTo(new Ticket(3, 1, 0));
    }

    @Test
    void overloadOfAnEarlierReleaseLeavesTheNextCommandWithoutALag() {
        cluster.executesRefused = false;
        cluster.refusal = LegacyOverload.decode("is full", "");
        submit(REFUSED);

        submitOthers(1);

        assertThat(cluster.latest).isEqualTo(new Ticket(1, 2, 0));
        assertRunsOnceWhenTheRefusalsEnd();
    }

    @Test
    void overloadOfAnEarlierReleaseTakesNoTicketThatWasRefusedBefore() {
        submit(REFUSED);

        cluster.refusal = LegacyOverload.decode("is full", "");

        assertRunsOnceWhenTheRefusalsEnd();
    }

    @Test
    void retryScopeKeepsTheTicketFromOneSubscriptionToTheNext() {
        RetryScope scope = new RetryScope();
        Mono<Long> command = client.submit(REFUSED).contextWrite(context -> context.put(RetryScope.class, scope));
        for (int round = 0; round < 2; round++) {
            command.subscribe(heard::add, heard::add);
            clock.advanceTimeBy(Duration.ofMinutes(1));
            submitOthers(3);
        }
        assertThat(heard).hasSize(2).allMatch(RaftException.Unavailable.class::isInstance);
        heard.clear();

        command.subscribe(heard::add, heard::add);

        assertRunsOnceWhenTheRefusalsEnd();
    }

    @Test
    void closedRetryScopeReleasesTheTicket() {
        RetryScope scope = new RetryScope();
        client.submit(REFUSED)
                .contextWrite(context -> context.put(RetryScope.class, scope))
                .subscribe(heard::add, heard::add);
        clock.advanceTimeBy(Duration.ofMinutes(1));

        scope.close();
        submitOthers(1);

        assertThat(cluster.latest).isEqualTo(new Ticket(1, 2, 0));
    }

    @Test
    void lastCommandEndsTheSessionAndTheNextCommandOpensAnother() {
        submitOthers(2);

        sendLastCommand();
        assertThat(cluster.latest).isEqualTo(new Ticket(1, Ticket.MAX_SEQUENCE, 0));

        submitOthers(1);
        assertThat(cluster.latest).isEqualTo(new Ticket(2, 1, 0));
    }

    @Test
    void lastCommandOpensNoSession() {
        sendLastCommand();

        assertThat(cluster.sessionCount).isZero();
        assertThat(cluster.latest).isNull();
    }

    @Test
    void lastCommandLeavesASessionInWhichACommandWaits() {
        submit(REFUSED);

        sendLastCommand();

        assertThat(cluster.latest).isEqualTo(new Ticket(1, 1, 0));
        assertRunsOnceWhenTheRefusalsEnd();
    }

    private void sendLastCommand() {
        assertThat(LastCommand.send(client, 0L, clock).toFuture()).isCompleted();
    }

    private void assertRunsOnceWhenTheRefusalsEnd() {
        clock.advanceTimeBy(Duration.ofSeconds(2));
        assertThat(heard).isEmpty();

        cluster.refusal = null;
        clock.advanceTimeBy(Duration.ofSeconds(2));

        assertThat(heard).containsExactly(REFUSED);
        assertThat(cluster.refusedRunCount).isEqualTo(1);
    }

    private Disposable submit(long command) {
        return client.submit(command).subscribe(heard::add, heard::add);
    }

    /** Each has its result at once. */
    private void submitOthers(int count) {
        List<Object> results = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            client.submit(1L).subscribe(results::add, results::add);
        }
        assertThat(results).hasSize(count).containsOnly(1L);
    }

    /** Echoes commands, and recognises and forgets tickets as replicas do. */
    private static final class Cluster implements QuietGateway {

        private final Map<Long, Long> forgottenBefore = new HashMap<>();
        private final Set<List<Long>> executed = new HashSet<>();

        /** The answer to the command {@code REFUSED}. */
        private @Nullable RaftException refusal = new RaftException.Unavailable("hands over");

        private boolean executesRefused = true;
        private int refusedRunCount;
        private long sessionCount;
        private long expiredUpTo;
        private @Nullable Ticket latest;

        @Override
        public Mono<Long> openSession() {
            return Mono.fromSupplier(() -> ++sessionCount);
        }

        @Override
        public Mono<Bytes> submit(@Nullable Ticket ticket, Bytes command) {
            return Mono.fromSupplier(() -> execute(Objects.requireNonNull(ticket), command));
        }

        private Bytes execute(Ticket ticket, Bytes command) {
            latest = ticket;
            if (ticket.session() <= expiredUpTo) {
                throw new RaftException.SessionExpired("has expired");
            }
            if (ticket.sequence()
                    < forgottenBefore.merge(ticket.session(), ticket.sequence() - ticket.lag(), Math::max)) {
                throw new RaftException.OutcomeUnknown("is forgotten", null);
            }
            if (command.buffer().getLong() != REFUSED) {
                return command;
            }
            if ((refusal == null || executesRefused) && executed.add(List.of(ticket.session(), ticket.sequence()))) {
                refusedRunCount++;
            }
            if (refusal != null) {
                throw refusal;
            }
            return command;
        }
    }
}
