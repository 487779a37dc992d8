package io.github.reactiveraft.core.runtime.internal.watch;

import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.Codecs;
import io.github.reactiveraft.api.WatchPosition;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Where in the {@link ChangeRing} the changes of each topic are. Empty if none has a topic. On the loop only. */
final class TopicIndex<R> {

    /** Roughly what an entry takes beside its text. */
    static final int OVERHEAD = 128;

    /** Stands for the topic where {@code topicOf} failed. No real topic is empty. */
    private static final String UNKNOWN = "";

    private final ChangeTopics<R> topics;
    private final Deque<Entry> oldestFirst = new ArrayDeque<>();
    private final Map<String, OfTopic> byTopic = new LinkedHashMap<>();

    /**
     * @param key null if the change concerns all ranges of its topic
     * @param failure why the topic is unknown; such a change concerns the watchers of all topics
     */
    @SuppressWarnings("ArrayRecordComponent") // Entries are never compared.
    record Entry(
            String topic,
            byte @Nullable [] key,
            long place,
            WatchPosition position,
            @Nullable String failure) {

        long bytes() {
            return (long) OVERHEAD + (failure == null ? topic : failure).length() + (key == null ? 0 : key.length);
        }
    }

    /** The entries of one topic, the oldest first. They share its string. */
    private static final class OfTopic {

        private final String topic;
        /** Removed entries are null until they make up half of the list. */
        private List<@Nullable Entry> slots = new ArrayList<>(1);

        private int first;

        OfTopic(String topic) {
            this.topic = topic;
        }

        Entry add(byte @Nullable [] key, long place, WatchPosition position, @Nullable String failure) {
            Entry entry = new Entry(topic, key, place, position, failure);
            slots.add(entry);
            return entry;
        }

        void removeFirst() {
            slots.set(first++, null);
            if (first > slots.size() / 2) {
                slots = new ArrayList<>(slots.subList(first, slots.size()));
                first = 0;
            }
        }

        boolean isEmpty() {
            return first == slots.size();
        }

        @Nullable
        Entry ceiling(long place) {
            int low = first;
            int high = slots.size();
            while (low < high) {
                int middle = (low + high) >>> 1;
                if (Objects.requireNonNull(slots.get(middle)).place() < place) {
                    low = middle + 1;
                } else {
                    high = middle;
                }
            }
            return low < slots.size() ? slots.get(low) : null;
        }
    }

    TopicIndex(ChangeTopics<R> topics) {
        this.topics = topics;
    }

    /** Adds the changes of one command, and returns the entries of those that may have a topic. */
    List<Entry> add(long firstPlace, List<Change<R>> changes) {
        List<Entry> added = null;
        for (int i = 0; i < changes.size(); i++) {
            Entry entry = add(changes.get(i), firstPlace + i);
            if (entry != null) {
                oldestFirst.add(entry);
                added = added == null ? new ArrayList<>(changes.size()) : added;
                added.add(entry);
            }
        }
        return added == null ? List.of() : added;
    }

    static long bytesOf(List<Entry> entries) {
        long sum = 0;
        for (int i = 0; i < entries.size(); i++) {
            sum += entries.get(i).bytes();
        }
        return sum;
    }

    private @Nullable Entry add(Change<R> change, long place) {
        String topic;
        byte[] key;
        try {
            topic = Objects.requireNonNull(topics.topicOf(change.value()), "it returned null");
            key = topic.isEmpty() ? null : topics.keyOf(change.value());
        } catch (Throwable thrown) {
            return of(UNKNOWN).add(null, place, change.position(), thrown.toString());
        }
        boolean isWatchable = !topic.isEmpty() && topic.length() <= Codecs.MAX_TOPIC_LENGTH;
        return isWatchable ? of(topic).add(key, place, change.position(), null) : null;
    }

    private OfTopic of(String topic) {
        return byTopic.computeIfAbsent(topic, OfTopic::new);
    }

    /** The first entry from a place on that has this topic, or an unknown one. */
    @Nullable
    Entry next(String topic, long place) {
        Entry known = ceiling(topic, place);
        Entry unknown = ceiling(UNKNOWN, place);
        return known == null || (unknown != null && unknown.place() < known.place()) ? unknown : known;
    }

    private @Nullable Entry ceiling(String topic, long place) {
        OfTopic entries = byTopic.get(topic);
        return entries == null ? null : entries.ceiling(place);
    }

    /** Removes and returns the oldest entry, if it lies before a place. */
    @Nullable
    Entry pollBefore(long place) {
        if (oldestFirst.isEmpty() || oldestFirst.getFirst().place() >= place) {
            return null;
        }
        Entry oldest = oldestFirst.removeFirst();
        OfTopic entries = Objects.requireNonNull(byTopic.get(oldest.topic()));
        entries.removeFirst();
        if (entries.isEmpty()) {
            byTopic.remove(oldest.topic());
        }
        return oldest;
    }
}
