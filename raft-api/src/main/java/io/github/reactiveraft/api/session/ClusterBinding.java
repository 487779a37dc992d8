package io.github.reactiveraft.api.session;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.session.ClusterSelector.Cluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.publisher.Sinks.EmitFailureHandler;
import reactor.core.scheduler.Scheduler;

/**
 * The cluster that a client in another process works with. In a survey, the client asks all nodes that it knows for a
 * {@link NodeReport}: before its first request, and whenever its gateway suspects another cluster. For any thread,
 * unless a method says otherwise; decisions are made on the thread of the timers.
 */
public final class ClusterBinding {

    /** The result of a survey is used for so long. */
    private static final Duration SURVEY_PAUSE = Duration.ofMillis(100);

    private final Nodes nodes;
    private final @Nullable ClusterId pinned;
    private final Scheduler timers;
    private final ClusterSelector choice = new ClusterSelector();
    private final Sinks.Many<State> states = Sinks.many().replay().latest();
    private final Sinks.Empty<Void> closing = Sinks.empty();
    private volatile State state;
    private volatile @Nullable Survey survey;

    /** How a gateway reaches the nodes. */
    public interface Nodes {

        /** A node that has not answered so long after it was asked is left out of a survey, unless all are as slow. */
        Duration ANSWER_TIMEOUT = Duration.ofSeconds(2);

        /** The addresses to ask in a survey, the preferred ones first. */
        Mono<List<String>> addresses();

        /** Asks one node once; empty if it cannot be reached, or does not answer in time. */
        Mono<NodeReport> report(String address);

        /**
         * Tells the result of a survey, on the thread of the timers.
         *
         * @param members those of the client's cluster
         * @param others all other nodes that have answered
         */
        default void onSurveyed(List<NodeReport> members, List<NodeReport> others) {}

        /** A survey is over, and some node has answered; on the thread of the timers. */
        default void onReached() {}

        /** The client has left its cluster, so it must forget that one's leader; on the thread of the timers. */
        default void onLeft(String reason) {}
    }

    private static final class NoNodes implements Nodes {
        @Override
        public Mono<List<String>> addresses() {
            return Mono.just(List.of());
        }

        @Override
        public Mono<NodeReport> report(String address) {
            return Mono.empty();
        }
    }

    /**
     * @param isBound whether a node of the pin's cluster has answered
     * @param refusal why requests fail, if a pinned client finds only another cluster
     */
    private record State(
            ClusterPin pin, boolean isBound, @Nullable String refusal) {}

    /** The answers so far, in the order of the addresses; it completes after the decision. */
    private static final class Survey {
        private final Sinks.Many<List<NodeReport>> answers =
                Sinks.many().replay().latest();
        private volatile @Nullable Duration endedAt;
    }

    /**
     * Asks nobody before it is used.
     *
     * @param pinned the only cluster to work with; null to follow a cluster that replaces the first one
     * @param timers of one thread
     */
    public ClusterBinding(Nodes nodes, @Nullable ClusterId pinned, Scheduler timers) {
        this.nodes = nodes;
        this.pinned = pinned;
        this.timers = timers;
        this.state = new State(new ClusterPin(this, pinned), false, null);
        states.emitNext(state, EmitFailureHandler.FAIL_FAST);
    }

    /** For a gateway that chooses the cluster itself, and tells its ids. */
    static ClusterBinding following(Flux<ClusterId> ids, Scheduler timers) {
        ClusterBinding binding = new ClusterBinding(new NoNodes(), null, timers);
        // A gateway that fails here tells the cause to each request, too.
        ids.onErrorComplete(RaftException.class)
                .takeUntilOther(binding.closing.asMono())
                .subscribe(binding::onTold);
        return binding;
    }

    /** False for such a gateway, which does not end its requests with a pin. */
    boolean isGatewayPinned() {
        return !(nodes instanceof NoNodes);
    }

    private void onTold(ClusterId id) {
        ClusterId own = pin().id();
        if (own == null) {
            bind(id);
        } else if (!own.equals(id)) {
            leaveFor(new Cluster(id, List.of()));
        }
    }

    /** The pin for new requests. */
    public ClusterPin pin() {
        return state.pin();
    }

