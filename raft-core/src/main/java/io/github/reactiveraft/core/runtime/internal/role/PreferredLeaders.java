package io.github.reactiveraft.core.runtime.internal.role;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.core.protocol.Event;
import io.github.reactiveraft.core.protocol.Event.HandoverAsked;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.internal.leadership.Succession;
import io.github.reactiveraft.core.runtime.internal.peer.ConnectionCheck;
import java.time.Duration;
import java.util.function.Predicate;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Hands over to a member that is preferred as the leader, once one is ready and may lead. Part of the leadership of a
 * node that is not preferred itself.
 */
final class PreferredLeaders {

    /**
     * Between two attempts, in election timeouts. Each costs a short pause, and a member that has just come back may be
     * gone again soon.
     */
    private static final int ATTEMPT_TIMEOUTS = 5;

    private final LeaderContext leadership;
    private final Predicate<NodeId> isReady;
    private final Succession succession;
    private final ConnectionCheck connections;

    /** @param isReady whether a member answers and has almost the whole log */
    PreferredLeaders(
            LeaderContext leadership, Predicate<NodeId> isReady, Succession succession, ConnectionCheck connections) {
        this.succession = succession;
        this.connections = connections;
        this.leadership = leadership;
        this.isReady = isReady;
    }

    Flux<Event> handovers() {
        return leadership
                .milestones()
                .distinctUntilChanged(RaftView::memberships)
                .map(this::isOtherPreferred)
                .distinctUntilChanged()
                .onBackpressureLatest()
                .switchMap(isOther -> isOther ? attempts() : Flux.empty());
    }

    private boolean isOtherPreferred(RaftView view) {
        Membership membership = view.membership();
        return membership.target() == null
                && !membership.isPreferred(view.self())
                && membership.voters().stream().anyMatch(membership::isPreferred);
    }

    /** The members take turns, because one may refuse. */
    private Flux<Event> attempts() {
        Duration interval = leadership.group().timing().electionTimeoutMax().multipliedBy(ATTEMPT_TIMEOUTS);
        return Mono.delay(interval, leadership.group().loop())
                .flatMapIterable(waited -> succession.preferredTo(
                        leadership.group().self(), leadership.view().membership()))
                .filter(isReady)
                .filterWhen(connections::mayTakeOver)
                .collectList()
                .filter(ready -> !ready.isEmpty())
                .repeat()
                .index((attempt, ready) -> new HandoverAsked(ready.get(Math.floorMod(attempt, ready.size()))));
    }
}
