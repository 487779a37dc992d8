package io.github.reactiveraft.test.chaos.mistakes;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.Diagnosis;
import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.core.backup.Backup;
import io.github.reactiveraft.core.backup.internal.compat.LegacyRestore;
import io.github.reactiveraft.core.backup.internal.file.BackupReader;
import io.github.reactiveraft.core.backup.internal.file.BackupRestorer;
import io.github.reactiveraft.core.storage.LostMajority;
import io.github.reactiveraft.core.storage.RaftStorage;
import io.github.reactiveraft.test.disk.CrashDisk;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;

/**
 * The operator who follows the manual: wipes nodes of other clusters, re-adds members that have lost their data, and
 * recovers or restores the cluster if its majority is lost.
 */
final class Repairs<C, Q, R> {

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final Duration STEP = Duration.ofMillis(250);
    private static final Duration START_LIMIT = Duration.ofSeconds(5);

    /** After this time without a leader, the operator looks at the directories. */
    private static final Duration LEADERLESS = Duration.ofSeconds(4);

    /** A majority of the directories must have elected a leader after this time. */
    private static final Duration ELECTION_LIMIT = Duration.ofSeconds(20);

    private final Site<C, Q, R> site;
    private final Intent<C, Q, R> intent;
    private final List<byte[]> backups = new ArrayList<>();
    private final Set<NodeId> wiped = new TreeSet<>();
    private Disposable change = Disposables.disposed();
    private @Nullable Members goal;
    private Instant restoredAt = Instant.parse("2026-01-01T00:00:00Z");
    private String lastRefusal = "none";

    Repairs(Site<C, Q, R> site, Intent<C, Q, R> intent) {
        this.site = site;
        this.intent = intent;
    }

    /** Lets time pass until the cluster has exactly these voters, each with the directory that it runs with. */
    void reach(Members wanted) {
        Duration end = site.now().plus(LIMIT);
        wiped.clear();
        while (!isInOrder(wanted)) {
            site.requireProgress(
                    site.now().compareTo(end) < 0,
                    () -> "The members are " + intent.membership().orElse(Membership.NONE) + ", not " + wanted + ", "
                            + LIMIT + " after the repair began; the last refusal: " + lastRefusal);
            if (site.await(() -> intent.leader().isPresent(), LEADERLESS)) {
                intent.leader().ifPresent(leader -> step(leader, wanted));
            } else {
                replaceLostMajority();
            }
            site.simulation().advance(STEP);
        }
        change.dispose();
    }

    private boolean isInOrder(Members wanted) {
        return intent.membership()
                .filter(now -> now.target() == null
                        && !now.isJoint()
                        && now.voters().equals(wanted.voters())
                        && now.members().keySet().equals(wanted.voters())
                        && lost(now).isEmpty()
                        && now.voters().stream().map(site::host).allMatch(intent::belongs))
                .isPresent();
    }

    /** The members that run with another directory than the cluster knows. */
    private List<Host<C, Q, R>> lost(Membership now) {
        return site.hosts(host -> now.dataOf(host.id()) != 0 && now.dataOf(host.id()) != host.directoryId());
    }

    private void step(Host<C, Q, R> leader, Members wanted) {
        Membership now = leader.view().orElseThrow().membership();
        List<Host<C, Q, R>> lost = lost(now);
        for (Host<C, Q, R> host : site.hosts(host -> host.node().isPresent())) {
            boolean isNeeded = now.hasMember(host.id()) || wanted.voters().contains(host.id());
            boolean hasOldData = host.hasEntries()
                    && (now.hasMember(host.id())
                            ? lost.contains(host) && host.clusterId().isPresent()
                            : host.clusterId().isEmpty() && site.plan().has(Mistake.FEATURE_SWITCH));
            if (isNeeded && intent.isStranger(host) && !wiped.add(host.id())) {
                // The other cluster names this node too and has taken it again, so that cluster has to go.
                Optional<ClusterId> rival = host.clusterId();
                site.hosts(other ->
                                other.clusterId().equals(rival) && other.node().isPresent())
                        .forEach(other -> startEmpty(other, now.voters()));
            } else if (isNeeded && (intent.isStranger(host) || hasOldData)) {
                startEmpty(host, now.voters());
            }
        }
        if (lost.isEmpty()) {
            changeTo(leader, wanted);
        } else if (!site.plan().isReadmitting()) {
            List<NodeId> kept = new ArrayList<>(now.voters());
            lost.forEach(host -> kept.remove(host.id()));
            if (!kept.isEmpty()) {
                changeTo(leader, Intent.membersOf(kept));
            }
        }
    }

