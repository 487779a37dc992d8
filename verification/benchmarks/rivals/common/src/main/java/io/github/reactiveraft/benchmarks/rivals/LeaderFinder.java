package io.github.reactiveraft.benchmarks.rivals;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Caches the leader, and searches for it on a separate thread when it is lost. New calls can wait for the result.
 *
 * @param <L> identifies a leader
 */
public final class LeaderFinder<L> {

    /** The pause before every search, also the first: right after a leader is lost, the others still name it. */
    private static final int PAUSE_MILLIS = 5;

    /** Ten seconds in total. */
    private static final int MAX_ROUNDS = 2_000;

    private final Supplier<@Nullable L> ask;
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(Daemons.named("leader-finder"));

    /** Used by that thread only; at most one for each call in flight. */
    private final List<Waiting<L>> waiting = new ArrayList<>();

    private volatile @Nullable L leader;

    /** @param ask asks the members, may block; null if there is no leader now */
    public LeaderFinder(Supplier<@Nullable L> ask) {
        this.ask = ask;
    }

    /** The leader; null if unknown. */
    public @Nullable L leader() {
        return leader;
    }

    /** Reports that this one was unreachable or not the leader. */
    public void lost(L former) {
        if (former.equals(leader)) {
            leader = null;
        }
    }

    /**
     * Waits for a leader, ten seconds at most.
     *
     * @param found called with the leader, on the finder's thread
     * @param failed called if there is none
     */
    public void await(Consumer<L> found, Consumer<Throwable> failed) {
        thread.execute(() -> {
            waiting.add(new Waiting<>(found, failed));
            if (waiting.size() == 1) {
                searchSoon();
            }
        });
    }

    private void search() {
        L known = leader;
        L found = known == null ? askMembers() : known;
        leader = found;
        if (found != null) {
            List<Waiting<L>> all = List.copyOf(waiting);
            waiting.clear();
            all.forEach(one -> one.found.accept(found));
            return;
        }
        waiting.removeIf(Waiting::isOver);
        if (!waiting.isEmpty()) {
            searchSoon();
        }
    }

    private void searchSoon() {
        var unused = thread.schedule(this::search, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
    }

    private @Nullable L askMembers() {
        try {
            return ask.get();
        } catch (RuntimeException e) {
            // Members that do not answer are asked again soon.
            return null;
        }
    }

    private static final class Waiting<L> {

        private final Consumer<L> found;
        private final Consumer<Throwable> failed;
        private int rounds;

        Waiting(Consumer<L> found, Consumer<Throwable> failed) {
            this.found = found;
            this.failed = failed;
        }

        boolean isOver() {
            rounds++;
            if (rounds < MAX_ROUNDS) {
                return false;
            }
            failed.accept(new IllegalStateException("no leader was found"));
            return true;
        }
    }
}
