package io.github.reactiveraft.tables.internal.client;

import io.github.reactiveraft.api.internal.Limit;
import io.github.reactiveraft.api.internal.Tuning;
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
 * The unfinished events that a worker has got, in one queue for each ordering key. Only the first of a queue may run. A
 * long queue may keep only the numbers of its later events, so that one key cannot fill the memory. For any thread.
 */
final class EventQueues {

    // Beyond any of these, the worker asks for no more events.
    private static final int MOST_EVENTS = 1_000_000;
    private static final int MOST_KEYS = 100_000;

    // So many events of one key are kept whole. The number doubles whenever the key has used them up.
    private static final int FIRST_ALLOWANCE = 32;
    private static final int HIGHEST_ALLOWANCE = 1_024;

    /** The ordering key of an event whose real key is unknown. Such an event is ordered with all other events. */
    static final Object ANY_KEY = new Object();

    private final boolean canFetchAgain;
    private final int maxBytes;

    /** Once events take this many bytes, a further one is kept only as a number, unless it is first for its key. */
    private final int bytesForLaterEvents;

    private final Map<Object, Queue> queues = new HashMap<>();
    private final List<Long> done = new ArrayList<>();
    /** In the order in which their attempts have begun. */
    private final Set<Entry> running = new LinkedHashSet<>();

    /** The queues that have only numbers of events left, and so need those events to be fetched again. */
    private final Set<Queue> drained = new LinkedHashSet<>();

    private long byteCount;
    private int eventCount;
    private int failingCount;

    private static final class Queue {
        final Object key;
        final Deque<Entry> entries = new ArrayDeque<>(1);
        final Deque<Long> laterNumbers = new ArrayDeque<>(0);
        int allowance = FIRST_ALLOWANCE;

        Queue(Object key) {
            this.key = key;
        }
    }

    /** An event. Its attempts come one after the other. */
    static final class Entry {
        final BuiltIn.Waiting event;
        private final Queue queue;
        volatile long begunAt;
        volatile long firstBegunAt;
        private int failureCount;

        private Entry(BuiltIn.Waiting event, Queue queue) {
            this.event = event;
            this.queue = queue;
        }

        Object key() {
            return queue.key;
        }
    }

    EventQueues(boolean canFetchAgain) {
        this(canFetchAgain, Tuning.PRODUCTION);
    }

    /** @param canFetchAgain whether the cluster gives events by their numbers */
    EventQueues(boolean canFetchAgain, Tuning tuning) {
        this.maxBytes = tuning.intOf(Limit.WORKER_EVENT_BYTES);
        this.bytesForLaterEvents = maxBytes / 2;
        this.canFetchAgain = canFetchAgain;
    }

    /** Whether an event with this key can be added now. Events with {@link #ANY_KEY} never wait here beside others. */
    synchronized boolean canAdd(Object orderingKey) {
        return queues.isEmpty() || queues.containsKey(ANY_KEY) == orderingKey.equals(ANY_KEY);
    }

    /** Returns the event if it may run at once. */
    synchronized Optional<Entry> add(BuiltIn.Waiting event, Object orderingKey) {
        Queue queue = queues.computeIfAbsent(orderingKey, Queue::new);
        eventCount++;
        boolean isCrowded = canFetchAgain
                && !queue.entries.isEmpty()
                && (queue.entries.size() >= queue.allowance || byteCount >= bytesForLaterEvents);
        if (isCrowded || !queue.laterNumbers.isEmpty()) {
            queue.laterNumbers.add(event.number());
            return Optional.empty();
        }
        return keep(event, queue);
    }

    private Optional<Entry> keep(BuiltIn.Waiting event, Queue queue) {
        Entry entry = new Entry(event, queue);
        queue.entries.add(entry);
        byteCount += event.json().length();
        return queue.entries.size() == 1 ? Optional.of(entry) : Optional.empty();
    }

