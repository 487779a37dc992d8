package io.github.reactiveraft.tables.internal.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.tables.Query;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.internal.json.Json;
import io.github.reactiveraft.tables.internal.protocol.Outcomes;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;
import reactor.test.scheduler.VirtualTimeScheduler;

/** An answer that does not fit the client's record is an error, and never looks like an absent result. */
class UnreadableAnswerTest {

    record Count() implements Query<Long> {}

    @Test
    void readFailsAndSaysThatTheClientMayBeTooOld() {
        ScriptedGroup group = new ScriptedGroup();
        group.inTurn(Count.class, Mono.just(Outcomes.result(Json.utf8("[]"))));

        StepVerifier.create(
                        ServiceClient.of(group, VirtualTimeScheduler.create()).read(new Count()))
                .expectErrorSatisfies(failure -> assertThat(failure)
                        .isInstanceOf(RaftException.Rejected.class)
                        .hasMessageContaining("may be too old"))
                .verify(Duration.ofSeconds(10));
    }
}
