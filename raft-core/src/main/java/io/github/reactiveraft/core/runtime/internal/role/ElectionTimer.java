package io.github.reactiveraft.core.runtime.internal.role;

import io.github.reactiveraft.api.model.Sender;
import io.github.reactiveraft.core.protocol.Event;
import io.github.reactiveraft.core.protocol.Event.ContactLapsed;
import io.github.reactiveraft.core.protocol.Event.ElectionTimeout;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.loop.StallDetector;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * The election timer as a stream (§5.2). {@link Silence} measures, {@link ElectionTimeouts} say for how long, and
 * {@link Candidacy} says whether a timeout starts an election. On the loop only.
 */
public final class ElectionTimer {

    private final GroupContext group;
    private final Supplier<RaftView> views;
    private final Silence silence;
    private final ElectionTimeouts timeouts;

    /** For each lost connection of the leader, how many other members have their turn before this one. */
    private final Sinks.Many<Integer> turns = Sinks.many().multicast().directBestEffort();

    ElectionTimer(GroupContext group, Supplier<RaftView> views) {
        this.group = group;
        this.views = views;
        this.silence = new Silence(group);
        this.timeouts = new ElectionTimeouts(group.timing(), group.random());
    }

    // snippet: timer
    /** A follower's timer: one silence after the other. If the leader's connection ends, the present one is short. */
    Flux<Event> follower(long epoch) {
        Flux<Event> silences = Flux.defer(() -> silence(epoch, timeouts.draw())).repeat();
        return turns.asFlux()
                .map(turn -> shortSilence(epoch, turn).concatWith(silences))
                .startWith(silences)
                .switchMap(events -> events)
                .doFirst(silence::restart);
    }

    /** Contact lapses after the shortest timeout. Unless a leader is heard by the drawn one, an election is due. */
    private Flux<Event> silence(long epoch, Duration drawn) {
        return silence.reaches(group.timing().electionTimeoutMin())
                .<Event>thenReturn(new ContactLapsed(epoch))
                .concatWith(Mono.defer(() -> silence.endsAfter(timeouts.ofFollower(drawn, views.get())))
                        .map(due -> new ElectionTimeout(epoch)));
    }
    // end

    /**
     * The timer after the leader's connection has ended: contact lapses at once, and an election is due at this
     * member's turn, unless the leader is heard before that.
     */
    private Flux<Event> shortSilence(long epoch, int turn) {
        Duration wait = Collections.min(List.of(timeouts.ofTurn(turn), silence.timeUntil(timeouts.draw())));
        return silence.endsIn(Mono.delay(wait, group.loop()))
                .<Event>map(due -> new ElectionTimeout(epoch))
                .flux()
                .startWith(new ContactLapsed(epoch));
    }

    /** The timer of a candidate or pre-candidate: when the ballot should have ended (§5.2, split votes). */
    Mono<Event> ballot(long epoch, boolean isPreVote) {
        return Mono.defer(() -> new StallDetector(group)
                        .delayUnstalled(
                                isPreVote
                                        ? timeouts.draw()
                                        : timeouts.ofBallot(views.get().term())))
                .thenReturn(new ElectionTimeout(epoch));
    }

    /** A leader was heard, or a vote was given. */
    void contact() {
        silence.restart();
        RaftView view = views.get();
        if (view.leader() != null) {
            timeouts.onHeard(view.term(), silence.since());
        }
    }

    /** This node has become the leader. */
    void onLeading(long term) {
        timeouts.onLeading(term);
    }

    /** A vote was sent. If storing it took a heartbeat interval or longer, the election timeout begins anew. */
    void onVoteSent() {
        if (silence.timeUntil(group.timing().heartbeat()).isZero()) {
            silence.restart();
        }
    }

    /** This member has refused a pre-vote, so it starts an election itself as soon as its contact has lapsed. */
    void onRefusedPreVote() {
        silence.onRefusedPreVote();
    }

    /**
     * A connection over which a member sent requests has ended. A leader that dies loses its connections long before
     * anybody misses its heartbeats.
     */
    public void disconnected(Sender from) {
        RaftView view = views.get();
        if (from.node().equals(view.leader())
                && view.hasMet(from)
                && view.membership().hasVoter(group.self())) {
            expireEarly(ElectionTimeouts.turnAfter(from.node(), view));
        }
    }

    void expireEarly(int turn) {
        turns.emitNext(turn, Sinks.EmitFailureHandler.FAIL_FAST);
    }
}
