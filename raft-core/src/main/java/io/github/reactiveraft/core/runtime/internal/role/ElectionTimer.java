package io.github.reactiveraft.core.runtime.internal.role;

import static reactor.core.publisher.Sinks.EmitFailureHandler.FAIL_FAST;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.Sender;
import io.github.reactiveraft.core.protocol.Event;
import io.github.reactiveraft.core.protocol.Event.ContactLapsed;
import io.github.reactiveraft.core.protocol.Event.ElectionTimeout;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.loop.StallDetector;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * The election timer as a stream: emits {@link ContactLapsed} after the minimum timeout without contact,
 * {@link ElectionTimeout} after a random longer one (§5.2), and so on. {@link AdaptiveElectionTimeout} moves that one
 * within its range, and {@link ElectionBackoff} extends it after failed ballots.
 *
 * <p>A contact only stores the time. The running delay compares it at its end, and waits for the rest: so a contact
 * costs one clock reading, not a cancelled and a new timer. If this node itself stalled ({@link StallDetector}), the
 * silence proves nothing and starts again, a few times. On the loop only.
 */
public final class ElectionTimer {

    /** If the leader is probably down, the next member starts an election within this part of the shortest timeout. */
    private static final int FIRST_TURN_PART = 8;

    /** The turns of further members are this part of the shortest timeout apart. */
    private static final int TURN_PART = 2;

    private final GroupContext group;
    private final StallDetector stalls;
    private final Supplier<RaftView> views;
    private final AdaptiveElectionTimeout adaptiveTimeout;
    private final ElectionBackoff backoff = new ElectionBackoff();
    private final Sinks.Many<Integer> earlyTurns = Sinks.many().multicast().directBestEffort();
    /** The last contact before the latest pre-vote that this node refused. */
    private final Sinks.Many<Long> refusals = Sinks.many().replay().latest();

    private long lastContact;
    private int stallExtensions;
    private int unsentVoteCount;
    private @Nullable NodeId lastLeader;
    private long lastLeaderTerm;
    private long resignedTerm;

    ElectionTimer(GroupContext group, Supplier<RaftView> views) {
        this.views = views;
        this.adaptiveTimeout = new AdaptiveElectionTimeout(group.timing());
        this.group = group;
        this.stalls = new StallDetector(group);
        this.lastContact = group.time().nanos();
    }

    /** This node has become the leader. Returns the one that it has followed before, unless that has left in order. */
    Optional<NodeId> leads(long term) {
        backoff.onLeader(term);
        Optional<NodeId> predecessor = Optional.ofNullable(lastLeader).filter(known -> lastLeaderTerm != resignedTerm);
        lastLeader = null;
        return predecessor;
    }

    /** The last leader hands over, or is being shut down. */
    public void leaderResigns() {
        resignedTerm = lastLeaderTerm;
    }

    /** A leader was heard, or a vote was given. */
    public void contact() {
        restart();
        RaftView view = views.get();
        if (view.leader() != null) {
            lastLeader = view.leader();
            lastLeaderTerm = view.term();
            adaptiveTimeout.heard(view.term(), lastContact);
            backoff.onLeader(view.term());
        }
    }

    /**
     * A vote waits for the disk. Its candidate cannot lead before that, so this node starts no election meanwhile,
     * which would depose the leader that it is electing.
     */
    public void voteWaits() {
        unsentVoteCount++;
    }

