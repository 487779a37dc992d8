package io.github.reactiveraft.core.host.internal;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.model.PeerMessage;
import io.github.reactiveraft.api.model.RaftResponse;
import io.github.reactiveraft.api.model.RaftResponse.Forwarded;
import io.github.reactiveraft.api.spi.PeerReply;
import io.github.reactiveraft.core.host.internal.plan.HeapReport;
import io.github.reactiveraft.core.host.internal.plan.HostReport;
import io.github.reactiveraft.core.host.internal.plan.LeaderPlanner;
import io.github.reactiveraft.core.host.internal.replica.HostHeaps;
import io.github.reactiveraft.core.host.internal.replica.HostedReplica;
import io.github.reactiveraft.core.host.internal.replica.IdleBeat;
import io.github.reactiveraft.core.host.internal.replica.IdleTracker;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.internal.group.OneWayPeers;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/**
 * Sends one message to each other host in each heartbeat interval, and answers theirs. It carries the heartbeats of all
 * idle groups and the planner's transfers; the answer carries the host's report when that has changed. On the host's
 * loop only.
 */
final class HostHeartbeats {
    private static final Logger LOG = LoggerFactory.getLogger(HostHeartbeats.class);

    /** In election timeouts: a host that has not answered for so long is down. */
    private static final int DOWN_TIMEOUTS = 2;

    private final HostParts parts;
    private final HostLoop loop;
    private final RunningReplicas replicas;
    private final HostHeaps heaps;
    private final HostConnections connections;
    private final SortedMap<NodeId, Heard> heard = new TreeMap<>();
    private final List<LeaderPlanner.Transfer> transfers = new ArrayList<>();
    private final OutgoingBeats outgoing = new OutgoingBeats();
    private HostReport own = HostReport.NONE;
    private HeapReport ownHeap = HeapReport.NONE;
    private long ownNumber;

    private record Heard(long sentAt, long receivedAt, long reportNumber, HostReport report, IdleAnswers answers) {}

    /** @param firstNumber differs between two starts, so that no host takes an earlier report for the present one */
    HostHeartbeats(
            HostParts parts,
            HostLoop loop,
            RunningReplicas replicas,
            HostHeaps heaps,
            OneWayPeers oneWay,
            long firstNumber) {
        this.connections = new HostConnections(oneWay, parts.ticks(DOWN_TIMEOUTS));
        this.parts = parts;
        this.loop = loop;
        this.replicas = replicas;
        this.heaps = heaps;
        this.ownNumber = firstNumber;
    }

    void publish(HostReport report) {
        if (!report.equals(own) || !heaps.own().equals(ownHeap)) {
            own = report;
            ownHeap = heaps.own();
            ownNumber++;
        }
    }

    /** Sizes change faster than the rest of the report. */
    void publishHeap() {
        publish(own);
    }

    /** Of the hosts that are up. */
    SortedMap<NodeId, HostReport> reports() {
        SortedMap<NodeId, HostReport> reports = new TreeMap<>();
        heard.forEach((host, last) -> reports.put(host, last.report()));
        reports.put(parts.self(), own);
        return reports;
    }

    /** Sends these with the next heartbeats, once. */
    void order(List<LeaderPlanner.Transfer> planned) {
        transfers.addAll(planned);
    }

    /** Returns whether all replicas are idle, and none is blocked. */
    boolean tick(RaftView catalog) {
        boolean areIdle = true;
        forgetSilentHosts();
        for (IdleTracker idle : replicas.trackers()) {
            IdleBeat beat = idle.tick();
            areIdle &= idle.isIdle() && !idle.isStuck();
            if (beat != null) {
                outgoing.add(beat, idle.members());
            }
        }
        outgoing.finish();
        ClusterIdentity cluster = catalog.binding().bound();
        if (cluster != null) {
            for (NodeId host : catalog.membership().members().keySet()) {
                if (!host.equals(parts.self())) {
                    loop.spawn(send(host, cluster.id(), outgoing.to(host)));
                }
            }
        }
        transfersOf(parts.self()).forEach(this::transfer);
        transfers.clear();
        return areIdle;
    }

