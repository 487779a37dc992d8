package io.github.reactiveraft.core.runtime.internal.speed;

import static io.github.reactiveraft.core.runtime.internal.group.SpeedMeter.UNKNOWN;
import static reactor.core.publisher.Sinks.EmitFailureHandler.FAIL_FAST;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.RaftResponse.Forwarded;
import io.github.reactiveraft.api.session.Fields;
import io.github.reactiveraft.core.protocol.Quorum;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.group.SpeedMeter;
import io.github.reactiveraft.core.runtime.internal.loop.RaftLoop;
import io.github.reactiveraft.core.runtime.internal.peer.MessageType;
import io.github.reactiveraft.core.runtime.internal.peer.PeerClients;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.slf4j.Logger;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * A member's part in the comparison of speeds (ADR 0068): it measures itself, answers the leader, and runs the
 * {@link SpeedRounds} while it leads. On a host, the catalog's group does this for all groups. On the loop only.
 */
public final class SpeedCheck {

    /** A ping carries only this part of the bytes that it stands for, because the link may be full already. */
    private static final int PADDING_PART = 8;

    private static final int MAX_PADDING_BYTES = 256 * 1024;

    static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** A timer shows pauses by being late. Until it does, it runs rarely, and unevenly, to miss no regular pauses. */
    private static final List<Duration> QUIET_TICKS =
            List.of(Duration.ofMillis(370), Duration.ofMillis(610), Duration.ofMillis(430));

    private static final Duration TICK = Duration.ofMillis(50);
    private static final int TICKS_AFTER_PAUSE = 100;

    /** A busy loop delays its timers too, but by less. */
    private static final long SHORTEST_PAUSE = Duration.ofMillis(50).toNanos();

    private final GroupContext group;
    private final RaftLoop loop;
    private final PeerClients peers;
    private final Mono<?> write;

    /** The pings that the leader has asked for. */
    private final Sinks.Many<Probe> probes = Sinks.many().multicast().directBestEffort();

    /** @param sparesLeader whether the leader's links are full already */
    private record Probe(int paddingBytes, boolean sparesLeader) {}

    private int ticksLeft;
    private int quietTurn;
    private long roundTrip = UNKNOWN;
    private long bestRoundTrip = Long.MAX_VALUE;

    /** @param write appends an entry that changes nothing, so that all disks have something to be measured by */
    public SpeedCheck(GroupContext group, RaftLoop loop, PeerClients peers, Mono<?> write) {
        this.group = group;
        this.loop = loop;
        this.peers = peers;
        this.write = write;
    }

    /** Its elements mean nothing. */
    public Flux<?> run(Logger logger) {
        if (group.host().isShared()) {
            return Flux.empty();
        }
        group.probations().tell(sentence -> logger.info("node={} {}", group.logName(), sentence));
        Flux<?> rounds = loop.milestones()
                .distinctUntilChanged(view -> List.of(view.term(), view.role() == Role.LEADER))
                .switchMap(view -> view.role() == Role.LEADER
                        ? new SpeedRounds(group, loop::view, peers, this::take, write).run()
                        : Flux.empty());
        return Flux.merge(pauses(), rounds, probes.asFlux().onBackpressureDrop().concatMap(this::measureRoundTrip, 0));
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

    /** Measures how long this member would wait for a majority if it led, and had so many bytes in flight. */
    private Mono<?> measureRoundTrip(Probe probe) {
        RaftView view = loop.view();
        Bytes padding = Bytes.of(new byte[probe.paddingBytes()]);
        long sentAt = group.time().nanos();
        Set<NodeId> answered = new TreeSet<>(List.of(group.self()));
        return Flux.fromIterable(peers.voters())
                .filter(peer -> !probe.sparesLeader() || !peer.id().equals(view.leader()))
                .flatMap(peer -> peer.askBehindData(MessageType.PING.message(padding), TIMEOUT)
                        .filter(reply -> reply.response() instanceof Forwarded)
                        .doOnNext(reply -> answered.add(peer.id())))
                .filter(reply -> new Quorum(view.membership()).isReached(answered::contains))
                .next()
                .doOnNext(reached -> {
                    long taken = group.time().nanos() - sentAt;
                    long ofPadding = probe.paddingBytes() == 0 ? 0 : taken - Math.min(taken, bestRoundTrip);
                    // Only half counts, because a link with room for twice the load has no queue.
                    roundTrip = taken + (PADDING_PART / 2 - 1) * ofPadding;
                });
    }

    /** This member's figures since the last call, with this round trip. */
    private Figures take(long measuredRoundTrip) {
        noteRoundTrip(measuredRoundTrip);
        SpeedMeter.Sample sample = group.speed().take();
        NodeId leader = loop.view().leader();
        boolean hasFullLink = leader != null && group.speed().takeLinkWasFull(leader);
        return sample.isExcused()
                ? Figures.NONE
                : new Figures(
                        sample.pauses(),
                        sample.write(),
                        sample.writing(),
                        measuredRoundTrip,
                        bestRoundTrip,
                        sample.hasLed(),
                        hasFullLink);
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
        Fields in = question.first();
        long paddingBytes = in.number();
        boolean sparesLeader = in.flag();
        long toldRoundTrip = in.number();
        Figures figures = Figures.NONE;
        if (asker.equals(loop.view().leader()) && !group.host().isShared()) {
            question.tell(group.probations(), loop.view().membership()::hasMember);
            group.probations().slowMembers(question.slowMembers());
            noteRoundTrip(toldRoundTrip);
            figures = take(roundTrip);
            roundTrip = UNKNOWN;
            if (paddingBytes >= 0) {
                probes.emitNext(
                        new Probe((int) Math.min(paddingBytes / PADDING_PART, MAX_PADDING_BYTES), sparesLeader),
                        FAIL_FAST);
            }
        }
        return SpeedMessage.encode(figures.encode(), group.probations(), Collections.emptySortedMap());
    }
}
