package io.github.reactiveraft.core.runtime.internal.watch;

import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.session.TopicRange;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The watchers of one topic. It finds those of a key without looking at the others. On the loop only. */
final class CursorsOfTopic<R> {

    /** By the start that all keys of their range have. No more than 255 ranges that do not overlap share one. */
    private final Map<Bytes, Set<TopicCursor<R>>> byStart = new LinkedHashMap<>();

    /** How many watchers have a start of each length. */
    private final NavigableMap<Integer, Integer> lengths = new TreeMap<>();

    private static Bytes startOf(TopicCursor<?> cursor) {
        TopicRange range = cursor.range();
        return range == null ? Bytes.empty() : Bytes.of(Arrays.copyOf(range.from(), range.commonLength()));
    }

    void add(TopicCursor<R> cursor) {
        Bytes start = startOf(cursor);
        byStart.computeIfAbsent(start, first -> new LinkedHashSet<>()).add(cursor);
        lengths.merge(start.length(), 1, Integer::sum);
    }

    /** Returns whether none are left. */
    boolean remove(TopicCursor<R> cursor) {
        Bytes start = startOf(cursor);
        byStart.computeIfPresent(
                start, (same, cursors) -> cursors.remove(cursor) && cursors.isEmpty() ? null : cursors);
        lengths.computeIfPresent(start.length(), (same, count) -> count == 1 ? null : count - 1);
        return byStart.isEmpty();
    }

    void forEachOf(TopicIndex.Entry entry, Consumer<TopicCursor<R>> action) {
        byte[] key = entry.key();
        if (key == null) {
            byStart.values().forEach(cursors -> cursors.forEach(action));
            return;
        }
        for (int length : lengths.headMap(key.length, true).keySet()) {
            for (TopicCursor<R> cursor :
                    byStart.getOrDefault(Bytes.of(Arrays.copyOf(key, length)), Collections.emptySet())) {
                if (cursor.wants(entry)) {
                    action.accept(cursor);
                }
            }
        }
    }
}
