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
 * A limit on the amount of data that the recipes may store. Each member announces its quota to the cluster, and the
 * smallest one applies. So lowering the quota takes effect as soon as one member announces it, and raising it only when
 * all members have done so. Immutable.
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

    /** Returns the default quota of 256 MiB, which also applies until a member announces another one. */
    public static RecipeQuota defaults() {
        return new RecipeQuota(QuotaRules.DEFAULT_BYTES);
    }

    /** Returns a quota of this many bytes, from 1 MiB to 64 GiB. {@link RecipeUsage} explains how bytes are counted. */
    public static RecipeQuota ofBytes(long bytes) {
        return new RecipeQuota(bytes);
    }

    /**
     * Returns the same quota for a member that stores the recipes on disk. The heap size does not limit such a quota.
     */
    public RecipeQuota onDisk() {
        return new RecipeQuota(bytes, true, false);
    }

    /** The size of this quota. */
    public long bytes() {
        return bytes;
    }

    /**
     * Returns the heap size that a member needs to hold and restore a state that fills this quota, whatever the sizes
     * of its entries. It allows for the smallest entries, which use 25% more heap than they count towards the quota.
     * The result is 480 MiB for the default quota, and 0 for a quota {@link #onDisk on disk}.
     */
    public long heapBytes() {
        return isOnDisk ? 0 : (bytes + QuotaRules.leaseBytes(bytes)) / 4 * 5 + NODE_BYTES;
    }

    /**
     * Returns a warning to show at startup if a heap of this size is too small for this quota, and empty otherwise.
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

    /**
     * Returns this quota if it fits into a heap of this size. Otherwise it returns the largest quota in whole MiB that
     * fits, but at least 1 MiB.
     */
    public RecipeQuota within(long heapBytes) {
        RecipeQuota fitting = this;
        while (fitting.heapBytes() > heapBytes && fitting.bytes > MIB) {
            fitting = new RecipeQuota((fitting.bytes - 1) / MIB * MIB, false, true);
        }
        return fitting;
    }

    /**
     * Announces this quota to the cluster, and keeps it announced while the node runs, even after a membership change
     * or a restore. Subscribe once on each member, right after its start. If the heap of this JVM cannot hold the
     * quota, this logs a warning and announces a lower one, so that the cluster accepts nothing that this member could
     * not restore.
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

    /**
     * Announces this quota like {@link #keep(RaftNode)}, but runs its timers on the given scheduler, such as that of a
     * simulated cluster. This overload does not lower the quota to fit the heap.
     */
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