    /**
     * The numbers of the events to fetch from the cluster again: the next ones of each key whose queue has only numbers
     * left. It is empty while the memory for events is full.
     */
    synchronized List<Long> toFetchAgain(int limit) {
        if (drained.isEmpty() || byteCount >= maxBytes) {
            return List.of();
        }
        int share = byteCount >= bytesForLaterEvents ? 1 : limit / drained.size() + 1;
        return drained.stream()
                .flatMap(queue -> queue.laterNumbers.stream().limit(Math.min(share, queue.allowance)))
                .limit(limit)
                .toList();
    }

    /** Like {@link #add}, for the events of {@link #toFetchAgain}. It skips one that a failure has put further back. */
    synchronized Optional<Entry> addAgain(BuiltIn.Waiting event, Object orderingKey) {
        Queue queue = Objects.requireNonNull(queues.get(orderingKey));
        if (queue.laterNumbers.element() != event.number()) {
            return Optional.empty();
        }
        queue.laterNumbers.remove();
        drained.remove(queue);
        return keep(event, queue);
    }

    synchronized void begun(Entry entry, long nanos) {
        entry.begunAt = nanos;
        if (entry.failureCount == 0) {
            entry.firstBegunAt = nanos;
        }
        running.add(entry);
    }

    /** Whether the first event of every key has been tried. */
    synchronized boolean hasTriedAll() {
        return running.stream().filter(entry -> entry.failureCount == 0).count() == workingCount();
    }

    synchronized boolean runsAttemptFromBefore(long nanos) {
        return running.stream().anyMatch(entry -> entry.begunAt - nanos <= 0);
    }

    /** Returns the next event of the same key. */
    synchronized Optional<Entry> succeeded(Entry entry) {
        Queue queue = entry.queue;
        queue.entries.remove();
        running.remove(entry);
        if (queue.entries.isEmpty() && queue.laterNumbers.isEmpty()) {
            Objects.requireNonNull(queues.remove(queue.key), "An ordering key has changed");
        } else if (queue.entries.isEmpty()) {
            queue.allowance = Math.min(HIGHEST_ALLOWANCE, Math.max(FIRST_ALLOWANCE, 2 * queue.allowance));
            drained.add(queue);
        }
        done.add(entry.event.number());
        eventCount--;
        byteCount -= entry.event.json().length();
        failingCount -= entry.failureCount > 0 ? 1 : 0;
        return Optional.ofNullable(queue.entries.peek());
    }

    /** Counts an event's failure, and returns its total. Its key may be stuck, so later events shrink to numbers. */
    synchronized int failed(Entry entry) {
        Queue queue = entry.queue;
        queue.allowance = 1;
        while (canFetchAgain && queue.entries.size() > 1) {
            BuiltIn.Waiting later = queue.entries.removeLast().event;
            queue.laterNumbers.addFirst(later.number());
            byteCount -= later.json().length();
        }
        running.remove(entry);
        failingCount += entry.failureCount == 0 ? 1 : 0;
        return ++entry.failureCount;
    }

    /** The numbers of the events that have succeeded and are not acknowledged; at most as many as one call can take. */
    synchronized List<Long> done() {
        return List.copyOf(done.subList(0, Math.min(done.size(), BuiltIn.DELIVERY_WINDOW)));
    }

    synchronized void acknowledged(int count) {
        done.subList(0, Math.min(count, done.size())).clear();
    }

    /** The number of keys whose first event has not failed. */
    synchronized int workingCount() {
        return queues.size() - failingCount;
    }

    synchronized int failingCount() {
        return failingCount;
    }

    synchronized boolean isIdle() {
        return running.isEmpty();
    }

    synchronized boolean hasRoom() {
        return byteCount < maxBytes
                && eventCount < MOST_EVENTS
                && queues.size() < MOST_KEYS
                && done.size() < BuiltIn.DELIVERY_WINDOW;
    }

    synchronized boolean isEmpty() {
        return queues.isEmpty();
    }
}
