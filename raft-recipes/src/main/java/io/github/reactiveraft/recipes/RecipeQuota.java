package io.github.reactiveraft.recipes;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.session.SharedSchedulers;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.util.retry.Retry;

/**
 * How much data a member lets the recipes hold. Each member tells the cluster its quota, and the least of them is in
 * force. So a lower quota applies when the first member has it, and a higher one when the last member has it.
 * Immutable.
 *
 * <pre>{@code
 * RecipeQuota.ofBytes(512L << 20).keep(node).subscribe();
 * }</pre>
 */
public final class RecipeQuota {
    private static final Logger LOG = LoggerFactory.getLogger(RecipeQuota.class);

    private static final long MIB = 1 << 20;

    /** For the node itself, with the default limits of its queues and buffers. */
    private static final long NODE_BYTES = 80 * MIB;

    private static final Duration CHECK_PERIOD = Duration.ofSeconds(5);
    private static final Duration FIRST_PAUSE = Duration.ofMillis(50);

    private final long bytes;

    private final boolean isOnDisk;

    /** Whether the heap has lowered it, and not an operator. */
    private final boolean isLowered;

    private RecipeQuota(long bytes) {
        this(bytes, false, false);
    }

    private RecipeQuota(long bytes, boolean isOnDisk, boolean isLowered) {
        this.isLowered = isLowered;
        this.isOnDisk = isOnDisk;
        Limits.check("The quota of the recipes in bytes", bytes, QuotaRules.LEAST_BYTES, QuotaRules.MOST_BYTES);
        this.bytes = bytes;
    }

    /** 256 MiB, which also applies while no member has told another quota. */
    public static RecipeQuota defaults() {
        return new RecipeQuota(QuotaRules.DEFAULT_BYTES);
    }

    /** A quota of 1 MiB to 64 GiB, counted as {@link RecipeUsage} says. */
    public static RecipeQuota ofBytes(long bytes) {
        return new RecipeQuota(bytes);
    }

    /** The same quota for a member that keeps the recipes on disk, so that its heap does not limit it. */
    public RecipeQuota onDisk() {
        return new RecipeQuota(bytes, true, false);
    }

    /** The size of this quota. */
    public long bytes() {
        return bytes;
    }

    /**
     * The least heap with which a member holds and restores a full state, whatever the sizes of its entries: 480 MiB
     * for the default. The smallest entries take a quarter more heap than they count as. It is 0 {@link #onDisk}.
     */
    public long heapBytes() {
        return isOnDisk ? 0 : (bytes + QuotaRules.leaseBytes(bytes)) / 4 * 5 + NODE_BYTES;
    }

    /**
     * What to tell the operator at startup if the heap cannot hold this quota; empty if it can.
     *
     * @param heapBytes usually {@code Runtime.getRuntime().maxMemory()}
     */
    public Optional<String> heapProblem(long heapBytes) {
        return heapBytes >= heapBytes()
                ? Optional.empty()
                : Optional.of("A quota of " + this + " for the recipes needs a heap of " + (heapBytes() + MIB - 1) / MIB
                        + " MiB, but this JVM has " + heapBytes / MIB
                        + " MiB: raise -Xmx or -XX:MaxRAMPercentage, or lower the quota to " + within(heapBytes));
    }

    /** This quota if the heap can hold it; otherwise the most whole MiB that it can hold, but at least one. */
    public RecipeQuota within(long heapBytes) {
        RecipeQuota fitting = this;
        while (fitting.heapBytes() > heapBytes && fitting.bytes > MIB) {
            fitting = new RecipeQuota((fitting.bytes - 1) / MIB * MIB, false, true);
        }
        return fitting;
    }

