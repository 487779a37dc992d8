package io.github.reactiveraft.api.session;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.internal.Limit;
import io.github.reactiveraft.api.internal.Tuning;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;
import reactor.core.publisher.MonoSink;

/**
 * The calls that wait for a group that does not serve. After each pause, only one of them is sent again, as a probe.
 * All others follow when that gets an answer, or when there is a new leader. So an outage costs the same for one call
 * as for thousands. The queue is bounded by the admission of the calls. For any thread.
 */
final class ParkedCalls {

    private static final Duration SLICE_PAUSE = Duration.ofMillis(1);

    /** For so many probes the oldest call is taken, so that calls keep their order through an election. */
    private static final int ORDERED_PROBES = 6;

    private final Supplier<Pauses> newCooldowns;
    private final LongSupplier nanos;
    private final boolean areStreams;

    // All guarded by this.
    private final NavigableMap<Long, MonoSink<Throwable>> parked = new TreeMap<>();
    private final Deque<MonoSink<Throwable>> released = new ArrayDeque<>();
    private @Nullable Pauses pauses;
    private Disposable.@Nullable Swap pause;
    private @Nullable Supplier<RaftException> closed;
    private long lastNumber;
    private long probeCount;
    private long turn;

    /** The probes that have not failed yet, with the times at which they were sent. */
    private final SortedMap<Long, Long> probes = new TreeMap<>();

    private long slowestFailureNanos;

    /**
     * @param areStreams whether a probe may stay silent, so that it has succeeded if it lasts longer than failures took
     */
    ParkedCalls(Supplier<Pauses> newCooldowns, LongSupplier nanos, boolean areStreams) {
        this.nanos = nanos;
        this.newCooldowns = newCooldowns;
        this.areStreams = areStreams;
    }

    /** The place of a call that has failed for the first time, which it keeps until it {@link #leave leaves}. */
    synchronized long enter() {
        if (parked.isEmpty()) {
            pauses = null;
            probeCount = 0;
            slowestFailureNanos = 0;
            probes.clear();
        }
        return ++lastNumber;
    }

    /**
     * Completes when the call is to be sent again, or emits the reason why it never will be.
     *
     * @param failureNanos how long its last attempt took to fail; 0 if that is unknown
     */
    Mono<Throwable> park(long call, long failureNanos) {
        return Mono.create(sink -> {
            Supplier<RaftException> cause;
            synchronized (this) {
                cause = closed;
                slowestFailureNanos = Math.max(slowestFailureNanos, failureNanos);
                probes.remove(call);
                if (cause == null) {
                    parked.put(call, sink);
                }
            }
            if (cause != null) {
                sink.success(cause.get());
                return;
            }
            sink.onCancel(() -> remove(call));
            updatePause();
        });
    }

    private void remove(long call) {
        synchronized (this) {
            parked.remove(call);
        }
        updatePause();
    }

    /** A call has ended. If it was a probe and the group has answered it, all others go on. */
    void leave(long call, boolean isAnswered) {
        boolean wasProbe;
        synchronized (this) {
            wasProbe = probes.remove(call) != null;
        }
        if (wasProbe && isAnswered) {
            releaseAll();
        }
    }

    /** A pause runs exactly while calls are parked. */
    private void updatePause() {
        Disposable.Swap ended;
        Disposable.Swap begun;
        Pauses current;
        synchronized (this) {
            if (parked.isEmpty() == (pause == null)) {
                return;
            }
            ended = pause;
            begun = ended == null ? Disposables.swap() : null;
            pause = begun;
            current = pauses();
        }
        if (begun != null) {
            begun.update(
                    current.next().subscribe(isNews -> onPauseEnded(begun, isNews), failure -> failAll(() -> failure)));
        } else if (ended != null) {
            ended.dispose();
        }
    }

    private synchronized Pauses pauses() {
        if (pauses == null) {
            pauses = newCooldowns.get();
        }
        return pauses;
    }

    private void onPauseEnded(Disposable ended, boolean hasNewLeader) {
        MonoSink<Throwable> probe = null;
        synchronized (this) {
            if (!ended.equals(pause)) {
                return;
            }
            pause = null;
            boolean isServing =
                    hasNewLeader || (areStreams && probes.values().stream().anyMatch(this::hasLasted));
            if (!isServing && !parked.isEmpty()) {
                long chosen = nextProbe();
                probes.put(chosen, nanos.getAsLong());
                probe = parked.remove(chosen);
            }
        }
        if (probe == null) {
            releaseAll();
        } else {
            probe.success();
            updatePause();
        }
    }

    /**
     * A call may fail for a reason of its own. It must hold up no other, so later the calls take turns with the newest.
     */
    private long nextProbe() {
        if (++probeCount <= ORDERED_PROBES) {
            return parked.firstKey();
        }
        if (probeCount % 2 == 1) {
            return parked.lastKey();
        }
        turn = Objects.requireNonNullElse(parked.higherKey(turn), parked.firstKey());
        return turn;
    }

    private boolean hasLasted(long sentAt) {
        return nanos.getAsLong() - sentAt > slowestFailureNanos + slowestFailureNanos / 4;
    }

    private void releaseAll() {
        boolean isReleasing;
        synchronized (this) {
            isReleasing = !released.isEmpty();
            released.addAll(parked.values());
            parked.clear();
            probes.clear();
        }
        updatePause();
        if (!isReleasing) {
            releaseSlice();
        }
    }

    private void releaseSlice() {
        int sliceCount = Tuning.of(pauses().timers()).intOf(Limit.RELEASED_CALLS);
        List<MonoSink<Throwable>> slice = new ArrayList<>();
        boolean hasMore;
        synchronized (this) {
            while (slice.size() < sliceCount && !released.isEmpty()) {
                slice.add(released.remove());
            }
            hasMore = !released.isEmpty();
        }
        slice.forEach(MonoSink::success);
        if (hasMore) {
            Mono.delay(SLICE_PAUSE, pauses().timers())
                    .subscribe(due -> releaseSlice(), failure -> failAll(() -> failure));
        }
    }

    /** Fails all calls that are parked, now or later. */
    void close(Supplier<RaftException> cause) {
        synchronized (this) {
            closed = cause;
        }
        failAll(cause);
    }

    private void failAll(Supplier<? extends Throwable> cause) {
        List<MonoSink<Throwable>> all;
        synchronized (this) {
            all = Stream.concat(released.stream(), parked.values().stream()).toList();
            released.clear();
            parked.clear();
        }
        updatePause();
        all.forEach(call -> call.success(cause.get()));
    }
}
