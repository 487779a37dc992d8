package io.github.reactiveraft.core.runtime.internal.role;

import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.core.protocol.Event;
import io.github.reactiveraft.core.protocol.Event.HandoverAsked;
import io.github.reactiveraft.core.protocol.Event.MembershipProposed;
import io.github.reactiveraft.core.protocol.MembershipSteps;
import io.github.reactiveraft.core.protocol.RaftView;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Takes the membership to its target, as a stream of one leadership: proposes a step, sees it in the log, and proposes
 * the next. The target is in the log too, so the next leader goes on. A leader that has lost its own vote hands over.
 */
final class MembershipChange {

    private final LeaderContext leadership;
    private final Followers followers;

    MembershipChange(LeaderContext leadership, Followers followers) {
        this.leadership = leadership;
        this.followers = followers;
    }

    Flux<Event> steps() {
        return leadership
                .milestones()
                .map(MembershipChange::isUnderWay)
                .distinctUntilChanged()
                .onBackpressureLatest()
                .switchMap(isUnderWay -> isUnderWay ? proposals() : Flux.empty());
    }

    private static boolean isUnderWay(RaftView view) {
        return view.membership().target() != null || !view.membership().hasVoter(view.self());
    }

    /** One after each heartbeat interval; the core ignores those that come too early. */
    private Flux<Event> proposals() {
        return Mono.delay(
                        leadership.group().timing().heartbeat(),
                        leadership.group().loop())
                .mapNotNull(waited -> next(leadership.view()))
                .repeat();
    }

    private @Nullable Event next(RaftView view) {
        if (!view.membership().hasVoter(view.self())) {
            return view.commitIndex() >= view.memberships().index() ? handover() : null;
        }
        Membership next = MembershipSteps.next(view.membership(), followers::isReady);
        return next == null ? null : new MembershipProposed(view.epoch(), next);
    }

    /** Null while no voter is ready: the leader serves on meanwhile. */
    private @Nullable Event handover() {
        return followers.successors().stream()
                .findFirst()
                .map(HandoverAsked::new)
                .orElse(null);
    }
}
