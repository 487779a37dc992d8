package io.github.reactiveraft.test.chaos.mistakes;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.core.RaftServer;
import io.github.reactiveraft.core.protocol.Effect;
import io.github.reactiveraft.core.protocol.Event;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.StepObserver;
import io.github.reactiveraft.core.storage.StorageSettings;
import io.github.reactiveraft.test.disk.CrashDisk;
import io.github.reactiveraft.test.sim.SimProcess;
import io.github.reactiveraft.test.sim.SimServer;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** One node through all its processes, directories and settings. */
final class Host<C, Q, R> {

    private static final int SEGMENT_BYTES = 16 * 1024;
    private static final int DIGEST_ENTRY_COUNT = 11;

    private final Site<C, Q, R> site;
    private final NodeId id;
    private final SimServer server;
    private List<NodeId> initialMembers = List.of();
    private int commandVersion = 1;
    private boolean isHeldAtLevelZero;
    private @Nullable RaftNode<C, Q, R> node;
    private @Nullable RaftView view;
    private @Nullable ClusterIdentity identity;

    // Virtual times, for the checks of a bootstrap.
    private Optional<ClusterId> recoveredFrom = Optional.empty();
    private Duration emptiedAt = Duration.ZERO;
    private Duration boundAt = Duration.ZERO;
    private Duration startedAt = Duration.ZERO;

    Host(Site<C, Q, R> site, NodeId id) {
        this.site = site;
        this.id = id;
        this.server =
                new SimServer(site.network(), id, StorageSettings.defaults().withSegmentBytes(SEGMENT_BYTES));
    }

    NodeId id() {
        return id;
    }

    Optional<SimProcess> process() {
        return server.process();
    }

    /** Empty while the node is down or starting. */
    Optional<RaftNode<C, Q, R>> node() {
        return Optional.ofNullable(node);
    }

    /** The state after the last step of the running process. */
    Optional<RaftView> view() {
        return Optional.ofNullable(view);
    }

    Optional<ClusterId> clusterId() {
        return Optional.ofNullable(identity).map(ClusterIdentity::id);
    }

    boolean isRestored() {
        return identity != null && identity.isRestored();
    }

    long directoryId() {
        return server.directoryId();
    }

    CrashDisk disk() {
        return server.disk().disk();
    }

    List<NodeId> initialMembers() {
        return initialMembers;
    }

    boolean isUp() {
        return server.isUp();
    }

    boolean isReady() {
        return node != null && node.health().isReady();
    }

    boolean hasEntries() {
        return view != null && view.durableIndex() > 0;
    }

    boolean isBoundSince(Duration time) {
        return identity != null && boundAt.compareTo(time) < 0;
    }

    boolean isRunningSince(Duration time) {
        return node != null && startedAt.compareTo(time) < 0;
    }

    Duration emptiedAt() {
        return emptiedAt;
    }

    /** Sets the initial members for the next start; none for a node that joins. */
    void configure(Collection<NodeId> members) {
        initialMembers = List.copyOf(members);
    }

    void upgrade() {
        commandVersion = 2;
    }

    void holdAtLevelZero(boolean enabled) {
        isHeldAtLevelZero = enabled;
    }

    RaftSettings settings() {
        return RaftSettings.of(spec -> {
            spec.cluster("simulated")
                    .node(id.value())
                    .snapshots(site.plan().snapshots())
                    .digests(DIGEST_ENTRY_COUNT);
            if (initialMembers.isEmpty()) {
                spec.joining();
            } else {
                spec.members(initialMembers.stream().map(NodeId::value).toArray(String[]::new));
            }
            if (site.plan().isReadmitting()) {
                spec.readmitEmptyMembers();
            }
        });
    }

    /** Starts the node unless it runs. Nothing in these runs gives a member a reason to stop by itself. */
    void start() {
        if (isUp()) {
            return;
        }
        site.note(id + " starts with the initial members " + initialMembers);
        RaftServer<C, Q, R> configured =
                RaftServer.of(site.workload().machine(commandVersion, this::replicatedCluster), settings());
        configured = site.plan().isStrict() ? configured.strictBootstrap() : configured;
        configured = isHeldAtLevelZero ? configured.maxFeatureLevel(0) : configured;
        server.host(configured, this::onIdentity)
                .temporaryDirectory(site.stores().path())
                .observe(new Observer())
                .start()
                .doOnNext(started -> {
                    node = started;
                    startedAt = site.now();
                })
                .flatMap(RaftNode::terminated)
                .subscribe(none -> {}, this::onFailure);
    }

    /** A forced recovery replays entries that the old cluster may never commit, before it stores the new id. */
    private Optional<ClusterId> replicatedCluster() {
        return clusterId().equals(recoveredFrom) ? Optional.empty() : clusterId();
    }

    private void onFailure(Throwable failure) {
        if (hasMissedVersionSwitch(failure)) {
            stop(false);
            upgrade();
            start();
        } else if (isUp()) {
            // The file operation that a kill interrupts fails as well.
            site.simulation().fail(new AssertionError(id + " has stopped: " + failure.getMessage(), failure));
        }
    }

    /** A version switch does not wait for a removed node, which may get that entry along with its removal. */
    private boolean hasMissedVersionSwitch(Throwable failure) {
        return view != null
                && !view.membership().hasMember(id)
                && String.valueOf(failure.getMessage()).contains("Command version 2 is in force");
    }

    private void onIdentity(ClusterIdentity stored) {
        if (!stored.equals(identity)) {
            identity = stored;
            boundAt = site.now();
            site.onBound(this, stored);
        }
    }

    void stop(boolean isPowerCut) {
        if (isUp()) {
            site.note(id + (isPowerCut ? " loses power" : " is killed"));
            server.kill(isPowerCut);
            node = null;
            view = null;
        }
    }

    void restart() {
        stop(false);
        start();
    }

    /** Stops the node and gives it an empty disk. */
    void wipe() {
        mount(new CrashDisk());
        emptiedAt = site.now();
        site.note(id + " is wiped");
    }

    /** Stops the node and gives it this disk, whose cluster id is known from the next start on. */
    void mount(CrashDisk disk) {
        stop(false);
        server.disk().replaceBy(disk);
        identity = null;
        recoveredFrom = Optional.empty();
        emptiedAt = Duration.ZERO;
    }

    /** The disk was recovered by force, so the node leaves its cluster with the next start. */
    void onRecovered() {
        Optional<ClusterId> before = clusterId();
        mount(disk());
        recoveredFrom = before;
    }

    @Override
    public String toString() {
        return id.value();
    }

    private final class Observer implements StepObserver {

        @Override
        public void onStep(Event event, List<Effect> effects, RaftView next) {
            RaftView before = view;
            view = next;
            boolean isChanged = before == null || !before.membership().equals(next.membership());
            if (before == null || isChanged || before.role() != next.role()) {
                site.note(id + " is " + next.role() + " in term " + next.term() + " of " + next.membership());
            }
            if (isChanged && next.role() == Role.LEADER) {
                site.onMembershipStep(Host.this);
            }
        }
    }
}
