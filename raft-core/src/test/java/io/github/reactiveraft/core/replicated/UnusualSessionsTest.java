package io.github.reactiveraft.core.replicated;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.EntryType;
import io.github.reactiveraft.api.model.Proposal;
import io.github.reactiveraft.api.model.Ticket;
import io.github.reactiveraft.core.runtime.Adder;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.test.StepVerifier;

/** Sessions and results that clients and state machines seldom make. */
class UnusualSessionsTest {

    private static final Bytes FIVE = Bytes.of(Codec.int64().encode(5L));

    private final Replicas log = new Replicas();

    @Test
    void commandWithoutASessionWouldAlwaysBeExecuted() {
        assertThat(log.replica.wouldExecute(Proposal.command(FIVE))).isTrue();
        assertThat(log.replica.wouldExecute(Proposal.command(new Ticket(9, 1, 0), FIVE)))
                .isFalse();
    }

    @Test
    void sessionThatNamesNoTimeoutGetsTheOneInForce() {
        log.open();
        long session = log.apply(new Proposal(EntryType.OPEN_SESSION, 0, 0, Bytes.empty()))
                .session();

        log.now += Replicas.TIMEOUT.toMillis() - 1;
        assertThat(log.command(session, 1, 0, 5).result()).isEqualTo(5);

        log.now += Replicas.TIMEOUT.toMillis();
        assertThat(log.command(session, 2, 0, 5)).isEqualTo(Applied.expired());
    }

    @Test
    @SuppressWarnings("NullAway") // The state machine breaks its contract.
    void commandWithoutAResultIsExecutedOnce() {
        AtomicInteger appliedCount = new AtomicInteger();
        Replica<Long, Long> replica = new Replica<>(new Adder() {
            @Override
            public Long apply(Long command, ApplyContext<Long> context) {
                appliedCount.incrementAndGet();
                return null;
            }
        });
        Proposal command = Proposal.command(new Ticket(1, 1, 0), FIVE);
        EntryBatch entries =
                EntryBatch.encode(1, 1, 0, List.of(Proposal.openSession(Replicas.TIMEOUT), command, command));
        replica.apply(entries, 1);
        replica.apply(entries, 2);

        assertThat(replica.apply(entries, 3)).isEqualTo(Applied.repeated(null));
        assertThat(appliedCount).hasValue(1);
        assertThat(replica.replyBytes()).isZero();
    }

    @Test
    void snapshotFailsIfALargeResultChangesItsLengthWhileItIsWritten() {
        AtomicInteger length = new AtomicInteger(4 << 20);
        Codec<String> growing = Codec.of(result -> new byte[length.incrementAndGet()], bytes -> "");
        SessionTable<String> sessions = new SessionTable<>();
        sessions.open(1, 1_000, 0);
        Session<String> session = Objects.requireNonNull(sessions.find(1));
        sessions.answered(session, 1, new CachedReply<>("a", 1));
        sessions.answered(session, 2, new CachedReply<>("b", 1));

        StepVerifier.create(new SessionSnapshotFormat<>(growing)
                        .chunks(sessions, 1, null)
                        .then())
                .verifyError(IllegalStateException.class);
    }

    @Test
    void snapshotThatEndsWithinTheSessionsIsRefusedThoughTheMachineHasNoState() {
        log.command(log.open(), 1, 0, 5);
        ByteBuffer cut = ByteBuffer.wrap(Arrays.copyOf(log.snapshot(), 40));

        StepVerifier.create(new Replica<>(new Stateless()).restore(Flux.just(cut)))
                .verifyErrorMessage("The snapshot ends within the sessions");
    }
}
