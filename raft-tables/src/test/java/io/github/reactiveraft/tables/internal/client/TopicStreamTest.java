package io.github.reactiveraft.tables.internal.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.tables.internal.json.Json;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import io.github.reactiveraft.tables.internal.protocol.Changes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.test.scheduler.VirtualTimeScheduler;

class TopicStreamTest {

    private static final String TOPIC = "event/Sold";

    private final VirtualTimeScheduler time = VirtualTimeScheduler.create();
    private final ScriptedGroup group = new ScriptedGroup();
    private final TopicStream stream = new TopicStream(new Calls(group, time), TOPIC, null);

    @ParameterizedTest
    @CsvSource({"h, 4, 1, 2", "other, 4, 1, ForeignPosition", "h, 3, 1, ForeignPosition", "h, 4, 0, ForeignPosition"})
    void positionIsForeignIfTheClusterHasAnotherHistoryOrIsBehindIt(
            String history, long index, long number, String heard) {
        group.nextWatches.add(change(2, 6));

        assertThat(afterChange1(new BuiltIn.Head(history, index, number, 1, true)))
                .containsExactly(heard);
    }

    @Test
    void subscriberIsToldAtOnceIfEvenTheLatestChangeWasDropped() {
        group.nextWatches.add(compacted(19));

        assertThat(afterChange1(head(3, 18))).containsExactly("Compacted");
        assertThat(group.watches).hasSize(1);
    }

    @Test
    void quietTopicLosesNothingWhenOtherChangesAreDropped() {
        group.nextWatches.addAll(List.of(compacted(25), change(2, 30)));

        assertThat(afterChange1(head(1, 1))).containsExactly("2");
    }

    @Test
    void subscriberThatGetsChangesGoesOnWhileTheLogIsCompactedBehindIt() {
        group.nextWatches.addAll(List.of(compacted(10), change(2, 12).concatWith(compacted(18)), change(3, 18)));

        assertThat(afterChange1(head(3, 18))).containsExactly("2", "3");
        assertThat(group.watches).extracting(Map.Entry::getValue).containsExactly(5L, 10L, 18L);
    }

    @Test
    void subscriberIsToldIfItsSecondWatchIsTooLateAsWell() {
        group.nextWatches.addAll(List.of(compacted(10), compacted(15)));

        assertThat(afterChange1(head(3, 18))).containsExactly("Compacted");
    }

    /** Gives the numbers of the changes after the position at index 5, and the kind of a failure. */
    private List<String> afterChange1(BuiltIn.Head now) {
        group.inTurn(BuiltIn.GetHead.class, Mono.just(now));
        List<String> heard = new ArrayList<>();
        stream.after(stream.positionAt(new BuiltIn.Head("h", 4, 1, 1, true)))
                .subscribe(
                        next -> heard.add(String.valueOf(next.position().number())),
                        failure -> heard.add(failure.getClass().getSimpleName()));
        time.advanceTimeBy(Duration.ofSeconds(1));
        return heard;
    }

    private static BuiltIn.Head head(long number, long changedAt) {
        return new BuiltIn.Head("h", 20, number, changedAt, true);
    }

    private static Flux<Change<ServiceMessage>> change(long number, long index) {
        return Flux.just(new Change<>(index, Changes.event(TOPIC, number, new byte[][] {Json.utf8("{}")})));
    }

    private static Flux<Change<ServiceMessage>> compacted(long availableFrom) {
        return Flux.error(new RaftException.Compacted("is gone", availableFrom));
    }
}