    /** The vote has left. If the disk has used up a notable part of the timeout, that begins anew. */
    public void voteSent() {
        unsentVoteCount--;
        if (remaining(group.timing().heartbeat()).isZero()) {
            restart();
        }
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
            expireEarly(AdaptiveElectionTimeout.turnAfter(from.node(), view));
        }
    }

    /** The silence begins anew. */
    void restart() {
        lastContact = group.time().nanos();
        stallExtensions = 0;
    }

    private void extendAfterStall(boolean hasStalled) {
        if (hasStalled && stallExtensions < StallDetector.MAX_STALL_EXTENSIONS) {
            stallExtensions++;
            lastContact = group.time().nanos();
        }
    }

    /**
     * The leader is probably down, so a follower does not wait for the whole timeout.
     *
     * @param turn how many other members, which notice it at the same time, have their turn before this one
     */
    void expireEarly(int turn) {
        earlyTurns.emitNext(turn, FAIL_FAST);
    }

    /**
     * Another member asked for a pre-vote, and was refused. So this one starts an election as soon as its contact has
     * lapsed.
     */
    void refusedPreVote() {
        refusals.emitNext(lastContact, FAIL_FAST);
    }

    /**
     * A follower's timer: emits a lapsed contact, then an election timeout, without end, each time after a new random
     * delay. If the leader is probably down, contact lapses at once, and the timeout follows after a short random
     * delay, in which a leader that is alive may be heard again.
     */
    Flux<Event> follower(long epoch) {
        Flux<Event> silences = Flux.defer(() -> {
                    Duration drawn = draw();
                    return lapse(epoch).concatWith(Mono.defer(() -> timeout(epoch, followerTimeout(drawn))));
                })
                .repeat();
        return earlyTurns
                .asFlux()
                .map(turn -> early(epoch, turn).concatWith(silences))
                .startWith(silences)
                .switchMap(events -> events)
                .map(event -> unsentVoteCount > 0 && event instanceof ElectionTimeout
                        ? new ElectionTimeout(epoch, false)
                        : event)
                .doFirst(this::restart);
    }

    private Duration followerTimeout(Duration drawn) {
        RaftView view = views.get();
        return backoff.extend(adaptiveTimeout.timeout(drawn, view), view.term());
    }

    private Flux<Event> early(long epoch, int turn) {
        Duration shortest = group.timing().electionTimeoutMin();
        Duration others = shortest.multipliedBy(turn).dividedBy(TURN_PART);
        return Flux.defer(() -> {
            long suspectedAt = group.time().nanos();
            Duration inTurn = others.plus(draw(Duration.ZERO, shortest.dividedBy(FIRST_TURN_PART)));
            Duration regular = remaining(draw());
            return Mono.delay(inTurn.compareTo(regular) < 0 ? inTurn : regular, group.loop())
                    .or(refusal())
                    .filter(waited -> lastContact - suspectedAt <= 0)
                    .doOnNext(waited -> restart())
                    .<Event>map(waited -> new ElectionTimeout(epoch))
                    .flux()
                    .startWith(new ContactLapsed(epoch));
        });
    }

    /** The timer of a candidate or pre-candidate: when the ballot should have ended (§5.2, split votes). */
    Mono<Event> ballot(long epoch, boolean isPreVote) {
        return Mono.defer(() -> stalls.delayUnstalled(
                        isPreVote ? draw() : backoff.extend(draw(), views.get().term())))
                .thenReturn(new ElectionTimeout(epoch));
    }

    /** Emits after the shortest timeout without contact. */
    private Mono<Event> lapse(long epoch) {
        Duration wanted = group.timing().electionTimeoutMin();
        return Mono.defer(() -> stalls.delay(remaining(wanted)))
                .doOnNext(this::extendAfterStall)
                .repeat(() -> !remaining(wanted).isZero())
                .then(Mono.just(new ContactLapsed(epoch)));
    }

    /** Emits if there was still no contact after the drawn timeout; else empty, as contact must lapse again. */
    private Mono<Event> timeout(long epoch, Duration drawn) {
        return Mono.defer(() -> stalls.delay(remaining(drawn)))
                .doOnNext(this::extendAfterStall)
                .map(waited -> remaining(drawn).isZero())
                .or(refusal().thenReturn(true))
                .filter(isDue -> isDue)
                .doOnNext(due -> restart())
                .map(due -> new ElectionTimeout(epoch));
    }

    /** Emits when a pre-vote was refused in the present silence. */
    private Mono<Long> refusal() {
        long silentSince = lastContact;
        return refusals.asFlux()
                .filter(since -> since == silentSince && since == lastContact)
                .next();
    }

    private Duration remaining(Duration wanted) {
        long nanos = lastContact + wanted.toNanos() - group.time().nanos();
        return nanos > 0 ? Duration.ofNanos(nanos) : Duration.ZERO;
    }

    private Duration draw() {
        return draw(group.timing().electionTimeoutMin(), group.timing().electionTimeoutMax());
    }

    private Duration draw(Duration from, Duration to) {
        return Duration.ofNanos(group.random().nextLong(from.toNanos(), to.toNanos()));
    }
}
