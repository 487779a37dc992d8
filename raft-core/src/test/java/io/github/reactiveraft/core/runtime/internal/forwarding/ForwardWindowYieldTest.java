package io.github.reactiveraft.core.runtime.internal.forwarding;

import static io.github.reactiveraft.core.runtime.Words.N2;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.spi.BatchOutcome;
import io.github.reactiveraft.core.runtime.Bench;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import reactor.core.publisher.Mono;

/** When a follower forwards less than the delays of its link would allow. */
class ForwardWindowYieldTest implements ForwardWindow.Link {
    private final Bench bench = new Bench();

    private long pingMillis = 10;
    private long answerMillis = 20;
    private int sentCount;

    @ParameterizedTest(name = "pings take {0} ms and commands {1} ms; all are sent: {2}")
    @CsvSource(textBlock = """
              200,   400, true
               10,  2000, true
              200,  2000, false
            60000,  1100, false
            """)
    void commandsThatWouldOnlyWaitOnTheLeaderLeaveABusyLinkAlone(long ping, long answer, boolean areAllSent) {

        ForwardWindow window = new ForwardWindow(bench.group(), this, Mono::subscribe);
        offer(window, 1);
        pingMillis = ping;
        answerMillis = answer;
        offer(window, 10);
        sentCount = 0;

        offer(window, 10);

        assertThat(sentCount).isBetween(areAllSent ? 1_000 : 1, areAllSent ? 2_000 : 200);
    }

    private void offer(ForwardWindow window, int seconds) {
        for (int i = 0; i < 100 * seconds; i++) {
            window.submit(N2, null, Bytes.of(new byte[1_000]), () -> true).subscribe();
            bench.passMillis(10);
        }
    }

    @Override
    public boolean takesBatches() {
        return false;
    }

    @Override
    public @Nullable RaftException refusal(NodeId leader) {
        return null;
    }

    @Override
    public Mono<?> ping(NodeId leader) {
        return Mono.delay(Duration.ofMillis(pingMillis), bench.loop);
    }

    @Override
    public Mono<List<BatchOutcome>> send(List<ForwardedCommand> commands, BooleanSupplier isOverdue) {
        sentCount++;
        return Mono.delay(Duration.ofMillis(answerMillis), bench.loop)
                .thenReturn(List.of(new BatchOutcome.Done(Bytes.empty())));
    }
}
