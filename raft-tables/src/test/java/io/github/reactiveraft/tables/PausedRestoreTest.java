package io.github.reactiveraft.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class PausedRestoreTest {

    record Subscribe(String customer) implements Command<Void> {}

    record Renew(String customer) implements Command<Void> {}

    record Rewrite(String customer) implements Command<String> {}

    record Charge(String customer) {}

    record Trials() implements Query<Long> {}

    private static final Table<String, String> TRIALS = Table.of("trials", String.class, String.class);
    private static final Service SERVICE = Service.named("shop")
            .table(TRIALS)
            .consumer(DurableConsumer.of("payments", Charge.class))
            .voidCommand(Subscribe.class, (order, tx) -> {
                tx.put(TRIALS, order.customer(), "trial", Duration.ofHours(1));
                tx.schedule(order.customer(), Duration.ofHours(1), new Renew(order.customer()));
                tx.emit(new Charge(order.customer()));
            })
            .voidCommand(Renew.class, (renew, tx) -> tx.emit(new Charge(renew.customer())))
            .command(
                    Rewrite.class,
                    (row, tx) -> tx.put(
                            TRIALS,
                            row.customer(),
                            "new",
                            tx.expiry(TRIALS, row.customer()).orElseThrow()))
            .query(Trials.class, (trials, view) -> view.count(TRIALS, Range.all()))
            .build();

    private static Member copy() {
        Member original = Member.of(SERVICE);
        original.submit(new Subscribe("ann"));
        Member copy = original.restoredPaused(SERVICE);
        assertThat(copy.machine.digest()).isEqualTo(original.machine.digest());
        copy.advance(Duration.ofDays(1));
        return copy;
    }

    @Test
    void nothingRunsOrExpiresUntilTheServiceIsResumedEvenAfterARestart() {
        Member paused = copy();
        assertThat(paused.submit(new Rewrite("ann"))).isEqualTo("new");
        Member copy = paused.restartedAs(SERVICE);
        copy.advance(Duration.ofDays(1));

        assertThat(copy.read(new Trials())).isEqualTo(1);
        assertThat(copy.status().timers()).isEqualTo(1);
        assertThat(copy.read(new BuiltIn.GetBacklog("payments")).leased()).isTrue();
        assertThat(copy.submit(new BuiltIn.Claim("payments"))).isNull();
        assertThat(copy.machine.figures()).containsKey("paused");
        assertThat(copy.status().warnings().orElseThrow()).anyMatch(warning -> warning.contains("--resume"));

        assertThat(copy.submit(new BuiltIn.Resume())).isTrue();
        copy.advance(Duration.ofSeconds(1));

        assertThat(copy.read(new Trials())).isZero();
        assertThat(copy.submit(new BuiltIn.Claim("payments")).events()).hasSize(2);
        assertThat(copy.restartedAs(SERVICE).machine.figures()).doesNotContainKey("paused");
        assertThat(copy.submit(new BuiltIn.Resume())).isFalse();
    }

    @Test
    void holdOfABackupStillEndsByItself() {
        Member copy = copy();
        long hold = copy.submit(new BuiltIn.Hold());
        assertThatThrownBy(() -> copy.submit(new Subscribe("bob"))).isInstanceOf(RaftException.Unavailable.class);

        copy.advance(BuiltIn.HOLD.plusSeconds(1));

        copy.submit(new Subscribe("bob"));
        assertThat(copy.submit(new BuiltIn.Release(hold))).isNull();
    }
}
