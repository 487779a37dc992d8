package io.github.reactiveraft.core.runtime.internal.client;

import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.Codecs;
import io.github.reactiveraft.api.WatchPosition;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Where in the {@link ChangeRing} the changes of each topic are. Empty if none has a topic. On the loop only. */
final class TopicIndex<R> {

    /** Roughly what an entry takes beside its text. */
    static final int OVERHEAD = 128;

    /** Stands for the topic where {@code topicOf} failed. No real topic is empty. */
    private static final String UNKNOWN = "";

    private final Function<R, String> topicOf;
    private final Deque<Entry> oldestFirst = new ArrayDeque<>();
    private final Map<String, NavigableMap<Long, Entry>> byTopic = new LinkedHashMap<>();

    /** @param failure why the topic is unknown; such a change concerns the watchers of all topics */
    record Entry(
            String topic,
            long place,
            WatchPosition position,
            @Nullable String failure) {

        long bytes() {
            return (long) OVERHEAD + (failure == null ? topic : failure).length();
        }
    }

    TopicIndex(Function<R, String> topicOf) {
        this.topicOf = topicOf;
    }

    /** Adds the changes of one command, and returns the entries of those that may have a topic. */
    List<Entry> add(long firstPlace, List<Change<R>> changes) {
        List<Entry> added = null;
        for (int i = 0; i < changes.size(); i++) {
            Entry entry = entryOf(changes.get(i), firstPlace + i);
            if (entry != null) {
                oldestFirst.add(entry);
                byTopic.computeIfAbsent(entry.topic(), topic -> new TreeMap<>()).put(entry.place(), entry);
                added = added == null ? new ArrayList<>() : added;
                added.add(entry);
            }
        }
        return added == null ? List.of() : added;
    }

    static long bytesOf(List<Entry> entries) {
        return entries.isEmpty() ? 0 : entries.stream().mapToLong(Entry::bytes).sum();
    }

    private @Nullable Entry entryOf(Change<R> change, long place) {
        try {
            String topic = Objects.requireNonNull(topicOf.apply(change.value()), "it returned null");
            boolean isWatchable = !topic.isEmpty() && topic.length() <= Codecs.MAX_TOPIC_LENGTH;
            return isWatchable ? new Entry(topic, place, change.position(), null) : null;
        } catch (Throwable thrown) {
            return new Entry(UNKNOWN, place, change.position(), thrown.toString());
        }
    }

    /** The first entry from a place on that has this topic, or an unknown one. */
    @Nullable
    Entry next(String topic, long place) {
        Entry known = ceiling(topic, place);
        Entry unknown = ceiling(UNKNOWN, place);
        return known == null || (unknown != null && unknown.place() < known.place()) ? unknown : known;
    }

    private @Nullable Entry ceiling(String topic, long place) {
        NavigableMap<Long, Entry> entries = byTopic.get(topic);
        Map.Entry<Long, Entry> found = entries == null ? null : entries.ceilingEntry(place);
        return found == null ? null : found.getValue();
    }

    /** Removes and returns the oldest entry, if it lies before a place. */
    @Nullable
    Entry pollBefore(long place) {
        if (oldestFirst.isEmpty() || oldestFirst.getFirst().place() >= place) {
            return null;
        }
        Entry oldest = oldestFirst.removeFirst();
        NavigableMap<Long, Entry> entries = Objects.requireNonNull(byTopic.get(oldest.topic()));
        entries.remove(oldest.place());
        if (entries.isEmpty()) {
            byTopic.remove(oldest.topic());
        }
        return oldest;
    }
}
