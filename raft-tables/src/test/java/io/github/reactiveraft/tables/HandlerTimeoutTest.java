package io.github.reactiveraft.tables;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.LeaderExecution;
import io.github.reactiveraft.tables.internal.protocol.Signature;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HandlerTimeoutTest {

    record Report() implements Command<Void> {}

    private static final Table<Integer, Long> SALES = Table.of("sales", Integer.class, Long.class);

    private LeaderExecution.@Nullable Batch batch;
    private int seconds;

    @ParameterizedTest
    @CsvSource({"0, 0, 5", "0, 8, 13", "0, 100, 60", "20, 0, 20", "20, 100, 20"})
    void defaultIsLongerWhileAHandlerTouchesRows(int ownTimeout, int touchingSeconds, int overdueAfter) {
        ServiceBuilder builder = Service.named("sales").table(SALES).voidCommand(Report.class, (report, tx) -> {
            while (!Objects.requireNonNull(batch).isOverdueAfter(Duration.ofSeconds(1))) {
                if (seconds++ < touchingSeconds) {
                    tx.get(SALES, seconds);
                }
            }
        });
        Member member =
                Member.of((ownTimeout == 0 ? builder : builder.handlerTimeout(Duration.ofSeconds(ownTimeout))).build());
        batch = member.machine.leaderExecution().orElseThrow().begin();

        batch.execute(ByteBuffer.wrap(Signature.message(new Report()).bytes()), new Member.Place(1, Instant.EPOCH, 9));

        assertThat(seconds).isEqualTo(overdueAfter);
    }
}
