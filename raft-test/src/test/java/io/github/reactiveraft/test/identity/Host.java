package io.github.reactiveraft.test.identity;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.spi.LogStorage;
import io.github.reactiveraft.api.spi.RaftTransport;
import io.github.reactiveraft.core.RaftServer;
import io.github.reactiveraft.core.protocol.Effect;
import io.github.reactiveraft.core.protocol.Event;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.StepObserver;
import io.github.reactiveraft.core.storage.RaftStorage;
import io.github.reactiveraft.core.storage.StorageSettings;
import io.github.reactiveraft.test.Sum;
import io.github.reactiveraft.test.disk.CrashDisk;
import io.github.reactiveraft.test.sim.SimProcess;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** One machine with its disk, and the settings that its node starts with. By default, the node waits to be added. */
final class Host {
    final NodeId id;

    private final Hosts hosts;
    private CrashDisk disk = new CrashDisk();
    private Consumer<RaftSettings.Spec> members = RaftSettings.Spec::joining;
    private Consumer<RaftSettings.Spec> settings = spec -> {};
    private UnaryOperator<RaftServer<Long, String, Long>> options = server -> server;
    private UnaryOperator<RaftTransport> transport = simulated -> simulated;
    private @Nullable LogStorage storage;
    private @Nullable SimProcess process;
    private @Nullable RaftNode<Long, String, Long> node;
    private Membership membership = Membership.NONE;
    private int startCount;

    Host(Hosts hosts, String name) {
        this.hosts = hosts;
        this.id = NodeId.of(name);
    }

    Host initialMembers(String... names) {
        members = spec -> spec.members(names);
        return this;
    }

    Host joining() {
        members = RaftSettings.Spec::joining;
        return this;
    }

    Host settings(Consumer<RaftSettings.Spec> more) {
        settings = settings.andThen(more);
        return this;
    }

    Host options(UnaryOperator<RaftServer<Long, String, Long>> changes) {
        options = changes;
        return this;
    }

    Host transport(UnaryOperator<RaftTransport> wrapper) {
        transport = wrapper;
        return this;
    }

    /** Uses this storage instead of the disk. */
    Host storage(LogStorage own) {
        storage = own;
        return this;
    }

    /** Kills the node, and replaces its disk. */
    Host disk(CrashDisk other) {
        kill();
        disk = other;
        return this;
    }

    Host wipe() {
        return disk(new CrashDisk());
    }

    Host start() {
        SimProcess started = hosts.simulation.process(id + "#" + ++startCount);
        process = started;
        RaftSettings all = RaftSettings.of(
                spec -> members.andThen(settings).accept(spec.cluster("orders").node(id.value())));
        RaftServer<Long, String, Long> server = RaftServer.of(new Sum(), all)
                .transport(transport.apply(hosts.network.transport(started, id)))
                .storage(storage != null ? storage : onDisk())
                .schedulers(started.loop(), started.io())
                .time(started.time())
                .random(started.random("node"))
                .observe(new StepObserver() {
                    @Override
                    public void onStep(Event event, List<Effect> effects, RaftView view) {
                        membership = view.membership();
                    }
                });
        node = hosts.result(options.apply(server).start());
        return this;
    }

    private LogStorage onDisk() {
        return RaftStorage.on(disk)
                .with(StorageSettings.defaults().withSegmentBytes(1 << 14))
                .log();
    }

    Host kill() {
        if (process != null) {
            process.kill();
            disk = disk.kill();
        }
        process = null;
        node = null;
        return this;
    }

    /** Shuts the node down in an orderly way. */
    Host stop() {
        hosts.complete(node().close());
        return kill();
    }

    RaftNode<Long, String, Long> node() {
        return Objects.requireNonNull(node, id + " is down");
    }

    boolean isRunning() {
        return node != null;
    }

    boolean isLeader() {
        return node != null && node.status().role() == Role.LEADER;
    }

    boolean isReady() {
        return node != null && node.health().isReady();
    }

    /** The latest membership in the node's log, committed or not. */
    Membership membership() {
        return membership;
    }

    ClusterId clusterId() {
        return node().clusterIdentity().orElseThrow().id();
    }

    long add(long delta) {
        return hosts.result(node().submit(delta));
    }

    /** By a linearizable read. */
    long sum() {
        return hosts.result(node().read("sum"));
    }

    Members members() {
        return hosts.result(node().admin().members());
    }

    void change(Members wanted) {
        hosts.complete(node().admin().changeMembers(wanted).then());
    }

    @Override
    public String toString() {
        return id.value();
    }
}
