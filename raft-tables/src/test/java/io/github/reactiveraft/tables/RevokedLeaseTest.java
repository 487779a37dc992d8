package io.github.reactiveraft.tables;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class RevokedLeaseTest {

    record Sent() {}

    record Send() implements Command<Void> {}

    private final Member member = Member.of(Service.named("mail")
            .consumer(DurableConsumer.of("mailer", Sent.class))
            .voidCommand(Send.class, (send, tx) -> tx.emit(new Sent()))
            .build());

    @Test
    void workerKeepsOthersOutWhileItsCallsRunButFinishesNoEvent() {
        member.submit(new Send());
        member.submit(new Send());
        long lease = member.submit(new BuiltIn.Claim("mailer")).lease();
        member.submit(new BuiltIn.Report("mailer", lease, 1, "It fails"));
        member.submit(new BuiltIn.DiscardFailed("event/mailer@1"));

        for (int renewal = 0; renewal < 3; renewal++) {
            assertThat(member.submit(new BuiltIn.Settle("mailer", lease, List.of(2L), 0, 0, false)))
                    .isNull();
            member.advance(Duration.ofSeconds(6));
            assertThat(member.submit(new BuiltIn.Acknowledge("mailer", lease, 2, true)))
                    .isFalse();
            assertThat(member.submit(new BuiltIn.Claim("mailer"))).isNull();
        }

        member.advance(Duration.ofSeconds(6));
        assertThat(member.submit(new BuiltIn.Claim("mailer")).events()).hasSize(1);
    }
}
