package io.github.reactiveraft.transport.rsocket.internal.client;

import io.github.reactiveraft.api.LeaderChange;
import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.Era;
import io.github.reactiveraft.transport.rsocket.internal.connection.Endpoint;
import io.github.reactiveraft.transport.rsocket.internal.wire.ClientErrors;
import java.io.IOException;
import java.lang.annotation.Target;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Scheduler;
import reactor.util.function.Tuple2;

/**
 * Finds the leader from what members report. It listens to two of them: the one that gets the requests, and a
 * secondary. The secondary reports the next leader even if the current one cannot, because its host is unreachable.
 */
final class LeaderTracker implements CallRouter {

    private static final Logger LOG = LoggerFactory.getLogger(LeaderTracker.class);

    private static final Duration RETRY_PAUSE = Duration.ofMillis(100);
    /** How long a secondary may know no leader. */
    private static final Duration SECONDARY_TIMEOUT = Duration.ofSeconds(3);

    private final KnownMembers members;
    private final Function<Endpoint, Flux<LeaderReport>> reports;
    private final Predicate<Endpoint> isConnected;
    private final Scheduler timers;
    private final Sinks.Many<LeaderChange> leaders = Sinks.many().replay().latest();
    /** The member that gets the requests has changed: true if it failed, false if there is another leader. */
    private final Sinks.Many<Boolean> targetChanges = Sinks.many().multicast().directBestEffort();

    private final AtomicInteger seedIndex = new AtomicInteger();
    private volatile @Nullable KnownLeader leader;
    /** This and the next three are used only by the listeners, on the one thread of this client. */
    private @Nullable LeaderChange lastChange;

    private int primaryIndex;
    private int secondaryIndex = 1;
    private boolean isSecondaryHeard;

    /** How often the client has left a cluster; used on the same thread. */
    private int clusterCount;
    /** The members that are listened to. */
    private volatile @Nullable Endpoint primary;

    private volatile @Nullable Endpoint secondary;

    /**
     * What a member reports.
     *
     * @param address of that leader, if the member knows it
     * @param members all members with their addresses; null if the member tells only the leader
     */
    record LeaderReport(
            LeaderChange change,
            @Nullable Endpoint address,
            @Nullable Members members) {}

    /**
     * @param seeds members to begin with, one or more
     * @param reports what a member reports, now and at every change; an error if it fails
     * @param isConnected whether a connection to a member is open, and has brought an answer
     * @param timers of one thread
     */
    LeaderTracker(
            List<Endpoint> seeds,
            Function<Endpoint, Flux<LeaderReport>> reports,
            Predicate<Endpoint> isConnected,
            Scheduler timers) {
        this.isConnected = isConnected;
        this.members = new KnownMembers(seeds);
        this.reports = reports;
        this.timers = timers;
    }

    KnownMembers members() {
        return members;
    }

    /** The leader, now and at every change; a slow subscriber gets the latest. */
    Flux<LeaderChange> leaders() {
        return leaders.asFlux().onBackpressureLatest();
    }

    /**
     * The leader if one is known, else the members in turn. One of these may be the former leader, and unreachable, so
     * requests to them are replaced, too, when there is another leader.
     */
    @Override
    public Target target() {
        KnownLeader known = leader;
        if (known == null) {
            return Target.of(seed(seedIndex.get()));
        }
        if (known.isUnreachable(isConnected)) {
            return new Target(detour(known, seedIndex.get()), known.replaced.asMono());
        }
        return new Target(known.isUsable() ? known.endpoint : seed(seedIndex.get()), known.replaced.asMono());
    }

    /**
     * The member that forwards requests while the connection to the leader stays broken. Others may name a leader that
     * this client can never reach, so only the listener waits for that connection.
     */
    private Endpoint detour(KnownLeader known, int from) {
        return IntStream.range(from, from + members.candidates().size())
                .mapToObj(this::seed)
                .filter(one -> !one.equals(known.endpoint))
                .findFirst()
                .orElse(known.endpoint);
    }

    private Endpoint seed(int number) {
        List<Endpoint> all = members.candidates();
        return all.get(Math.floorMod(number, all.size()));
    }

    /** Skips a member once, however many requests report its failure at the same time. */
    @Override
    public void reportFailure(Endpoint target) {
        int now = seedIndex.get();
        KnownLeader known = leader;
        boolean isLeader = known != null && target.equals(known.endpoint);
        if (target.equals(seed(now)) || (!isLeader && target.equals(target().endpoint()))) {
            seedIndex.compareAndSet(now, members.candidates().indexOf(target) + 1);
        }
        if (known != null && isLeader && known.hasFailed.compareAndSet(false, true)) {
            Endpoint heard = secondary;
            if (!known.hasEverFailed && heard != null && isConnected.test(heard) && !isConnected.test(target)) {
                seedIndex.set(members.candidates().indexOf(heard));
            }
            known.hasEverFailed = true;
            // The members that are listened to report nothing more until there is another leader.
            signalChange(true);
        }
    }

