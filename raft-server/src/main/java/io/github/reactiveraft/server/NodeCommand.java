package io.github.reactiveraft.server;

import io.github.reactiveraft.api.Diagnosis;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.cli.node.NodeOptions;
import io.github.reactiveraft.cli.node.RunCommand;
import io.github.reactiveraft.cli.option.SizeConverter;
import io.github.reactiveraft.examples.members.Address;
import io.github.reactiveraft.examples.members.Running;
import io.github.reactiveraft.examples.members.StartFailure;
import io.github.reactiveraft.micrometer.RaftMetrics;
import io.github.reactiveraft.micrometer.TlsMetrics;
import io.github.reactiveraft.recipes.RecipeMachine;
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
                "One node in a process of its own. Start all with the same --members; each keeps its --directory.")
final class NodeCommand extends RunCommand<NodeCommand.Service> {

    private static final Logger LOG = LoggerFactory.getLogger(NodeCommand.class);

    @Mixin
    private NodeOptions options = new NodeOptions(ServerApp.DEFAULT_CLUSTER, RecipeRoles::of);

    @Option(
            names = "--quota",
            paramLabel = "SIZE",
            converter = SizeConverter.class,
            description = "How much data the recipes may hold; the least of all members is in force (default: 256MiB,"
                    + " or what the heap can hold).")
    private @Nullable Long quotaBytes;

    @ArgGroup(exclusive = false)
    private @Nullable ScheduledBackups backups;

    record Service(RaftNode<?, ?, ?> node, DisposableServer http, Disposable backups) implements Running {

        @Override
        public Mono<Void> terminated() {
            return node.terminated();
        }

        /** Probes are answered until the node has handed over. */
        @Override
        public Mono<Void> close() {
            return Mono.fromRunnable(backups::dispose).then(node.close()).doOnTerminate(http::dispose);
        }
    }

    @Override
    public Mono<Service> start() {

        if (!options.settings().forwarding()) {
            throw wrong("The recipes need --forwarding, because followers tell the leader their quota");
        }
        RecipeMachine machine = new RecipeMachine();
        var starting = options.start(machine);
        RecipeQuota quota = quota(Runtime.getRuntime().maxMemory());
        if (backups != null) {
            backups.prepare();
        }
        return starting
                // Loading Micrometer and the HTTP server would hold up the node's thread.
                .publishOn(Schedulers.boundedElastic())
                .doOnNext(node -> keep(quota, node))
                .flatMap(node -> Mono.defer(() -> serve(node, machine))
                        .onErrorResume(failure -> node.close().then(Mono.error(failure))));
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

    private Mono<Service> serve(RaftNode<?, ?, ?> node, RecipeMachine machine) {
        Tags tags = Tags.of("raft_cluster", options.settings().cluster());
        Tags own = tags.and("node", node.id().value());
        PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        new RaftMetrics(node, tags).bindTo(registry);
        Gauge.builder("raft.recipes.used", () -> machine.usage().usedBytes())
                .description("What the data, sessions and leases of the recipes count as")
                .baseUnit("bytes")
                .tags(own)
                .register(registry);
        Gauge.builder("raft.recipes.quota", () -> machine.usage().quotaBytes())
                .description("The quota in force, at which more data is refused")
                .baseUnit("bytes")
                .tags(own)
                .register(registry);
        new JvmMemoryMetrics().bindTo(registry);
        new FileDescriptorMetrics().bindTo(registry);
        options.security()
                .ifPresentOrElse(
                        status -> new TlsMetrics(node, status, tags).bindTo(registry),
                        () -> LOG.warn("Without --tls, anybody who reaches --listen may do everything"));
        options.access()
                .ifPresent(files -> Gauge.builder("raft.access.reload.failed", () -> files.hasReloadFailed() ? 1 : 0)
                        .description("1 if changed tokens or roles cannot be used")
                        .tags(own)
                        .register(registry));
        options.access()
                .ifPresent(files -> node.monitor(() -> files.hasReloadFailed()
                        ? Optional.of("cannot use the changed tokens or roles: its log says why")
                        : Optional.empty()));
        return MonitoringServer.start(options.http(), node, registry)
                .map(http -> new Service(
                        node,
                        http,
                        backups == null
                                ? Disposables.disposed()
                                : backups.start(node, registry, tags, Schedulers.single())));
    }

    @Override
    public void announce(Service service, PrintWriter out) {
        Address http = new Address(options.http().host(), service.http().port());
        boolean isWaiting = service.node().diagnosis().cause() == Diagnosis.Cause.NOT_ADDED;
        out.println(options.description() + " and is monitored at http://" + http + "/metrics"
                + (isWaiting ? "; it waits to be added with 'raft members'" : ""));
        out.flush();
    }
}