    Flux<ClusterPin> pins() {
        return states.asFlux().map(State::pin).distinctUntilChanged();
    }

    /** The id, now and at every change; fails if a pinned client finds only another cluster. */
    Flux<ClusterId> ids() {
        return states.asFlux()
                .<ClusterId>handle((now, sink) -> {
                    ClusterId id = now.pin().id();
                    if (now.refusal() != null) {
                        sink.error(new RaftException.Rejected(now.refusal(), null));
                    } else if (now.isBound() && id != null) {
                        sink.next(id);
                    }
                })
                .distinctUntilChanged()
                .onBackpressureLatest();
    }

    /** Whether the client works with the cluster of this id, or with one without an id if it is null. */
    public boolean isBoundTo(@Nullable ClusterId id) {
        return isSettled() && Objects.equals(pin().id(), id);
    }

    /** Whether the client works with any cluster but that one. */
    public boolean isBoundToOtherThan(@Nullable ClusterId id) {
        return isSettled() && !Objects.equals(pin().id(), id);
    }

    /** The leader of the client's cluster has told the members; on the thread of the timers. */
    public void onMembers(Members members) {
        choice.onMembers(members);
    }

    /** The client's cluster has told an id, perhaps its first; on the thread of the timers. */
    public void onOwnId(ClusterId id) {
        if (isBoundTo(null)) {
            bind(id);
        }
    }

    /** Whether the client has found the cluster that it works with. */
    public boolean isSettled() {
        State now = state;
        return now.isBound() && now.refusal() == null;
    }

    /** Completes when the client has found its cluster, however long that takes. */
    public Mono<Void> bound() {
        return states.asFlux().filter(State::isBound).next().then();
    }

    /**
     * Completes when the client is bound, or a survey has found no cluster. Fails with {@link RaftException.Rejected}
     * if a pinned client finds only another one.
     */
    public Mono<Void> settled() {
        return Mono.defer(() -> isSettled()
                ? Mono.empty()
                : answers().takeUntil(any -> isSettled()).then(Mono.defer(() -> {
                    String refusal = state.refusal();
                    return refusal == null ? Mono.empty() : Mono.error(new RaftException.Rejected(refusal, null));
                })));
    }

    /**
     * The node that knows most about the cluster: a member with a leader, else any member, else a node that is not of
     * another cluster. Empty if none of these answers.
     */
    public Mono<NodeReport> bestInformed() {
        return answers()
                .takeUntil(reports -> reports.stream().anyMatch(one -> isOwnMember(one) && one.hasLeader()))
                .last(List.of())
                .flatMap(reports -> Mono.justOrEmpty(reports.stream()
                        .filter(one -> isOwnMember(one) || (!one.isMember() && !isOfOtherCluster(one)))
                        .max(Comparator.comparing(this::isOwnMember)
                                .thenComparing(one -> !one.isOfHostWithoutReplica())
                                .thenComparing(NodeReport::hasLeader)
                                .thenComparingInt(one -> one.isMember() ? 0 : one.voterCount()))));
    }

    private boolean isOwnMember(NodeReport report) {
        return report.isMember() && isBoundTo(report.clusterId());
    }

    private boolean isOfOtherCluster(NodeReport report) {
        ClusterId own = pin().id();
        return own != null && report.clusterId() != null && !own.equals(report.clusterId());
    }

    /** Starts a survey, unless one is under way or has just ended. */
    public void check() {
        currentSurvey();
    }

    /** Likewise, if the client has not found its cluster. */
    public void checkUnlessSettled() {
        if (!isSettled()) {
            check();
        }
    }

    private Flux<List<NodeReport>> answers() {
        return Flux.defer(() -> currentSurvey().answers.asFlux());
    }