    /** A member that passes on the leader's rejection of a request does its job. */
    @Override
    public void reportIfMemberFailure(Endpoint member, Throwable failure) {
        KnownLeader known = leader;
        boolean isForwarded = known != null && !member.equals(known.endpoint) && ClientErrors.isAboutRequest(failure);
        if (!isForwarded) {
            CallRouter.super.reportIfMemberFailure(member, failure);
        }
    }

    boolean hasLeader() {
        return usableLeader() != null;
    }

    /** Whether this is the latest that the client knows; on the thread of the timers. */
    boolean isCurrent(LeaderReport report) {
        return report.change().equals(lastChange) && !hasNoLeader(report);
    }

    /** Takes the result of a survey, on the thread of the timers. A leader tells the members better than it does. */
    void onSurveyed(List<Endpoint> found, List<Endpoint> others) {
        members.onSurveyed(hasLeader() ? List.of() : found, others);
    }

    /** The client has left its cluster, and the next one may have lower terms; on the thread of the timers. */
    void forget() {
        clusterCount++;
        leader = null;
        lastChange = null;
        members.forget();
        leaders.tryEmitNext(new LeaderChange(0, Optional.empty()));
    }

    Flux<LeaderReport> listen() {
        return Flux.merge(followTarget(), members.several().thenMany(followSecondary()));
    }

    /** Listens to the leader; without one, to the seeds in turn, each for as long as it knows a leader. */
    private Flux<LeaderReport> followTarget() {
        return repeated(() -> {
            Endpoint known = usableLeader();
            Endpoint member = known != null ? known : nextSeed(primaryIndex, secondary);
            primary = member;
            // The secondary will tell the next leader. A new connection from every client would only delay the
            // election.
            boolean canWait = known == null && leader != null && isSecondaryHeard;
            Flux<LeaderReport> told = canWait ? afterPause(member) : reportsOf(member);
            AtomicBoolean knowsNoLeader = new AtomicBoolean();
            return listenUntil(
                    told.doOnNext(report -> knowsNoLeader.set(hasNoLeader(report)))
                            .takeUntil(LeaderTracker::hasNoLeader)
                            .doOnComplete(() -> {
                                primaryIndex++;
                                // Otherwise it keeps its turn, as it may be the only one left to answer an operator.
                                if (!knowsNoLeader.get() || member.equals(usableLeader())) {
                                    reportFailure(member);
                                }
                            }),
                    hasFailed -> hasFailed || (usableLeader() != null && !member.equals(usableLeader())));
        });
    }

    /** Listens to another member, as long as it knows a leader, or knew one until a moment ago. */
    private Flux<LeaderReport> followSecondary() {
        return repeated(() -> {
            isSecondaryHeard = false;
            Endpoint member = nextSeed(secondaryIndex, primary);
            if (member.equals(usableLeader())) {
                // No other one is left, or free.
                secondary = null;
                return pause(RETRY_PAUSE);
            }
            // The last secondary leads now. Its followers are busy with its first commands.
            boolean canWait = secondary != null && secondary.equals(usableLeader());
            secondary = member;
            return listenUntil(
                    (canWait ? afterPause(member) : reportsOf(member))
                            .doOnNext(report -> isSecondaryHeard = true)
                            .index()
                            .switchMap(this::requireLeader)
                            .onErrorResume(blind -> Flux.empty())
                            .doOnComplete(() -> {
                                isSecondaryHeard = false;
                                secondaryIndex++;
                            }),
                    any -> member.equals(usableLeader()));
        });
    }

    /**
     * The next seed that is not listened to already. If possible it is not the leader either, which gets the requests
     * or has failed.
     */
    private Endpoint nextSeed(int from, @Nullable Endpoint taken) {
        KnownLeader known = leader;
        List<Endpoint> free = IntStream.range(from, from + members.candidates().size())
                .mapToObj(this::seed)
                .filter(one -> !one.equals(taken))
                .toList();
        return free.stream()
                .filter(one -> known == null || !one.equals(known.endpoint))
                .findFirst()
                .orElseGet(() -> free.isEmpty() ? seed(from) : free.get(0));
    }

    private @Nullable Endpoint usableLeader() {
        KnownLeader known = leader;
        return known != null && known.isUsable() ? known.endpoint : null;
    }

    private static Flux<LeaderReport> repeated(Supplier<Flux<LeaderReport>> listening) {
        return Flux.defer(listening).repeat();
    }

