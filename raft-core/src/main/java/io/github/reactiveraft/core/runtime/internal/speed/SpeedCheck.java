package io.github.reactiveraft.core.runtime.internal.speed;

import static io.github.reactiveraft.core.runtime.internal.leadership.Figures.UNKNOWN;
import static reactor.core.publisher.Sinks.EmitFailureHandler.FAIL_FAST;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.group.SpeedMeter;
import io.github.reactiveraft.core.runtime.internal.leadership.Figures;
import io.github.reactiveraft.core.runtime.internal.leadership.Link;
import io.github.reactiveraft.core.runtime.internal.leadership.SpeedTable;
import io.github.reactiveraft.core.runtime.internal.leadership.Succession;
import io.github.reactiveraft.core.runtime.internal.loop.RaftLoop;
import io.github.reactiveraft.core.runtime.internal.peer.MessageType;
import io.github.reactiveraft.core.runtime.internal.peer.PeerClients;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.slf4j.Logger;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * A member's part in the comparison of speeds (ADR 0068): it measures itself, answers the leader, and runs the
 * {@link SpeedRounds} while it leads. On a host, the catalog's group does this for all groups. On the loop only.
 */
public final class SpeedCheck {

    /**
     * The periods of the timer that detects pauses by being late, while it has found none. They are uneven, so that
     * regular pauses cannot always fall between its ticks.
     */
    private static final List<Duration> QUIET_TICKS =
            List.of(Duration.ofMillis(370), Duration.ofMillis(610), Duration.ofMillis(430));

    private static final Duration TICK = Duration.ofMillis(50);
    private static final int TICKS_AFTER_PAUSE = 100;

    /** A timer that is later than this shows a pause. A busy loop delays its timers too, but by less. */
    private static final long SHORTEST_PAUSE = Duration.ofMillis(50).toNanos();

    private final GroupContext group;
    private final RaftLoop loop;
    private final PeerClients peers;
    private final Succession succession;
    private final Pings pings;
    private final Mono<?> write;

    /** The pings that the leader has asked for, each with the load that they stand for. */
    private final Sinks.Many<Long> probes = Sinks.many().multicast().directBestEffort();

    private int ticksLeft;
    private int quietTurn;

    private long bestRoundTrip = Long.MAX_VALUE;

    /** @param write appends an entry that changes nothing, so that all disks have something to be measured by */
    public SpeedCheck(GroupContext group, RaftLoop loop, PeerClients peers, Succession succession, Mono<?> write) {
        this.group = group;
        this.loop = loop;
        this.peers = peers;
        this.succession = succession;
        this.pings = new Pings(group);
        this.write = write;
    }

    /** Measures pauses, sends pings, and runs the rounds while this node leads. The elements mean nothing. */
    public Flux<?> run(Logger logger) {
        if (group.host().isShared()) {
            return Flux.empty();
        }
        succession.probations().tell(sentence -> logger.info("node={} {}", group.logName(), sentence));
        Flux<?> rounds = loop.milestones()
                .distinctUntilChanged(view -> List.of(view.term(), view.role() == Role.LEADER))
                .switchMap(view -> view.role() == Role.LEADER
                        ? new SpeedRounds(group, loop::view, peers, succession, pings, this::take).run(write)
                        : Flux.empty());
        return Flux.merge(pauses(), rounds, probes());
    }

    private Flux<Long> pauses() {
        return Mono.defer(() -> {
                    Duration tick = ticksLeft > 0 ? TICK : QUIET_TICKS.get(quietTurn);
                    quietTurn = (quietTurn + 1) % QUIET_TICKS.size();
                    ticksLeft = Math.max(0, ticksLeft - 1);
                    long due = group.time().nanos() + tick.toNanos();
                    return Mono.delay(tick, group.loop())
                            .map(waited -> group.time().nanos() - due);
                })
                .repeat()
                .filter(late -> late > SHORTEST_PAUSE)
                .doOnNext(late -> {
                    ticksLeft = TICKS_AFTER_PAUSE;
                    group.speed().paused(late);
                });
    }

    /** Pings all members whenever the leader asks for that. The pings' timeout limits how many overlap. */
    private Flux<?> probes() {
        return probes.asFlux()
                .flatMap(
                        byteCount -> Flux.fromIterable(peers.members())
                                .flatMap(peer -> pings.probe(peer, byteCount), Membership.MAX_MEMBERS),
                        Integer.MAX_VALUE);
    }

    /** This member's figures since the last call. */
    private Figures take() {
        RaftView view = loop.view();
        SortedMap<NodeId, Link> links = pings.links();
        long roundTrip = SpeedTable.untilMajority(
                group.self(),
                view.membership().voters(),
                voter -> Optional.ofNullable(links.get(voter))
                        .map(Link::roundTrip)
                        .orElse(UNKNOWN));
        noteRoundTrip(roundTrip);
        SpeedMeter.Sample sample = group.speed().take();
        NodeId leader = view.leader();
        boolean hasFullLink = leader != null && group.speed().takeLinkWasFull(leader);
        return sample.isExcused()
                ? new Figures(UNKNOWN, UNKNOWN, UNKNOWN, UNKNOWN, UNKNOWN, UNKNOWN, false, false, links)
                : new Figures(
                        sample.pauses(),
                        sample.longestPause(),
                        sample.write(),
                        sample.writing(),
                        roundTrip,
                        bestRoundTrip,
                        sample.hasLed(),
                        hasFullLink,
                        links);
    }

    private void noteRoundTrip(long nanos) {
        bestRoundTrip = nanos < 0 ? bestRoundTrip : Math.min(bestRoundTrip, nanos);
    }

    /** A member has forwarded a request, which also proves its connection; from any thread. */
    public void onForwarded(NodeId member, Bytes payload) {
        if (peers.known(member) != null) {
            group.oneWay().noteRequest(member);
            group.speed().received(member, payload.length());
        }
    }

    /** Answers {@link MessageType#SPEED}; from any thread. */
    public Mono<Bytes> answer(NodeId asker, Bytes payload) {
        return loop.call(() -> {
            try {
                return answer(asker, SpeedMessage.decode(payload));
            } catch (IllegalArgumentException malformed) {
                throw new RaftException.Rejected("The question about speed is malformed: " + malformed, malformed);
            }
        });
    }

    private Bytes answer(NodeId asker, SpeedMessage question) {
        SpeedRounds.Question asked = SpeedRounds.Question.decode(question.first());
        Figures figures = Figures.NONE;
        if (asker.equals(loop.view().leader()) && !group.host().isShared()) {
            question.tell(succession.probations(), loop.view().membership()::hasMember);
            succession.onRound(question.table(), question.slowMembers());
            noteRoundTrip(asked.roundTrip());
            figures = take();
            if (asked.byteCount() < 0) {
                pings.forgetBandwidths();
            } else {
                probes.emitNext(asked.byteCount(), FAIL_FAST);
            }
        }
        return SpeedMessage.answer(figures, succession.probations()).encode();
    }
}
