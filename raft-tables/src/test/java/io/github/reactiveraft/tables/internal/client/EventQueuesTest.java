package io.github.reactiveraft.tables.internal.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.tables.internal.client.EventQueues.Entry;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class EventQueuesTest {

    private static final String LARGE = "x".repeat(100_000);

    private final EventQueues queues = new EventQueues(true);
    private long lastNumber;

    private static BuiltIn.Waiting event(long number) {
        return new BuiltIn.Waiting(number, 1, 1, LARGE);
    }

    /** Returns the first of the events. */
    private Entry add(String key, int count) {
        Entry first = queues.add(event(++lastNumber), key).orElseThrow();
        IntStream.range(1, count).forEach(later -> queues.add(event(++lastNumber), key));
        return first;
    }

    /** Returns the numbers of the events that have run. */
    private List<Long> finishWhatIsKept(Entry first) {
        List<Long> numbers = new ArrayList<>();
        for (Optional<Entry> next = Optional.of(first); next.isPresent(); next = queues.succeeded(next.get())) {
            numbers.add(next.get().event.number());
        }
        return numbers;
    }

    @Test
    void oneKeyCannotFillTheWorker() {
        add("large", 100_000);

        assertThat(queues.hasRoom()).isTrue();
    }

    @Test
    void stuckKeysLeaveTheMemoryToABusyOne() {
        List<Entry> stuck = List.of(add("a", 100), add("b", 100), add("c", 100));
        Entry busy = add("busy", 100);
        assertThat(finishWhatIsKept(busy)).hasSize(1);

        stuck.forEach(queues::failed);

        assertThat(queues.toFetchAgain(1_000))
                .isEqualTo(LongStream.range(302, 366).boxed().toList());
    }

    @Test
    void failureWhileEventsComeAgainKeepsTheirOrder() {
        finishWhatIsKept(add("a", 36));
        assertThat(queues.toFetchAgain(1_000)).containsExactly(33L, 34L, 35L, 36L);
        Entry first = queues.addAgain(event(33), "a").orElseThrow();
        queues.addAgain(event(34), "a");

        queues.failed(first);
        queues.addAgain(event(35), "a");

        assertThat(finishWhatIsKept(first)).containsExactly(33L);
        assertThat(queues.toFetchAgain(1_000)).containsExactly(34L, 35L, 36L);
    }
}
