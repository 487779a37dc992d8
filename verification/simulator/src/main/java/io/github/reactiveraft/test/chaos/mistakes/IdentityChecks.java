package io.github.reactiveraft.test.chaos.mistakes;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.Diagnosis.Cause;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftNode;
import java.time.Duration;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import reactor.core.publisher.Flux;

/** Checks all through a run who bootstraps a cluster, and what healthy members are told about themselves. */
final class IdentityChecks<C, Q, R> {

    private static final Duration SAMPLE_INTERVAL = Duration.ofMillis(250);

    /** What makes an operator stop, wipe or re-add the members that it names. */
    private static final Set<Cause> BLAME =
            EnumSet.of(Cause.STOPPED, Cause.REMOVED, Cause.DATA_LOST, Cause.DATA_OUTDATED);

    private final Site<C, Q, R> site;
    private final Intent<C, Q, R> intent;
    private final Faults<C, Q, R> faults;
    private final Map<Long, ClusterId> idsByDirectory = new TreeMap<>();
    private final Map<NodeId, Duration> readySince = new TreeMap<>();

    IdentityChecks(Site<C, Q, R> site, Intent<C, Q, R> intent, Faults<C, Q, R> faults) {
        this.site = site;
        this.intent = intent;
        this.faults = faults;
    }

    void begin() {
        site.watchBindings(this::onBound);
        site.begin(Flux.interval(SAMPLE_INTERVAL, site.timers()).doOnNext(tick -> {
            intent.healthyVoters().forEach(this::requireNoBlame);
            trackContinuity();
        }));
    }

    private void onBound(Host<C, Q, R> host, ClusterIdentity identity) {
        ClusterId before = idsByDirectory.put(host.directoryId(), identity.id());
        site.requireSafety(
                before == null
                        || before.equals(identity.id())
                        || (identity.isRestored() && host.node().isEmpty()),
                () -> host + " has changed from cluster " + before + " to " + identity + " and kept its directory");
        if (!site.histories().isKnown(identity.id()) && !identity.isRestored()) {
            host.initialMembers().forEach(peer -> requireNoCluster(host, site.host(peer)));
        }
        site.histories().numberOf(host.clusterId());
        if (intent.isStranger(host)) {
            intent.onDamaged(host);
        }
    }

    /** The host has bootstrapped a cluster, so this peer must not have had one that it could, or had to, ask about. */
    private void requireNoCluster(Host<C, Q, R> host, Host<C, Q, R> peer) {
        Duration since = host.emptiedAt();
        boolean wasReachable = peer.isRunningSince(since) && faults.isConnectedSince(since);
        site.requireSafety(
                !peer.isBoundSince(since) || !(wasReachable || site.plan().isStrict()),
                () -> host + " has bootstrapped a second cluster, though its initial member " + peer + " has one");
    }

    private void requireNoBlame(Host<C, Q, R> host) {
        host.node()
                .map(RaftNode::diagnosis)
                .ifPresent(diagnosis -> site.requireWording(
                        !BLAME.contains(diagnosis.cause())
                                || !diagnosis.members().contains(host.id()),
                        () -> "The healthy member " + host + " is told: " + diagnosis.sentence()));
    }

    private void trackContinuity() {
        Map<Integer, Duration> earliest = new TreeMap<>();
        for (Host<C, Q, R> host : site.hosts()) {
            Duration since = readySince.get(host.id());
            if (since != null && (!host.isRunningSince(since) || !faults.isConnectedSince(since))) {
                readySince.remove(host.id());
            } else if (host.clusterId().isPresent() && host.isReady()) {
                Duration ready = readySince.computeIfAbsent(host.id(), none -> site.now());
                earliest.merge(
                        site.histories().numberOf(host.clusterId()),
                        ready,
                        BinaryOperator.minBy(Comparator.naturalOrder()));
            }
        }
        site.histories().onContinuity(earliest);
    }
}
