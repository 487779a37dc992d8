package io.github.reactiveraft.core.runtime.internal.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Codecs;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The value of a change is its topic. */
class TopicIndexTest {

    private static final int TOPIC_COUNT = 4;

    @Test
    void keepsNoTopicThatIsTooLongToBeWatched() {
        TopicIndex<Long> index = new TopicIndex<>(length -> "t".repeat(Math.toIntExact(length)));

        assertThat(index.add(0, WatchFixture.changes(1, Codecs.MAX_TOPIC_LENGTH)))
                .hasSize(1);
        assertThat(index.add(1, WatchFixture.changes(2, Codecs.MAX_TOPIC_LENGTH + 1)))
                .isEmpty();
    }

    @Test
    void findsWhatASearchOfAllKeptChangesFinds() {
        TopicIndex<Long> index = new TopicIndex<>(String::valueOf);
        List<Long> topics = new ArrayList<>();
        Random random = new Random(1);
        int first = 0;

        for (int step = 0; step < 2_000; step++) {
            long topic = random.nextInt(TOPIC_COUNT);
            index.add(topics.size(), WatchFixture.changes(step + 1L, topic));
            topics.add(topic);
            int keptFrom = random.nextInt(20) == 0 ? random.nextInt(first, topics.size() + 1) : first;
            for (; first < keptFrom; first++) {
                assertThat(index.pollBefore(keptFrom))
                        .extracting(TopicIndex.Entry::place)
                        .isEqualTo((long) first);
            }
            assertThat(index.pollBefore(keptFrom)).isNull();

            long wanted = random.nextInt(TOPIC_COUNT);
            int from = random.nextInt(Math.max(0, first - 3), topics.size() + 1);
            int start = Math.max(first, from);
            int offset = topics.subList(start, topics.size()).indexOf(wanted);
            TopicIndex.Entry found = index.next(String.valueOf(wanted), from);
            assertThat(found == null ? -1 : found.place() - start).isEqualTo(offset);
        }
    }
}
