package io.github.reactiveraft.server;

import io.github.reactiveraft.api.Diagnosis;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.host.RaftHost;
import io.github.reactiveraft.api.host.internal.NodeAsHost;
import io.github.reactiveraft.api.internal.FailureReason;
import io.github.reactiveraft.cli.node.NodeOptions;
import io.github.reactiveraft.cli.node.RunCommand;
import io.github.reactiveraft.cli.option.SizeConverter;
import io.github.reactiveraft.examples.members.Address;
import io.github.reactiveraft.examples.members.Running;
import io.github.reactiveraft.examples.members.StartFailure;
import io.github.reactiveraft.micrometer.HostMetrics;
import io.github.reactiveraft.micrometer.TlsMetrics;
import io.github.reactiveraft.recipes.RecipeMessage;
import io.github.reactiveraft.recipes.RecipeQuota;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.PrintWriter;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import reactor.netty.DisposableServer;

@Command(
        name = "node",
        sortOptions = false,
        description =
                "One node or host in a process of its own. Start all with the same --members; each keeps its --directory.")
final class NodeCommand extends RunCommand<NodeCommand.Service> {

    private static final Logger LOG = LoggerFactory.getLogger(NodeCommand.class);

    @Mixin
    private NodeOptions options = new NodeOptions(ServerApp.DEFAULT_CLUSTER, RecipeRoles::of, true);

    @Option(
            names = "--hosting",
            description =
                    "Run as a host, which can have more groups and spreads them over hosts and zones. The data of a"
                            + " node is kept, and is served again when all members have this option.")
    private boolean isHosting;

    @Option(
            names = "--quota",
            paramLabel = "SIZE",
            converter = SizeConverter.class,
            description = "How much data the recipes may hold; the least of all members is in force (default: 256MiB,"
                    + " or what the heap can hold).")
    private @Nullable Long quotaBytes;

    @ArgGroup(exclusive = false)
    private @Nullable ScheduledBackups backups;

    record Service(RaftHost host, DisposableServer http, Disposable backups) implements Running {

        @Override
        public Mono<Void> terminated() {
            return host.terminated();
        }

        /** Probes are answered until the node has handed over. */
        @Override
        public Mono<Void> close() {
            return Mono.fromRunnable(backups::dispose).then(host.close()).doOnTerminate(http::dispose);
        }
    }

    @Override
    public Mono<Service> start() {
        if (!options.settings().forwarding()) {
            throw wrong("The recipes need --forwarding, because followers tell the leader their quota");
        }
        RecipeGroups groups = new RecipeGroups();
        Mono<RaftHost> starting = isHosting
                ? options.startHost(host -> host.mainGroup(RecipeGroups.NAME)
                        .kind(RecipeGroups.NAME, group -> groups.newMachine(group.name())))
                : options.start(groups.newMachine(RecipeGroups.NAME))
                        .map(node -> new NodeAsHost(node, RecipeGroups.NAME));
        long heapBytes = Runtime.getRuntime().maxMemory();
        RecipeQuota quota = quota(heapBytes);
        if (backups != null) {
            backups.prepare();
        }
        return starting.onErrorMap(
                        this::isHostsDirectory,
                        failure -> new StartFailure("--directory has the data of a host: add --hosting", failure))
                // Loading Micrometer and the HTTP server would hold up the node's thread.
                .publishOn(Schedulers.boundedElastic())
                .doOnNext(host -> groups.run(host, quota, Schedulers.parallel())
                        .subscribe(null, failure -> LOG.error("node={} no longer tells its quota", host.id(), failure)))
                .flatMap(host -> Mono.defer(() -> serve(host, groups))
                        .onErrorResume(failure -> host.close().then(Mono.error(failure))));
    }

    private boolean isHostsDirectory(Throwable failure) {

        return !isHosting && FailureReason.DIRECTORY_OF_HOST.isReasonOf(failure);
    }

    /** Checked before the node starts, because restoring a state that is too large would end it without advice. */
    private RecipeQuota quota(long heapBytes) {
        RecipeQuota wanted;
        try {
            wanted = quotaBytes == null ? RecipeQuota.defaults() : RecipeQuota.ofBytes(quotaBytes);
        } catch (IllegalArgumentException outOfRange) {
            throw wrong("--quota takes 1MiB to 64GiB, but is " + quotaBytes + " bytes");
        }
        if (options.isStoreOnDisk()) {
            return wanted.onDisk();
        }
        Optional<String> problem = wanted.heapProblem(heapBytes);
        if (problem.isPresent() && quotaBytes != null) {
            throw new StartFailure(problem.get() + " with --quota. With --store rocksdb, the heap is no limit", null);
        }
        RecipeQuota fitting = wanted.within(heapBytes);
        problem.ifPresent(text -> LOG.warn("{} with --quota. Until then, this member asks for {}", text, fitting));
        return fitting;
    }

    /** It ends with the node. */
    static void keep(RecipeQuota quota, RaftNode<RecipeMessage, RecipeMessage, RecipeMessage> node) {
        quota.keep(node, Schedulers.parallel())
                .subscribe(null, failure -> LOG.error("node={} no longer tells its quota", node.id(), failure));
    }

    private Mono<Service> serve(RaftHost host, RecipeGroups groups) {
        Tags tags = Tags.of("raft_cluster", options.settings().cluster());
        Tags own = tags.and("node", host.id().value());
        PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        new HostMetrics(host, tags).bindTo(registry);
        groups.bindTo(registry, own);
        new JvmMemoryMetrics().bindTo(registry);
        new FileDescriptorMetrics().bindTo(registry);
        options.security()
                .ifPresentOrElse(
                        status -> new TlsMetrics(host, status, tags).bindTo(registry),
                        () -> LOG.warn("Without --tls, anybody who reaches --listen may do everything"));
        options.access()
                .ifPresent(files -> Gauge.builder("raft.access.reload.failed", () -> files.hasReloadFailed() ? 1 : 0)
                        .description("1 if changed tokens or roles cannot be used")
                        .tags(own)
                        .register(registry));
        options.access()
                .ifPresent(files -> host.monitor(() -> files.hasReloadFailed()
                        ? Optional.of("cannot use the changed tokens or roles: its log says why")
                        : Optional.empty()));
        return MonitoringServer.start(options.http(), host, registry)
                .map(http -> new Service(
                        host,
                        http,
                        backups == null
                                ? Disposables.disposed()
                                : backups.start(host, registry, own, Schedulers.single(), System::currentTimeMillis)));
    }

    @Override
    public void announce(Service service, PrintWriter out) {
        Address http = new Address(options.http().host(), service.http().port());
        RaftHost host = service.host();
        boolean isWaiting = host.singleNode()
                .map(node -> node.diagnosis().cause() == Diagnosis.Cause.NOT_ADDED)
                .orElseGet(() -> options.settings().isJoining()
                        && !host.placement().hosts().containsKey(host.id()));
        String command = isHosting ? "raft hosts add" : "raft members";
        out.println(options.description() + " and is monitored at http://" + http + "/metrics"
                + (isWaiting ? "; it waits to be added with '" + command + "'" : ""));
        out.flush();
    }
}