    /** Listens until a matching change. If the reports end before that, the member has failed, so a pause follows. */
    private Flux<LeaderReport> listenUntil(Flux<LeaderReport> listening, Predicate<Boolean> isEnd) {
        AtomicBoolean isEnded = new AtomicBoolean();
        return listening
                .takeUntilOther(changes().filter(isEnd).doOnNext(change -> isEnded.set(true)))
                .concatWith(Flux.defer(() -> isEnded.get() ? Flux.empty() : pause(RETRY_PAUSE)));
    }

    private Flux<LeaderReport> afterPause(Endpoint member) {
        return pause(RETRY_PAUSE).concatWith(Flux.defer(() -> reportsOf(member)));
    }

    private Flux<LeaderReport> pause(Duration time) {
        return Mono.delay(time, timers).thenMany(Flux.empty());
    }

    private Flux<LeaderReport> requireLeader(Tuple2<Long, LeaderReport> numbered) {
        Flux<LeaderReport> report = Flux.just(numbered.getT2());
        if (!hasNoLeader(numbered.getT2())) {
            return report;
        }
        Duration timeout = numbered.getT1() == 0 ? Duration.ZERO : SECONDARY_TIMEOUT;
        return report.concatWith(pause(timeout)).concatWith(Mono.error(new IOException("It knows no leader")));
    }

    /** For any thread: concurrent callers wait for each other. */
    private void signalChange(boolean hasFailed) {
        while (targetChanges.tryEmitNext(hasFailed) == Sinks.EmitResult.FAIL_NON_SERIALIZED) {
            Thread.onSpinWait();
        }
    }

    /**
     * Starts with one, for a change before the subscription. They come later, on the timer thread: RSocket may be about
     * to tell the listeners, too, that their connection is gone.
     */
    private Flux<Boolean> changes() {
        return Flux.merge(targetChanges.asFlux(), Mono.just(false)).publishOn(timers);
    }

    private static boolean hasNoLeader(LeaderReport report) {
        return report.change().leader().isEmpty();
    }

    private Flux<LeaderReport> reportsOf(Endpoint member) {
        int cluster = clusterCount;
        return reports.apply(member)
                .publishOn(timers)
                .takeWhile(report -> cluster == clusterCount)
                .doOnNext(report -> onReport(report, member))
                .onErrorResume(failure -> {
                    LOG.debug("No report of a leader: member={} cause={}", member, failure.toString());
                    return Flux.empty();
                });
    }

    private void onReport(LeaderReport report, Endpoint member) {
        LOG.debug("Leader reported: {} member={}", report.change(), member);
        if (isNewer(report)) {
            update(report.change(), report.address());
            if (!report.change().equals(lastChange)) {
                lastChange = report.change();
                leaders.tryEmitNext(report.change());
            }
        }
        Members told = report.members();
        // Others may be behind, or no members any more without knowing it.
        if (told != null
                && (member.equals(usableLeader()) || isOnlyWayToMembers(member, told))
                && members.update(told)) {
            seedIndex.set(0);
            primaryIndex = 0;
            secondaryIndex = 1;
        }
    }

    /** A host without a replica forwards nothing. It names the hosts that have one, as members without a version. */
    private boolean isOnlyWayToMembers(Endpoint host, Members told) {
        KnownLeader known = leader;
        return known != null
                && known.isUnreachable(isConnected)
                && told.version() == 0
                && !told.addresses().containsValue(host.toString());
    }

    /** Ignores reports of earlier terms, and of a term whose leader is known: each term has only one. */
    private boolean isNewer(LeaderReport report) {
        LeaderChange last = lastChange;
        KnownLeader known = leader;
        if (last == null || report.change().term() > last.term()) {
            return true;
        }
        // A second restore of one backup may have lower terms than the first. Earlier eras stay ignored.
        Era told = Era.of(report.change().term());
        Era before = Era.of(last.term());
        boolean isOfOtherEra = told.number() == before.number() && !told.equals(before) && !hasNoLeader(report);
        return (report.change().term() == last.term() || isOfOtherEra) && (known == null || !known.isUsable());
    }

    private void update(LeaderChange change, @Nullable Endpoint address) {
        KnownLeader known = leader;
        NodeId node = change.leader().orElse(null);
        boolean isSame = known != null && known.node.equals(node);
        if (known != null && isSame && (known.isUsable() || known.endpoint.equals(address))) {
            if (known.hasFailed.compareAndSet(true, false)) {
                signalChange(false);
            }
        } else if (node == null) {
            if (known != null && known.hasFailed.compareAndSet(false, true)) {
                signalChange(true);
            }
        } else if (address != null || (known != null && !isSame)) {
            leader = address == null ? null : new KnownLeader(node, address);
            if (known != null) {
                known.replaced.tryEmitEmpty();
            }
            signalChange(address == null);
        }
    }
}
