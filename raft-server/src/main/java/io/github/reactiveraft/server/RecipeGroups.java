package io.github.reactiveraft.server;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.api.host.LocalReplica;
import io.github.reactiveraft.api.host.RaftHost;
import io.github.reactiveraft.recipes.RecipeMachine;
import io.github.reactiveraft.recipes.RecipeMessage;
import io.github.reactiveraft.recipes.RecipeQuota;
import io.github.reactiveraft.recipes.RecipeUsage;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.ToLongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.util.retry.Retry;

/** The recipes of one member: the group that the server creates, and on a host any that operators add. */
final class RecipeGroups {

    /** Of the kind, and of the first group. */
    static final String NAME = "recipes";

    private static final Logger LOG = LoggerFactory.getLogger(RecipeGroups.class);
    private static final int REPLICAS = 3;
    private static final Duration READY_POLL = Duration.ofMillis(200);
    private static final Duration CREATE_PAUSE = Duration.ofSeconds(5);

    private final Map<String, RecipeMachine> machines = new ConcurrentHashMap<>();

    RecipeMachine newMachine(String group) {
        if (group.equals("main")) {
            throw new IllegalArgumentException(
                    group + " is another name of the group " + NAME + ": delete this group, and use another name");
        }
        RecipeMachine machine = new RecipeMachine();
        machines.put(group, machine);
        return machine;
    }

    /** Creates the first group, and tells each group its quota until the host ends. */
    Mono<Void> run(RaftHost host, RecipeQuota quota, Scheduler timers) {
        Flux<Void> quotas = host.replicas()
                .flatMap(
                        replica -> {
                            RecipeMachine machine = machines.get(replica.group().name());
                            return quota.keep(nodeOf(replica), timers)
                                    .doOnTerminate(() ->
                                            machines.remove(replica.group().name(), machine));
                        },
                        Integer.MAX_VALUE);
        return Mono.when(create(host, timers), quotas)
                .takeUntilOther(host.terminated().onErrorComplete());
    }

    /** The gauges describe the group that is nearest to its quota. */
    void bindTo(MeterRegistry registry, Tags tags) {
        Gauge.builder("raft.recipes.used", () -> ofFullest(RecipeUsage::usedBytes))
                .description("What the data, sessions and leases of the recipes count as")
                .baseUnit("bytes")
                .tags(tags)
                .register(registry);
        Gauge.builder("raft.recipes.quota", () -> ofFullest(RecipeUsage::quotaBytes))
                .description("The quota in force, at which more data is refused")
                .baseUnit("bytes")
                .tags(tags)
                .register(registry);
    }

    /** Not before the host is ready: until then, it may be about to adopt the group from a single node. */
    private static Mono<Void> create(RaftHost host, Scheduler timers) {
        GroupSpec spec = GroupSpec.of(NAME, NAME).withReplicasUpTo(REPLICAS);
        return Flux.interval(READY_POLL, timers)
                .any(tick -> host.health().isReady())
                .then(host.admin().createGroup(spec))
                .retryWhen(Retry.fixedDelay(Long.MAX_VALUE, CREATE_PAUSE)
                        .scheduler(timers)
                        .filter(failure ->
                                failure instanceof RaftException && !(failure instanceof RaftException.Closed))
                        .doBeforeRetry(signal -> LOG.warn(
                                "node={} cannot create the group {} yet, and keeps trying: {}",
                                host.id(),
                                NAME,
                                signal.failure().getMessage())))
                .onErrorComplete(RaftException.Closed.class);
    }

    @SuppressWarnings("unchecked") // The server has no other kind.
    private static RaftNode<RecipeMessage, RecipeMessage, RecipeMessage> nodeOf(LocalReplica replica) {
        return (RaftNode<RecipeMessage, RecipeMessage, RecipeMessage>) replica.node();
    }

    private double ofFullest(ToLongFunction<RecipeUsage> value) {
        return machines.values().stream()
                .map(RecipeMachine::usage)
                .max(Comparator.comparingDouble(usage -> (double) usage.usedBytes() / usage.quotaBytes()))
                .map(usage -> (double) value.applyAsLong(usage))
                .orElse(Double.NaN);
    }
}
