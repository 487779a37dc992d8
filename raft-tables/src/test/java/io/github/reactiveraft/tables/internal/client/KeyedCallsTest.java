package io.github.reactiveraft.tables.internal.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.internal.FailureReason;
import io.github.reactiveraft.tables.internal.protocol.KeyOptions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.test.scheduler.VirtualTimeScheduler;

/** A command with the id of an old delivery is sent anew for each subscription, under the same key. */
class KeyedCallsTest {

    private final List<Object> heard = new ArrayList<>();
    private Mono<String> answer = Mono.never();

    private final Mono<String> command = KeyedCalls.submit(
            "key",
            KeyOptions.NONE,
            RunningEffects.of(VirtualTimeScheduler.create()),
            options -> options.late()
                    ? answer
                    : Mono.error(FailureReason.OLD_DELIVERY.attachTo(new RaftException.Rejected("is old", null))));

    @Test
    void refusalIsDefiniteOnlyUntilAnOutcomeWasUnknown() {
        subscribeTo(Mono.error(new RaftException.Unavailable("no leader")));
        subscribeTo(Mono.error(new RaftException.Unavailable("no leader")));
        subscribeTo(Mono.error(new RaftException.OutcomeUnknown("no answer", null)));
        subscribeTo(Mono.error(new RaftException.Unavailable("no leader")));
        subscribeTo(Mono.just("done"));

        assertThat(heard)
                .containsExactly(
                        "Unavailable true", "Unavailable true", "OutcomeUnknown false", "Unavailable false", "done");
    }

    @Test
    void refusalIsNotDefiniteAfterACancelledAttempt() {
        command.subscribe().dispose();

        subscribeTo(Mono.error(new RaftException.NewerVersion("not yet")));

        assertThat(heard).containsExactly("NewerVersion false");
    }

    private void subscribeTo(Mono<String> next) {
        answer = next;
        command.subscribe(
                heard::add,
                failure -> heard.add(
                        failure.getClass().getSimpleName() + " " + ((RaftException) failure).isDefinitelyNotDone()));
    }
}
