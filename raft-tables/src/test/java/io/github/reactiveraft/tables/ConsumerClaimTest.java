package io.github.reactiveraft.tables;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import java.util.List;
import org.junit.jupiter.api.Test;

/** When a worker gets the lease of a durable consumer. */
class ConsumerClaimTest extends MachineFixture {

    private static final BuiltIn.Claim CLAIM = new BuiltIn.Claim("mailer");

    @Test
    void claimThatFindsNoEventKeepsNoOtherWorkerOut() {
        assertThat(member.submit(CLAIM)).isNull();

        run(tx -> tx.emit(new Mail("ann")));

        assertThat(member.submit(CLAIM).events()).hasSize(1);
    }

    @Test
    void workerThatRenewsARevokedLeaseByAcknowledgementsKeepsOthersOut() {
        run(tx -> List.of("ann", "bob").forEach(to -> tx.emit(new Mail(to))));
        long lease = member.submit(CLAIM).lease();
        member.submit(new BuiltIn.Report("mailer", lease, 1, "It fails"));
        member.submit(new BuiltIn.DiscardFailed("event/mailer@1"));

        for (int renewal = 0; renewal < 3; renewal++) {
            assertThat(member.submit(new BuiltIn.Acknowledge("mailer", lease, 0, false)))
                    .isFalse();
            member.advance(BuiltIn.LEASE.minus(SECOND));
            assertThat(member.submit(CLAIM)).isNull();
        }

        member.advance(SECOND.multipliedBy(2));
        assertThat(member.submit(CLAIM).events()).hasSize(1);
    }
}
