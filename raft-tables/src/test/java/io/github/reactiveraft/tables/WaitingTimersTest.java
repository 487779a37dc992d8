package io.github.reactiveraft.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import io.github.reactiveraft.tables.internal.protocol.Signature;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Timers whose command the leader's release does not know, cannot read or has retired. */
@SuppressWarnings("SameNameButDifferent") // Each release has its own records with the same names.
class WaitingTimersTest extends MachineFixture {

    record Remind(int key) implements Command<Void> {}

    interface Former {
        record Ring(int times) implements Command<Void> {
            public Ring {
                if (times < 0) {
                    throw new IllegalArgumentException("It cannot ring so often");
                }
            }
        }
    }

    interface Later {
        record Ring(int times, Optional<String> tone) implements Command<Void> {}
    }

    private ServiceBuilder reminding() {
        return base().voidCommand(Remind.class, (remind, tx) -> tx.put(OTHERS, remind.key(), "reminded"));
    }

    private ServiceBuilder ringingInTones() {
        return base().voidCommand(
                        Later.Ring.class,
                        (ring, tx) -> tx.put(OTHERS, ring.times(), ring.tone().orElse("none")));
    }

    /** Their next attempt is half a minute away. */
    private void leaveWaiting(String... timers) {
        deploy(reminding());
        run(tx -> IntStream.range(0, timers.length).forEach(n -> tx.schedule(timers[n], SECOND, new Remind(n))));
        deploy(base());
        member.advance(Duration.ofSeconds(2));
        member.advance(Duration.ofMinutes(1));
    }

    @Test
    void retryMakesAWaitingTimerDueAtOnce() {
        leaveWaiting("t");
        member = member.restartedAs(reminding().build());

        assertThat(retry("timer/t@waiting")).isTrue();
        member.advance(Duration.ofMillis(50));

        assertThat(member.rows(OTHERS)).contains("reminded");
    }

    @Test
    void handlerCanCancelATimerRightAfterItsRetry() {
        leaveWaiting("t");
        member = member.restartedAs(reminding().build());
        retry("timer/t@waiting");

        boolean wasSet = ask(tx -> tx.cancel("t"));
        member.advance(SECOND);

        assertThat(wasSet).isTrue();
        assertThat(member.rows(OTHERS)).isEqualTo("[]");
    }

    @Test
    void discardCancelsAWaitingTimer() {
        leaveWaiting("t");

        assertThat(member.submit(new BuiltIn.DiscardFailed("timer/t@waiting"))).isTrue();

        assertThat(member.status().timers()).isZero();
        assertThat(failedIds()).isEmpty();
    }

    @Test
    void discardCancelsAWaitingTimerThatIsDueBehindOthers() {
        deploy(reminding());
        run(tx -> List.of("a", "b").forEach(timer -> tx.schedule(timer, SECOND, new Remind(1))));
        deploy(base());
        member.advance(Duration.ofSeconds(2));
        member.skip(SECOND);

        assertThat(step(Signature.message(new BuiltIn.DiscardFailed("timer/b@waiting"))))
                .isEqualTo("{\"result\":true}");

        member.advance(SECOND);
        assertThat(member.status().timers()).isOne();
        assertThat(failedIds()).containsExactly("timer/a@waiting");
    }

    @Test
    void discardLeavesATimerThatAHandlerHasSetSince() {
        leaveWaiting("t");
        run(tx -> tx.schedule("t", Duration.ofDays(1), RUN));

        member.submit(new BuiltIn.DiscardFailed("timer/t@waiting"));

        assertThat(member.status().timers()).isOne();
    }

    @Test
    void retryDoesNotBringBackATimerThatAHandlerHasCancelled() {
        leaveWaiting("t");
        run(tx -> tx.cancel("t"));

        assertThat(retry("timer/t@waiting")).isTrue();

        assertThat(member.status().timers()).isZero();
    }

    @Test
    void switchWakesOnlyAPortionOfTheWaitingTimers() {
        leaveWaiting("a", "b");
        member = member.restartedAs(reminding().build());

        step(member.machine.upgradeCommand().orElseThrow());
        member.advance(Duration.ofMillis(50));

        assertThat(member.rows(OTHERS)).isEqualTo("[{'key':0,'value':'reminded'}]");
    }