    private void forgetSilentHosts() {
        long silentTicks =
                parts.timing().electionTimeoutMin().dividedBy(parts.timing().heartbeat());
        for (Iterator<Heard> all = heard.values().iterator(); all.hasNext(); ) {
            Heard last = all.next();
            boolean isDown = loop.tick() - last.sentAt() > parts.ticks(DOWN_TIMEOUTS);
            if (isDown || loop.tick() - last.receivedAt() > silentTicks) {
                last.answers().expire();
            }
            if (isDown) {
                all.remove();
            }
        }
    }

    private List<LeaderPlanner.Transfer> transfersOf(NodeId host) {
        return transfers.stream()
                .filter(transfer -> transfer.from().equals(host))
                .toList();
    }

    private Mono<?> send(NodeId host, ClusterId cluster, List<IdleBeat> beats) {
        Heard known = heard.getOrDefault(host, new Heard(0, 0, 0, HostReport.NONE, new IdleAnswers(host, replicas)));
        long sentAt = loop.tick();
        PeerMessage message = new PeerMessage(
                HeartbeatCodec.TYPE,
                HeartbeatCodec.encode(
                        new HeartbeatCodec.Request(cluster, known.reportNumber(), beats, transfersOf(host))));
        return Mono.defer(() -> parts.transport().peer(host).send(message))
                .take(parts.timing().electionTimeoutMax().multipliedBy(DOWN_TIMEOUTS), loop.scheduler())
                .map(PeerReply::response)
                .ofType(Forwarded.class)
                .map(answer -> HeartbeatCodec.reply(answer.payload()))
                .doOnError(failure -> LOG.debug("No heartbeat from host {}: {}", host, failure.toString()))
                .onErrorComplete()
                .publishOn(loop.scheduler())
                .filter(reply -> reply.answers().size() == beats.size()
                        && sentAt > heard.getOrDefault(host, known).sentAt())
                .doOnNext(reply -> {
                    IdleAnswers answers = heard.getOrDefault(host, known).answers();
                    HostReport report = Objects.requireNonNullElse(reply.report(), known.report());
                    if (reply.report() != null) {
                        heaps.heard(host, reply.heap());
                        parts.levels().heard(host, reply.maxLevel());
                    }
                    heard.put(host, new Heard(sentAt, loop.tick(), reply.reportNumber(), report, answers));
                    if (connections.onAnswer(host, loop.tick())) {
                        // The idle leaders decide again when they are told an answer.
                        answers.expire();
                    }
                    answers.update(beats, reply.answers());
                });
    }

    RaftResponse answer(NodeId host, HeartbeatCodec.Request request) {
        connections.onRequest(host, loop.tick());
        List<IdleBeat.Answer> answers = new ArrayList<>(request.beats().size());
        for (IdleBeat beat : request.beats()) {
            IdleTracker idle = replicas.tracker(beat.group());
            answers.add(idle == null ? IdleBeat.Answer.ABSENT : idle.answer(host, beat));
        }
        request.transfers().forEach(this::transfer);
        return new Forwarded(
                Forwarded.Outcome.DONE,
                HeartbeatCodec.encode(new HeartbeatCodec.Reply(
                        answers,
                        ownNumber,
                        request.knownReport() == ownNumber ? null : own,
                        ownHeap,
                        parts.levels().own())),
                "",
                null);
    }

    private void transfer(LeaderPlanner.Transfer transfer) {
        HostedReplica replica = replicas.get(transfer.group());
        if (replica != null
                && replica.view().role() == Role.LEADER
                && replica.view().term() == transfer.term()
                // Check the successor here too: the planner knows only what holds for all groups, and late.
                && replica.control()
                        .succession()
                        .mayLead(transfer.to(), replica.view().membership())) {
            loop.attempt(
                    "transfer " + replica.group(),
                    replica.node()
                            .control()
                            .roles()
                            .connections()
                            .mayTakeOver(transfer.to())
                            .filter(may -> may && replica.view().term() == transfer.term())
                            .map(may -> transfer.to())
                            .flatMap(replica.node().admin()::transferLeadership));
        }
    }
}
