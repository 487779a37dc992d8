package io.github.reactiveraft.api.session;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.RaftException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * A client's pin to one cluster. It lasts while that cluster gets its first id, and ends when another cluster replaces
 * it. A gateway sends the {@link #id} with each request, so a request never reaches any other cluster. For any thread.
 */
public final class ClusterPin {

    /** The next cluster's refusal may be on its way, which proves that the request was not executed. */
    private static final Duration LAST_ANSWER_TIMEOUT = Duration.ofMillis(250);

    private final ClusterBinding binding;
    private final Sinks.One<End> ending = Sinks.one();
    private final AtomicLong acknowledgedIndex = new AtomicLong();
    private volatile @Nullable ClusterId id;
    private volatile @Nullable End end;

    /**
     * Why a pin has ended.
     *
     * @param message names both clusters
     * @param isRestored whether the next cluster began with the state of another one
     * @param isRefused whether the client does not follow, because it is pinned
     */
    record End(String message, boolean isRestored, boolean isRefused) {}

    ClusterPin(ClusterBinding binding, @Nullable ClusterId id) {
        this.binding = binding;
        this.id = id;
    }

    /**
     * What a node answers in place of executing a request that is pinned to another cluster.
     *
     * @param own the id of the node's cluster, null if it knows none
     * @param wanted the id in the request, null for a cluster without an id
     */
    public static String refusal(String node, @Nullable ClusterId own, @Nullable ClusterId wanted) {
        return node + (own == null ? " knows no cluster id" : " belongs to cluster " + own)
                + ", but the request is for " + describe(wanted) + ": ask another member";
    }

    static String describe(@Nullable ClusterId id) {
        return id == null ? "a cluster without an id" : "cluster " + id;
    }

    /** Null while the cluster has no id, or none is known. */
    public @Nullable ClusterId id() {
        return id;
    }

    /**
     * A member has sent this {@link io.github.reactiveraft.api.spi.ClientGateway#acknowledgedIndex index} with the
     * result of a command. Call it before the result is passed on. It is ignored for a cluster without an id, which
     * another one with a shorter log may replace unnoticed.
     *
     * @param before the {@link #acknowledgedIndex} when the command was sent. A lower index means that the log has
     *     become shorter, as when a single node runs on an old copy of its directory
     * @param index 0 if the member has sent none
     */
    public void acknowledged(long before, long index) {
        if (id != null && index > 0) {
            acknowledgedIndex.updateAndGet(known -> index < before ? index : Math.max(known, index));
        }
    }

    /** The log up to this index has all commands that this cluster has acknowledged to the client. */
    public long acknowledgedIndex() {
        return acknowledgedIndex.get();
    }

    /**
     * Subscribes to a request once the client has looked for its cluster.
     *
     * @return the request's signals; or {@link RaftException.Rejected} if a pinned client finds only another cluster;
     *     or {@link RaftException.Unavailable} if the pin has ended before the request was sent, and
     *     {@link RaftException.OutcomeUnknown} if it ends afterwards
     */
    public <T> Mono<T> call(Mono<T> request) {
        Mono<T> sent = unless(ended().delayElement(LAST_ANSWER_TIMEOUT, binding.timers()), request);
        return Mono.defer(
                () -> binding.isSettled() && end == null ? sent : admitted().then(sent));
    }

    /** Like {@link #call} for a stream, which fails with {@link RaftException.Unavailable} when the pin ends. */
    public <T> Flux<T> stream(Flux<T> request) {
        return admitted()
                .thenMany(TakeUntil.other(
                        request, ended().flatMap(why -> Mono.error(new RaftException.Unavailable(why.message())))));
    }

    private Mono<Void> admitted() {
        return binding.settled().then(Mono.defer(() -> {
            End why = end;
            return why == null ? Mono.empty() : Mono.error(new RaftException.Unavailable(why.message()));
        }));
    }

    <T> Mono<T> untilEnded(Mono<T> request) {
        return unless(ended(), request);
    }

    private static <T> Mono<T> unless(Mono<End> ended, Mono<T> request) {
        return Mono.firstWithSignal(
                ended.flatMap(why -> Mono.error(new RaftException.OutcomeUnknown(why.message(), null))), request);
    }

    /** For a stream that cannot continue in another cluster: it ends with the pin, and with the given failure. */
    <T> Flux<T> within(Flux<T> source, Function<End, Mono<RaftException>> failure) {
        return source.onErrorComplete(any -> end != null)
                .takeUntilOther(ended())
                .concatWith(Mono.fromSupplier(() -> end).flatMap(failure).flatMap(Mono::error));
    }

    void identify(@Nullable ClusterId first) {
        id = first;
    }

    void end(End why) {
        end = why;
        ending.emitValue(why, Sinks.EmitFailureHandler.FAIL_FAST);
    }

    /** Null while the pin lasts. */
    @Nullable
    End end() {
        return end;
    }

    Mono<End> ended() {
        return ending.asMono();
    }
}