    /**
     * Tells the cluster this quota for as long as the node runs, also after a change of the members or a restore.
     * Subscribe once on each member, right after its start. If the heap of this JVM cannot hold the quota, this logs a
     * warning and tells a lower one, so that the cluster accepts nothing that this member could not restore.
     *
     * <p>While the cluster has command version 1, the default applies.
     *
     * @return completes when the node ends
     */
    public Mono<Void> keep(RaftNode<RecipeMessage, RecipeMessage, RecipeMessage> node) {
        return Mono.defer(() -> {
                    long heap = Runtime.getRuntime().maxMemory();
                    RecipeQuota fitting = within(heap);
                    heapProblem(heap)
                            .ifPresent(problem -> LOG.warn(
                                    "node={} {}. Until then, this member asks for {}", node.id(), problem, fitting));
                    return fitting.keep(node, SharedSchedulers.timers());
                })
                .as(UserCodeBoundary::around);
    }

    /** Like {@link #keep(RaftNode)}, but with timers of your own, such as a simulation's, and whatever the heap is. */
    public Mono<Void> keep(RaftNode<RecipeMessage, RecipeMessage, RecipeMessage> node, Scheduler timers) {
        RecipeClient client = new RecipeClient(node, timers, timers, () -> timers);
        Retry retry = Retry.backoff(Long.MAX_VALUE, FIRST_PAUSE)
                .maxBackoff(CHECK_PERIOD)
                .jitter(0)
                .scheduler(timers)
                .filter(RaftException.class::isInstance)
                .doBeforeRetry(signal -> LOG.debug(
                        "node={} cannot tell its quota now: {}",
                        node.id(),
                        signal.failure().getMessage()));
        AtomicReference<Optional<String>> problem = new AtomicReference<>(Optional.empty());
        return Mono.using(
                        () -> node.monitor(problem::get),
                        monitored -> keep(node, timers, retry, Mono.defer(() -> announce(node, client, problem))),
                        Disposable::dispose)
                .as(UserCodeBoundary::around);
    }

    private static Mono<Void> keep(RaftNode<?, ?, ?> node, Scheduler timers, Retry retry, Mono<?> announcement) {
        return announcement
                .retryWhen(retry)
                .then(Mono.delay(CHECK_PERIOD, timers))
                .repeat()
                .takeUntilOther(node.terminated().onErrorComplete())
                .then();
    }

    /** A small heap must not stop the writes of a cluster whose other members have room. */
    private Optional<String> whyNotToTell(QuotaRules.Shares known, QuotaRules.Announce announce) {
        return isLowered
                        && !known.include(announce)
                        && known.used().usedBytes() >= bytes
                        && known.used().quotaBytes() > bytes
                ? Optional.of("has a heap for only " + this
                        + " of the recipes, which hold more already, and may run out of memory: raise its -Xmx")
                : Optional.empty();
    }

    private Mono<?> announce(RaftNode<?, ?, ?> node, RecipeClient client, AtomicReference<Optional<String>> problem) {
        QuotaRules.Share own = new QuotaRules.Share(node.id().value(), bytes);
        return node.admin()
                .members()
                .map(members -> Stream.concat(members.voters().stream(), members.learners().stream())
                        .map(NodeId::value)
                        .sorted()
                        .toList())
                .filter(members -> members.contains(own.member()))
                .map(members -> new QuotaRules.Announce(own, members))
                .flatMap(announce -> client.read(QuotaRules.GetShares::new)
                        .filter(known -> {
                            Optional<String> obstacle = whyNotToTell(known, announce);
                            problem.set(obstacle);
                            return obstacle.isEmpty() && !known.include(announce);
                        })
                        .flatMap(known -> client.submit(() -> announce)))
                .doOnNext(inForce -> LOG.info(
                        "node={} has told its quota of {}; the least of all members is {}",
                        node.id(),
                        this,
                        ofBytes(inForce.value())));
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof RecipeQuota quota && quota.bytes == bytes && quota.isOnDisk == isOnDisk;
    }

    @Override
    public int hashCode() {
        return Long.hashCode(bytes);
    }

    @Override
    public String toString() {
        return bytes % MIB == 0 ? bytes / MIB + " MiB" : bytes + " bytes";
    }
}
