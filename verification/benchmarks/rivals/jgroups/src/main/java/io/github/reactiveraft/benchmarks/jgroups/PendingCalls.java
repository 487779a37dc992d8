package io.github.reactiveraft.benchmarks.jgroups;

import io.github.reactiveraft.benchmarks.rivals.Daemons;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jgroups.Address;
import org.jgroups.Receiver;
import org.jgroups.View;
import org.jspecify.annotations.Nullable;

/** Fails calls whose leader is lost or that take too long; jgroups-raft would never end them. */
final class PendingCalls implements Receiver {

    private static final int TIMEOUT_SECONDS = 10;

    private final Set<PendingCall> calls = ConcurrentHashMap.newKeySet();
    private final ScheduledExecutorService clock =
            Executors.newSingleThreadScheduledExecutor(Daemons.named("pending-calls"));
    private volatile @Nullable View view;
    private volatile int second;

    PendingCalls() {
        var unused = clock.scheduleAtFixedRate(this::tick, 1, 1, TimeUnit.SECONDS);
    }

    /** Watches a call until it ends. */
    void add(CompletableFuture<byte[]> call, @Nullable Address leader) {
        PendingCall asked = new PendingCall(call, leader, second);
        calls.add(asked);
        var unused = call.whenComplete((answer, error) -> calls.remove(asked));
        if (isGone(asked)) {
            asked.end();
        }
    }

    @Override
    public void viewAccepted(View current) {
        view = current;
        endAll(this::isGone);
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // Only one thread writes it.
    private void tick() {
        second++;
        endAll(asked -> second - asked.second > TIMEOUT_SECONDS);
    }

    private boolean isGone(PendingCall asked) {
        View current = view;
        return asked.leader != null && current != null && !current.containsMember(asked.leader);
    }

    private void endAll(Predicate<PendingCall> isOver) {
        calls.stream().filter(isOver).forEach(PendingCall::end);
    }

    private static final class PendingCall {

        private final CompletableFuture<byte[]> call;
        private final @Nullable Address leader;
        private final int second;

        PendingCall(CompletableFuture<byte[]> call, @Nullable Address leader, int second) {
            this.call = call;
            this.leader = leader;
            this.second = second;
        }

        void end() {
            call.completeExceptionally(new IllegalStateException("the leader was lost, or did not answer in time"));
        }
    }
}
