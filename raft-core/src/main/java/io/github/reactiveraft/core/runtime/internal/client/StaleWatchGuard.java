package io.github.reactiveraft.core.runtime.internal.client;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftStatus;
import io.github.reactiveraft.api.RaftTiming;
import io.github.reactiveraft.api.session.TakeUntil;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.loop.StatusPublisher;
import java.time.Duration;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Ends watches when this member no longer gets the log, because it has no leader or cannot write. A watcher cannot tell
 * that from a quiet cluster, and another member may have the changes. From any thread.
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

    public StaleWatchGuard(GroupContext group, StatusPublisher publisher) {
        this.publisher = publisher;
        this.isStale = publisher
                .statuses()
                // The watches end by themselves when the node does.
                .onErrorComplete()
                .distinctUntilChanged(StaleWatchGuard::getsTheLog)
                .switchMap(status -> getsTheLog(status)
                        ? Mono.just(false)
                        : Mono.delay(timeout(group.timing(), publisher.hasHadLeader()), group.loop())
                                .thenReturn(true))
                .concatWith(Mono.never())
                .cache(1);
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
        return status.node() + (status.storage().isWritable() ? " has no leader" : " cannot write its log")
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