    /** Both the command line of an initial member and that of a node that joins must do. */
    private void startEmpty(Host<C, Q, R> host, Set<NodeId> voters) {
        Set<NodeId> members = new TreeSet<>(voters);
        members.add(host.id());
        intent.onDamaged(host);
        host.wipe();
        host.configure(site.random().nextBoolean() ? members : List.of());
        host.start();
    }

    private void changeTo(Host<C, Q, R> leader, Members wanted) {
        if (change.isDisposed()
                || !wanted.equals(goal)
                || !leader.isRunningSince(site.now().minus(STEP))) {
            site.note("The operator tells " + leader + " to change the members to " + wanted);
            change.dispose();
            goal = wanted;
            intent.onAskedFor(wanted);
            change = site.begin(leader.node()
                    .orElseThrow()
                    .admin()
                    .changeMembers(wanted)
                    .doOnError(refusal -> lastRefusal = String.valueOf(refusal.getMessage())));
        }
    }

    private void replaceLostMajority() {
        change.dispose();
        List<Host<C, Q, R>> survivors = site.hosts(host -> intent.belongs(host) && host.hasEntries());
        if (survivors.isEmpty()) {
            goOnWithoutSurvivors();
        } else if (LostMajority.of(survivors.stream()
                        .map(host -> RaftStorage.on(host.disk().copy()))
                        .toList())
                .isMajorityLeft()) {
            survivors.stream().filter(Repairs::isWaitingForAnotherCluster).forEach(this::replaceOtherClusters);
            // A late handshake of the other cluster can make a node ask for one more restart.
            site.requireProgress(
                    site.await(
                            () -> intent.leader().isPresent()
                                    || survivors.stream().anyMatch(Repairs::asksForRestart),
                            ELECTION_LIMIT),
                    () -> "The directories of a majority are left, but " + survivors + " elect no leader");
        } else {
            site.count(Mistake.FORCED_RECOVERY);
            intent.abandon();
            intent.adopt(recover(survivors).orElseThrow());
        }
    }

    private static boolean isWaitingForAnotherCluster(Host<?, ?, ?> host) {
        return host.node()
                .filter(node -> node.diagnosis().cause() == Diagnosis.Cause.OTHER_CLUSTER)
                .isPresent();
    }

    /**
     * What a restored node advises while a majority of its members still runs the old cluster, or another one was
     * restored too.
     */
    private void replaceOtherClusters(Host<C, Q, R> restored) {
        Set<NodeId> voters = restored.view().orElseThrow().membership().end().voters();
        site.hosts(host -> intent.isStranger(host) && host.node().isPresent())
                .forEach(host -> startEmpty(host, voters));
        // It cannot ask a node whose address it does not have.
        if (asksForRestart(restored)) {
            restored.restart();
        }
    }

    private static boolean asksForRestart(Host<?, ?, ?> host) {
        return host.node()
                .map(node -> node.diagnosis().sentence())
                .filter(advice -> advice.endsWith("and restart it") || advice.endsWith("and restart " + host.id()))
                .isPresent();
    }

    /** Takes a cluster that was bootstrapped meanwhile, or the backup, or lets the initial members bootstrap. */
    private void goOnWithoutSurvivors() {
        List<Host<C, Q, R>> bound = site.hosts(host -> host.clusterId().isPresent() && host.hasEntries());
        if (!bound.isEmpty() && (backups.isEmpty() || site.random().nextBoolean())) {
            intent.adopt(site.any(bound));
        } else if (!backups.isEmpty()) {
            site.count(Mistake.RESTORE_ALL);
            restoreAll();
        } else {
            // A node can be bound before it has got an entry. It keeps the others from another bootstrap.
            for (Host<C, Q, R> host : site.hosts(host -> host.clusterId().isPresent())) {
                intent.abandon();
                host.wipe();
                host.start();
            }
        }
    }

