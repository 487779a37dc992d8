package io.github.reactiveraft.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import io.github.reactiveraft.tables.internal.protocol.KeyOptions;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** What a service still takes when its state is far above its quota, so that no reserve is left. */
class LoweredQuotaTest extends MachineFixture {

    private void overfill() {
        run(tx -> List.of(1, 2).forEach(n -> tx.put(OTHERS, n, "x".repeat(900_000))));
        setQuota(1_000);
    }

    @Test
    void removalMayEmitEventsUntilTheBacklogIsLarge() {
        fill(3);
        overfill();
        Mail large = new Mail("x".repeat(300_000));
        Function<Integer, Consumer<Transaction>> removal = key -> tx -> {
            tx.remove(ROWS, key);
            tx.emit(large);
        };

        assertThatThrownBy(() -> run(tx -> tx.emit(large))).hasMessageContaining("QuotaExceeded");
        run(removal.apply(0));
        run(removal.apply(1));
        assertThatThrownBy(() -> run(removal.apply(2))).hasMessageContaining("QuotaExceeded");

        assertThat(member.status().consumers()).containsEntry("mailer", 2L);
    }

    @Test
    void cancellingATimerCountsAsARemovalThoughItsKeyTakesMore() {
        run(tx -> tx.schedule("t", Duration.ofDays(1), RUN));
        overfill();
        KeyOptions twoKeys = KeyOptions.NONE.withSharedKey("shared");

        assertThat(member.apply(keyed("key", twoKeys, RUN)).json()).contains("QuotaExceeded");
        code = tx -> tx.cancel("t");
        assertThat(member.apply(keyed("key", twoKeys, RUN)).json()).contains("result");
        assertThat(member.status().timers()).isZero();
    }

    @Test
    void deliveryPassesOnlyWhileItsEventWaits() {
        nameCluster();
        run(tx -> List.of("a", "b").forEach(to -> tx.emit(new Mail(to))));
        BuiltIn.Batch batch = member.submit(new BuiltIn.Claim("mailer"));
        member.submit(new BuiltIn.Acknowledge("mailer", batch.lease(), 1, false));
        overfill();

        assertThatThrownBy(() -> run(idOf(batch.events().get(0)), tx -> {}))
                .hasMessageContaining("The service is full");
        assertThat(run(idOf(batch.events().get(1)), tx -> {})).isPositive();
    }
}
