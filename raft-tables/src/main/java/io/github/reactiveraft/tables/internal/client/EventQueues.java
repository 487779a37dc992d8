package io.github.reactiveraft.tables.internal.client;

import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * The events that a worker has got, in one queue for each ordering key. Only the first of a queue may run. For any
 * thread.
 */
final class EventQueues {

    /** Beyond so much JSON, the worker asks for no more events. */
    private static final int MOST_BYTES = 16 << 20;

    private final Map<Object, Deque<Entry>> queues = new HashMap<>();
    private final List<Long> done = new ArrayList<>();
    /** In the order in which their attempts have begun. */
    private final Set<Entry> running = new LinkedHashSet<>();

    private long byteCount;
    private int failingCount;

    /** An event. Its attempts come one after the other. */
    static final class Entry {
        final BuiltIn.Waiting event;
        private final Object key;
        volatile long begunAt;
        volatile long firstBegunAt;
        private int failureCount;

        private Entry(BuiltIn.Waiting event, Object key) {
            this.event = event;
            this.key = key;
        }
    }

    /** Returns the event if it may run at once. */
    synchronized Optional<Entry> add(BuiltIn.Waiting event, Object orderingKey) {
        Entry entry = new Entry(event, orderingKey);
        Deque<Entry> queue = queues.computeIfAbsent(entry.key, first -> new ArrayDeque<>(1));
        queue.add(entry);
        byteCount += event.json().length();
        return queue.size() == 1 ? Optional.of(entry) : Optional.empty();
    }

    synchronized void begun(Entry entry, long nanos) {
        entry.begunAt = nanos;
        if (entry.failureCount == 0) {
            entry.firstBegunAt = nanos;
        }
        running.add(entry);
    }

    /** Whether the first event of every key has been tried, and no attempt from before this time still runs. */
    synchronized boolean hasTriedAll(long nanos) {
        return running.stream().allMatch(entry -> entry.begunAt - nanos > 0)
                && running.stream().filter(entry -> entry.failureCount == 0).count() == workingCount();
    }

    /** Returns the next event of the same key. */
    synchronized Optional<Entry> succeeded(Entry entry) {
        Deque<Entry> queue = Objects.requireNonNull(queues.get(entry.key), "An ordering key has changed");
        queue.remove();
        running.remove(entry);
        if (queue.isEmpty()) {
            queues.remove(entry.key);
        }
        done.add(entry.event.number());
        byteCount -= entry.event.json().length();
        failingCount -= entry.failureCount > 0 ? 1 : 0;
        return Optional.ofNullable(queue.peek());
    }

    /** Returns how often this event has failed. */
    synchronized int failed(Entry entry) {
        running.remove(entry);
        failingCount += entry.failureCount == 0 ? 1 : 0;
        return ++entry.failureCount;
    }

    /** The events that have succeeded, in that order, and are not acknowledged. */
    synchronized List<Long> done() {
        return List.copyOf(done);
    }

    synchronized void acknowledged(int count) {
        done.subList(0, count).clear();
    }

    /** The number of keys whose first event has not failed. */
    synchronized int workingCount() {
        return queues.size() - failingCount;
    }

    synchronized int failingCount() {
        return failingCount;
    }

    synchronized boolean hasRoom() {
        return byteCount < MOST_BYTES;
    }

    synchronized boolean isEmpty() {
        return queues.isEmpty();
    }
}
