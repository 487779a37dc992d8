package io.github.reactiveraft.tables.internal.client;

import static org.assertj.core.api.Assertions.assertThat;
import static reactor.core.publisher.Sinks.EmitFailureHandler.FAIL_FAST;

import io.github.reactiveraft.tables.DurableConsumer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.test.StepVerifier;
import reactor.test.scheduler.VirtualTimeScheduler;
import reactor.util.context.ContextView;

class ConsumerLeaseTest {

    record Sent() {}

    private static final EffectContext CONTEXT = new EffectContext("id", false, Optional.empty());

    private final VirtualTimeScheduler time = VirtualTimeScheduler.create();
    private final ConsumerLease lease = new ConsumerLease(
            new ConsumerWorker<>(
                    new Calls(new ScriptedGroup(), time),
                    DurableConsumer.of("mailer", Sent.class),
                    null,
                    delivery -> Mono.empty()),
            1,
            0);
    private final List<String> heard = new ArrayList<>();

    @Test
    void effectDoesNotBeginAfterTheWorkHasEndedAndDoesNotDelayTheRelease() {
        Sinks.Empty<Void> running = Sinks.empty();
        run(running.asMono());
        CompletableFuture<Void> ended = endWork(Mono.just(true));

        run(Mono.fromRunnable(() -> heard.add("late effect")));
        running.emitEmpty(FAIL_FAST);

        assertThat(heard).containsExactly("renewal", "success", "release");
        assertThat(ended).isCompleted();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void effectGetsTimeToEndOnlyWhileTheLeaseIsHeld(boolean isHeld) {
        run(Mono.<Void>never().doOnCancel(() -> heard.add("cancelled")));
        lease.renewing(Mono.just(true).filter(answer -> isHeld)).subscribe();

        CompletableFuture<Void> ended = endWork(Mono.never());

        assertThat(heard.contains("cancelled")).isEqualTo(!isHeld);
        time.advanceTimeBy(ConsumerLease.GRACE.plus(ConsumerWorker.CALL_TIMEOUT));
        assertThat(heard).contains("cancelled").doesNotContain("success", "release");
        assertThat(ended).isCompleted();
    }

    @Test
    void blockingCallDoesNotStartAfterItsEffectHasEnded() {
        List<ContextView> ofEffect = new ArrayList<>();
        run(Mono.deferContextual(context -> Mono.fromRunnable(() -> ofEffect.add(context))));

        StepVerifier.create(DurableConsumer.blocking(() -> heard.add("call")).contextWrite(ofEffect.get(0)))
                .expectErrorMessage("The effect has ended, so its blocking call does not start")
                .verify(Duration.ofSeconds(10));
        assertThat(heard).containsExactly("success");
    }

    private void run(Mono<Void> effect) {
        lease.run(CONTEXT, effect, () -> heard.add("success")).subscribe();
    }

    private CompletableFuture<Void> endWork(Mono<Boolean> answer) {
        return lease.during(
                        Mono.empty(), isRelease -> answer.doFirst(() -> heard.add(isRelease ? "release" : "renewal")))
                .toFuture();
    }
}
