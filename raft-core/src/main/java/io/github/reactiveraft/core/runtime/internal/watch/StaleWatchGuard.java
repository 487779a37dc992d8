package io.github.reactiveraft.core.runtime.internal.watch;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftStatus;
import io.github.reactiveraft.api.RaftTiming;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.session.TakeUntil;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.loop.StatusPublisher;
import java.time.Duration;
import java.util.function.LongSupplier;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Ends watches when this member no longer gets the log, because it has no leader or cannot write, or is stuck behind
 * its leader. A watcher cannot tell that from a quiet cluster, and another member may have the changes. From any
 * thread.
 */
public final class StaleWatchGuard {

    /** In election timeouts. After a start, the other members may still be starting. */
    private static final int FIRST_LEADER_TIMEOUT = 10;

    /**
     * Whether this member is stale, from its first watch on. So a client that comes back is refused at once, and does
     * not take what its new watch begins with for progress.
     */
    private final Flux<Boolean> isStale;

    private final StatusPublisher publisher;

    /** @param applyLag supplies how many entries the leader has committed that this member has not applied */
    public StaleWatchGuard(GroupContext group, StatusPublisher publisher, LongSupplier applyLag) {
        this.publisher = publisher;
        this.isStale = publisher
                .statuses()
                // The watches end by themselves when the node does.
                .onErrorComplete()
                .distinctUntilChanged(StaleWatchGuard::getsTheLog)
                .switchMap(status -> getsTheLog(status)
                        ? stuck(group, applyLag).startWith(false).distinctUntilChanged()
                        : Mono.delay(timeout(group.timing(), publisher.hasHadLeader()), group.loop())
                                .thenReturn(true))
                .concatWith(Mono.never())
                .cache(1);
    }

    /**
     * A follower stays behind if its state machine hangs, or if it needs a snapshot and cannot call the leader for it.
     */
    private Flux<Boolean> stuck(GroupContext group, LongSupplier applyLag) {
        return Mono.delay(group.timing().electionTimeoutMax(), group.pausable().loop())
                .map(due -> publisher.status())
                .repeat()
                .takeWhile(status -> !status.hasEnded())
                .map(status -> applyLag.getAsLong() > 0 && hasObstacle(group, status) ? status.lastApplied() : -1)
                .buffer(2, 1)
                .map(indexes -> indexes.size() == 2
                        && indexes.get(0) >= 0
                        && indexes.get(0).equals(indexes.get(1)));
    }

    private static boolean hasObstacle(GroupContext group, RaftStatus status) {
        return status.role() != Role.LEADER
                && (group.isMachineStalled()
                        || status.leader().filter(group.oneWay()::cannotCall).isPresent());
    }

    private static boolean getsTheLog(RaftStatus status) {
        return status.hasEnded()
                || (status.leader().isPresent() && status.storage().isWritable());
    }

    /**
     * Longer than an ordinary election. With the time that a leader takes to notice the loss of its quorum, it makes
     * two election timeouts.
     */
    private static Duration timeout(RaftTiming timing, boolean hasHadLeader) {
        return hasHadLeader
                ? timing.electionTimeoutMax().minus(timing.electionTimeoutMin().dividedBy(2))
                : timing.electionTimeoutMax().multipliedBy(FIRST_LEADER_TIMEOUT);
    }

    private static String reason(RaftStatus status) {
        String leader = status.leader().isPresent() ? " cannot catch up with its leader" : " has no leader";
        return status.node() + (status.storage().isWritable() ? leader : " cannot write its log")
                + ", so it gets no more changes: watch another member";
    }

    /** Fails the watch with {@link RaftException.Unavailable} once it may be stale. */
    public <T> Flux<T> guard(Flux<T> watch) {
        return TakeUntil.other(
                watch,
                isStale.filter(Boolean::booleanValue)
                        .next()
                        .flatMap(stale -> Mono.error(new RaftException.Unavailable(reason(publisher.status())))));
    }
}
