package io.github.reactiveraft.core.replicated;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.model.Ticket;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A command with the highest sequence ends its session. */
class EndedSessionTest {

    private final Replicas log = new Replicas();
    private final long ended = log.open();
    private final long open = log.open();

    @BeforeEach
    void endOne() {
        log.command(open, 1, 0, 1);
        log.command(ended, 1, 0, 2);
        log.command(ended, Ticket.MAX_SEQUENCE, 0, 0);
    }

    @Test
    void runsNoFurtherCommand() {
        log.command(ended, 2, 0, 100);
        log.command(ended, Ticket.MAX_SEQUENCE, 0, 100);

        assertThat(log.command(0).result()).isEqualTo(3);
        assertThat(log.replica.sessionCount()).isOne();
    }

    @Test
    void isNotCountedAlsoAfterARestore() {
        Replicas restored = log.restored(64);

        assertThat(restored.digest()).isEqualTo(log.digest());
        assertThat(restored.replica.sessionCount()).isOne();
        assertThat(restored.replica.storedResults().sessionCount()).isOne();
    }

    @Test
    void timesOutAsOthersDo() {
        log.now += Replicas.TIMEOUT.toMillis();

        log.open();

        assertThat(log.replica.sessionCount()).isOne();
    }
}