    /**
     * Stops these nodes, makes the one with the best log the only voter, and starts them again.
     *
     * @return that node; empty if they are a majority, so that the recovery is refused
     */
    Optional<Host<C, Q, R>> recover(List<Host<C, Q, R>> survivors) {
        survivors.forEach(host -> host.stop(false));
        LostMajority left = LostMajority.of(
                survivors.stream().map(host -> RaftStorage.on(host.disk())).toList());
        if (left.isMajorityLeft()) {
            survivors.forEach(Host::start);
            return Optional.empty();
        }
        Host<C, Q, R> best =
                site.host(Objects.requireNonNull(left.best().identity()).node());
        if (site.random().nextBoolean()) {
            left.unsafeRecover();
        } else {
            left.unsafeRecover(Intent.membersOf(intent.voters()).with(best.id().value()));
        }
        site.note(best + " is recovered by force, of " + survivors);
        Optional<ClusterId> before = best.clusterId();
        best.onRecovered();
        survivors.forEach(Host::start);
        awaitNewId(best, before);
        return Optional.of(best);
    }

    /** Takes a backup of a cluster that is in order. */
    void backUp(RaftNode<C, Q, R> node) {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        Flux<ByteBuffer> chunks = node.admin()
                .takeBackup()
                .doOnNext(chunk -> {
                    byte[] bytes = new byte[chunk.remaining()];
                    chunk.get(bytes);
                    file.writeBytes(bytes);
                })
                .doOnComplete(() -> backups.add(file.toByteArray()))
                .doOnError(site.simulation()::fail);
        site.requireProgress(site.complete(chunks, LIMIT), () -> "The backup of " + node.id() + " does not end");
    }

    /** Restores one voter and wipes the others, as the manual says; or restores each, as for release 0.2. */
    void restoreAll() {
        List<Host<C, Q, R>> voters = site.some(intent.voters(), site.plan().nodeCount()).stream()
                .map(site::host)
                .toList();
        intent.abandon();
        voters.forEach(Host::wipe);
        restore(site.random().nextBoolean() ? voters : voters.subList(0, 1));
        intent.adopt(voters.get(0));
        voters.forEach(Host::start);
    }

    /** Replaces the directories of these voters by one of the backups, and starts them. */
    void restore(List<Host<C, Q, R>> hosts) {
        byte[] file = site.any(backups);
        Backup backup = verified(file);
        Members members = Intent.membersOf(intent.voters());
        // A restore is refused if its clock is behind that of an earlier recovery, and the nodes' clocks are wrong.
        restoredAt = restoredAt.plus(Duration.ofDays(1));
        Instant now = restoredAt;
        boolean isOnEveryMember = hosts.size() > 1 || (site.random().nextInt(3) == 0 && intent.isDecided());
        for (Host<C, Q, R> host : hosts) {
            BackupRestorer restore = isOnEveryMember
                    ? LegacyRestore.onEveryMember(backup, host.id(), members, now, now)
                    : BackupRestorer.onOneNode(backup, host.id(), members, now, site.random());
            if (!isOnEveryMember && site.workload().canPause() && site.random().nextBoolean()) {
                restore = restore.paused();
            }
            CrashDisk disk = new CrashDisk();
            restore.into(disk, new ByteArrayInputStream(file), (done, all) -> {});
            host.configure(intent.voters());
            host.mount(disk);
            site.note(host + " is restored");
            host.start();
        }
        awaitNewId(hosts.get(0), Optional.empty());
    }

    private static Backup verified(byte[] file) {
        try {
            return new BackupReader(Path.of("simulated.backup"), new ByteArrayInputStream(file))
                    .read(file.length, chunk -> {}, (done, all) -> {});
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    private void awaitNewId(Host<C, Q, R> host, Optional<ClusterId> before) {
        site.requireProgress(
                site.await(
                        () -> host.clusterId().isPresent() && !host.clusterId().equals(before), START_LIMIT),
                () -> host + " has got no new cluster id");
    }
}