    private Survey currentSurvey() {
        Survey next = new Survey();
        synchronized (this) {
            Survey last = survey;
            Duration endedAt = last == null ? null : last.endedAt;
            if (last != null && (endedAt == null || now().minus(endedAt).compareTo(SURVEY_PAUSE) < 0)) {
                return last;
            }
            survey = next;
        }
        Mono.defer(nodes::addresses)
                .flatMapMany(this::ask)
                .takeUntilOther(closing.asMono())
                .doOnTerminate(() -> next.endedAt = now())
                .subscribe(
                        reports -> next.answers.emitNext(reports, EmitFailureHandler.FAIL_FAST),
                        failure -> next.answers.emitError(failure, EmitFailureHandler.FAIL_FAST),
                        () -> next.answers.emitComplete(EmitFailureHandler.FAIL_FAST));
        return next;
    }

    private Flux<List<NodeReport>> ask(List<String> addresses) {
        Comparator<NodeReport> order = Comparator.comparingInt(report -> addresses.indexOf(report.address()));
        List<NodeReport> reports = new ArrayList<>();
        return Flux.fromIterable(addresses)
                .flatMap(nodes::report)
                .publishOn(timers)
                .doOnNext(report -> {
                    reports.add(report);
                    reports.sort(order);
                    onAnswer(reports, addresses.size());
                })
                .map(report -> List.copyOf(reports))
                .doOnComplete(() -> onAllAnswers(reports, addresses.size()));
    }

    /** Requests need not wait for nodes whose answers cannot change the choice. */
    private void onAnswer(List<NodeReport> reports, int addressCount) {
        if (!isSettled()) {
            ClusterSelector.clusters(reports).stream()
                    .filter(one -> pinned == null ? one.isMajorityOf(addressCount) : Objects.equals(pinned, one.id()))
                    .findFirst()
                    .ifPresent(own -> {
                        begin(own);
                        tell(reports);
                    });
        }
    }

    private void onAllAnswers(List<NodeReport> reports, int addressCount) {
        List<Cluster> clusters = ClusterSelector.clusters(reports);
        if (!state.isBound()) {
            ClusterSelector.first(reports).ifPresent(first -> {
                if (pinned == null || Objects.equals(pinned, first.id())) {
                    begin(first);
                } else if (first.isMajorityOf(addressCount) && (first.id() != null || first.hasLeader())) {
                    leaveFor(first);
                }
            });
        } else if (pin().id() == null) {
            choice.withFirstId(clusters).ifPresent(own -> bind(own.id()));
        }
        if (state.isBound() || pinned != null) {
            choice.onSurvey(pin().id(), clusters, now()).ifPresent(this::leaveFor);
        }
        if (!reports.isEmpty()) {
            nodes.onReached();
        }
        tell(reports);
    }

    private void tell(List<NodeReport> reports) {
        nodes.onSurveyed(
                reports.stream().filter(this::isOwnMember).toList(),
                reports.stream().filter(one -> !isOwnMember(one)).toList());
    }

    private void begin(Cluster own) {
        choice.begin(own);
        bind(own.id());
    }

    private void bind(@Nullable ClusterId id) {
        pin().identify(id);
        publish(new State(pin(), true, null));
    }

    private void leaveFor(Cluster other) {
        State last = state;
        if (last.refusal() != null) {
            return;
        }
        String found = ClusterPin.describe(other.id());
        String message;
        State next;
        if (pinned == null) {
            message = "The client has left " + ClusterPin.describe(last.pin().id()) + ", because " + found
                    + " has replaced it";
            choice.begin(other);
            next = new State(new ClusterPin(this, other.id()), true, null);
        } else {
            message = "This client is pinned to cluster " + pinned + ", but the nodes that answer belong to " + found
                    + ": check the seeds, or configure the new id if the cluster was replaced on purpose";
            next = new State(new ClusterPin(this, pinned), last.isBound(), message);
        }
        nodes.onLeft(message);
        // Whoever reacts to the end of the old pin must find the new one, and its id.
        publish(next);
        last.pin().end(new ClusterPin.End(message, other.isRestored(), pinned != null));
    }

    private void publish(State next) {
        state = next;
        states.emitNext(next, EmitFailureHandler.FAIL_FAST);
    }

    Scheduler timers() {
        return timers;
    }

    private Duration now() {
        return Duration.ofNanos(timers.now(TimeUnit.NANOSECONDS));
    }

    /** Ends the survey that is under way, and all later ones at once. */
    void close() {
        closing.emitEmpty(EmitFailureHandler.FAIL_FAST);
    }
}
