package io.github.reactiveraft.tables.internal.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.tables.DurableConsumer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.test.scheduler.VirtualTimeScheduler;
import reactor.util.context.Context;

/** When an effect may begin under a lease, and which commands belong to it. */
class EffectAdmissionTest {

    record Sent() {}

    private static final EffectContext CONTEXT =
            new EffectContext("mailer-1234567890123456701-5-1", false, Optional.empty());

    private final VirtualTimeScheduler time = VirtualTimeScheduler.create();
    private final ConsumerWorker<Sent> worker = new ConsumerWorker<>(
            new Calls(new ScriptedGroup(), time), DurableConsumer.of("mailer", Sent.class), null, sent -> Mono.empty());
    private final ConsumerLease lease = new ConsumerLease(worker, 1, 0);
    private final List<String> heard = new ArrayList<>();

    private void run(Runnable effect) {
        lease.run(CONTEXT, Mono.fromRunnable(effect), () -> heard.add("success"))
                .subscribe();
        time.advanceTimeBy(Calls.PAUSE);
    }

    @Test
    void effectWaitsWhileTheLeaseHoldsItBack() {
        lease.holdBack(true);
        run(() -> heard.add("effect"));
        assertThat(heard).isEmpty();

        lease.holdBack(false);
        time.advanceTimeBy(Calls.PAUSE);

        assertThat(heard).containsExactly("effect", "success");
    }

    @Test
    void effectDoesNotBeginOnceItsWorkerIsStopping() {
        worker.stop.begin(Duration.ofMinutes(1));

        run(() -> heard.add("effect"));

        assertThat(heard).isEmpty();
    }

    @Test
    void commandBelongsToAnEffectByItsContext() {
        assertThat(RunningEffects.ownsCommand(Context.of(EffectContext.class, CONTEXT), Optional.empty()))
                .isTrue();
    }

    @Test
    void commandBelongsToAnEffectByItsKeyOnlyWhileThatRuns() {
        Optional<String> key = Optional.of(CONTEXT.id() + "-refund");
        List<Boolean> owned = new ArrayList<>();
        Runnable ask = () -> owned.add(RunningEffects.ownsCommand(Context.empty(), key));

        run(ask);
        ask.run();

        assertThat(owned).containsExactly(true, false);
    }
}