    @Test
    void switchDoesNotWakeTheSuccessorOfAFailedTimer() {
        run(tx -> tx.schedule("t", SECOND, RUN));
        code = MachineFixture::fail;
        member.advance(Duration.ofSeconds(2));
        run(tx -> tx.schedule("t", Duration.ofDays(1), RUN));

        deploy(reminding());
        member.advance(SECOND);

        assertThat(member.status().timers()).isOne();
        assertThat(failedIds()).hasSize(1);
    }

    @Test
    void cancellingATimerLeavesTheFailureOfOneWithALongerName() {
        run(tx -> tx.schedule("t@home", SECOND, RUN));
        code = MachineFixture::fail;
        member.advance(Duration.ofSeconds(2));

        run(tx -> tx.cancel("t"));

        assertThat(retry(failedIds().get(0))).isTrue();
    }

    @Test
    void timerWaitsWithoutBeingListedWhileTheHeapIsFull() {
        deploy(reminding());
        run(tx -> tx.schedule("t", SECOND, new Remind(1)));
        deploy(base());
        limitHeap(0);

        member.advance(Duration.ofSeconds(2));

        assertThat(failedIds()).isEmpty();
        assertThat(member.status().timers()).isOne();
    }

    @Test
    void timerWithALaterFieldWaitsButOneThatAConstructorRefusesFails() {
        ServiceBuilder former =
                base().voidCommand(Former.Ring.class, (ring, tx) -> tx.put(OTHERS, ring.times(), "plain"));
        deploy(former);
        deploy(ringingInTones());
        run(tx -> {
            tx.schedule("known", SECOND, new Later.Ring(1, Optional.empty()));
            tx.schedule("later", SECOND, new Later.Ring(2, Optional.of("bell")));
            tx.schedule("refused", SECOND, new Later.Ring(-1, Optional.empty()));
        });
        deploy(former);

        member.advance(Duration.ofSeconds(2));

        assertThat(failedIds())
                .satisfiesExactly(
                        id -> assertThat(id).isEqualTo("timer/later@waiting"),
                        id -> assertThat(id).matches("timer/refused@\\d+"));
        deploy(ringingInTones());
        member.advance(SECOND);
        assertThat(member.rows(OTHERS)).isEqualTo("[{'key':1,'value':'plain'},{'key':2,'value':'bell'}]");
    }

    @Test
    void timerOfARetiredCommandIsDroppedAndItsFailureIsNotRetried() {
        ServiceBuilder release = base().voidCommand(Remind.class, (remind, tx) -> code.accept(tx));
        deploy(release);
        run(tx -> {
            tx.schedule("failed", SECOND, new Remind(1));
            tx.schedule("set", Duration.ofHours(1), new Remind(2));
        });
        code = MachineFixture::fail;
        member.advance(Duration.ofSeconds(2));
        List<String> failed = failedIds();
        code = tx -> tx.put(OTHERS, 1, "reminded");

        deploy(release.retire("command Remind"));
        member.advance(Duration.ofHours(2));

        assertThatThrownBy(() -> retry(failed.get(0)))
                .isInstanceOf(Refusal.class)
                .hasMessageContaining("has retired it");
        assertThat(member.status().timers()).isZero();
        assertThat(failedIds()).isEqualTo(failed);
        assertThat(member.rows(OTHERS)).isEqualTo("[]");
    }

    @Test
    void retryThatMeetsAMigrationAsksToTryLater() {
        run(tx -> tx.schedule("t", SECOND, RUN));
        code = MachineFixture::fail;
        member.advance(Duration.ofSeconds(2));
        beginMigration(base());
        code = tx -> tx.put(ROWS, 1, "timer");
        String id = failedIds().get(0);

        assertThatThrownBy(() -> retry(id)).isInstanceOf(Refusal.class).hasMessageContaining("try again later");

        member.advance(SECOND);
        assertThat(retry(id)).isTrue();
    }

    @Test
    void dropCancelsTheTimersOfItsCommandInPortions() {
        deploy(reminding());
        run(tx -> {
            tx.schedule("other", Duration.ofDays(1), RUN);
            IntStream.range(0, 300).forEach(n -> tx.schedule(n + "x".repeat(4_000), Duration.ofDays(1), new Remind(n)));
        });
        deploy(base());
        BuiltIn.Drop drop = new BuiltIn.Drop("command Remind");

        assertThat(member.submit(drop)).isFalse();
        assertThat(member.status().pending()).contains("keep unknown command Remind");

        assertThat(member.submit(drop)).isTrue();
        assertThat(member.status().pending()).doesNotContain("keep unknown command Remind");
        assertThat(member.status().timers()).isOne();
    }
}
