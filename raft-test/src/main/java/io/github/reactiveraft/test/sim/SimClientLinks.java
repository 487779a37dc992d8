package io.github.reactiveraft.test.sim;

import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.ReadToken;
import io.github.reactiveraft.api.internal.FailureReason;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.session.ClusterBinding;
import io.github.reactiveraft.api.session.ClusterPin;
import io.github.reactiveraft.api.session.NodeReport;
import io.github.reactiveraft.api.spi.ClientGateway;
import io.github.reactiveraft.test.sim.ClientCall.Question;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/** The nodes that a simulated client knows, and the one that it asks next. They outlast a change of its cluster. */
final class SimClientLinks implements ClusterBinding.Nodes {

    private static final int STAY_QUESTION_COUNT = 50;
    private static final Duration KEEP_ALIVE_CHECK = Duration.ofSeconds(4);
    private static final Duration START_CHECK = Duration.ofMillis(5);
    private static final Duration LONGEST_START = Duration.ofMillis(80);

    private final SimNetwork network;
    private final NodeId client;
    private final String group;
    private final List<NodeId> members;
    private final RandomGenerator random;
    private final ClusterBinding binding;
    private int turn;
    private @Nullable LongSupplier watchStart;

    /** @param group empty unless the nodes are hosts */
    SimClientLinks(SimNetwork network, NodeId client, List<NodeId> members, String group) {
        this.group = group;
        this.network = network;
        this.client = client;
        this.members = members;
        this.random = network.simulation().random("links of " + client + group);
        this.turn = random.nextInt(members.size());
        this.binding = new ClusterBinding(this, null, network.simulation().scheduler());
        network.join(client, members);
    }

    /** At the node's end. Throws if a host does not serve the group. */
    ClientGateway gateway(SimTransport server) {
        return server.clients(group);
    }

    /** On hosts only: a client of single nodes knows no names. */
    void bind(ReadToken token) {
        if (!group.isEmpty()) {
            token.bindTo("simulated", group);
        }
    }

    /** From now on, a watch without a position begins after the index that this supplies. */
    void beginWatchesAfter(LongSupplier index) {
        watchStart = index;
    }

    /** What a member does for a watch that is subscribed to now. */
    Function<ClientGateway, Flux<Change<Bytes>>> watchFromNow() {
        if (watchStart == null) {
            return ClientGateway::watch;
        }
        long fromIndex = watchStart.getAsLong() + 1;
        // If the member has started from a later snapshot, watch from now: the entries in between are no commands.
        return gateway -> gateway.watch(fromIndex)
                .switchOnFirst((first, changes) ->
                        first.getThrowable() instanceof RaftException.Compacted ? gateway.watch() : changes);
    }

    ClusterBinding binding() {
        return binding;
    }

    @Override
    public Mono<List<String>> addresses() {
        return Mono.just(members.stream().map(NodeId::value).toList());
    }

    @Override
    public Mono<NodeReport> report(String address) {
        NodeId node = NodeId.of(address);
        return call(node, new Question<>("identity", true, server -> NodeReport.of(node, gateway(server))))
                .timeout(ANSWER_TIMEOUT, Mono.empty(), network.simulation().scheduler())
                .onErrorComplete(RaftException.class);
    }

    /** At the node's end: returns its gateway, or throws if the request is pinned to another cluster. */
    ClientGateway admitted(NodeId node, ClientGateway gateway, @Nullable ClusterId wanted) {
        ClusterId own = NodeReport.clusterIdOf(gateway);
        if (!Objects.equals(own, wanted)) {
            throw FailureReason.OTHER_CLUSTER_ID.attachTo(
                    new RaftException.Unavailable("Other cluster: " + ClusterPin.refusal(node.value(), own, wanted)));
        }
        if (own == null && binding.isBoundTo(null) && NodeReport.hasLeader(gateway)) {
            gateway.knownMembers()
                    .onErrorComplete(RaftException.class)
                    .subscribe(this::onMembers)
                    .dispose();
        }
        return gateway;
    }

    /**
     * Tells the binding who the members are, which a real client learns from its leader. When a cluster without an id
     * gets one, the binding recognises by these members that it is still the same cluster.
     */
    private void onMembers(Members told) {
        SortedMap<NodeId, String> addresses = new TreeMap<>();
        told.voters().forEach(voter -> addresses.put(voter, voter.value()));
        told.learners().forEach(learner -> addresses.put(learner, learner.value()));
        binding.onMembers(new Members(told.voters(), told.learners(), addresses, told.version()));
    }

    <T> Mono<T> call(NodeId node, Question<T> question) {
        return Mono.create(sink -> new ClientCall<>(network, client, node, question, sink).start());
    }

    /**
     * Waits for as long as the call is under way, as on a connection that lives. After each interval, it fails with a
     * {@code TimeoutException} if a message of the call was lost, or if the node is silent.
     */
    <T> Mono<T> callPatiently(NodeId node, Question<T> question, Duration interval, Scheduler timers) {
        return Mono.defer(() -> {
            AtomicReference<ClientCall<T>> made = new AtomicReference<>();
            Flux<Long> inVain = Mono.delay(interval, timers)
                    .repeat()
                    .filter(check -> !isUnderWay(Objects.requireNonNull(made.get())));
            return Mono.<T>create(sink -> {
                        ClientCall<T> call = new ClientCall<>(network, client, node, question, sink);
                        made.set(call);
                        call.start();
                    })
                    .timeout(inVain);
        });
    }

    private boolean isUnderWay(SimCall call) {
        return !call.isLost()
                && sendsKeepAlives(call.to())
                && !call.there().isClogged()
                && !call.back().isClogged();
    }

    /** Fails once a node has missed its keep-alives for a while, as a real connection does. */
    Mono<Void> deadConnection(NodeId node) {
        return Flux.interval(KEEP_ALIVE_CHECK, network.simulation().scheduler())
                .map(tick -> sendsKeepAlives(node))
                .buffer(2, 1)
                .filter(lately -> !lately.contains(true))
                .next()
                .then(Mono.error(() -> new RaftException.Unavailable(node + " was silent for too long")));
    }

    private boolean sendsKeepAlives(NodeId node) {
        SimTransport server = network.server(node);
        return server != null && !server.isPaused() && network.canCall(client, node);
    }

    /** Completes when the nodes of a new cluster have started, as a real client's {@code connect()} would. */
    Mono<Void> started() {
        return Mono.defer(() -> network.simulation().elapsed().compareTo(LONGEST_START) < 0
                        && members.stream().anyMatch(member -> network.server(member) == null)
                ? Mono.delay(START_CHECK, network.simulation().scheduler()).then(started())
                : Mono.empty());
    }

    boolean knows(NodeId node) {
        return members.contains(node);
    }

    /** Whether the bandwidth to or from any node is limited. */
    boolean isNarrow() {
        return members.stream()
                .anyMatch(node ->
                        linkTo(node).isNarrow() || network.link(node, client).isNarrow());
    }

    SimLink linkTo(NodeId node) {
        return network.link(client, node);
    }

    NodeId choose() {
        if (random.nextInt(STAY_QUESTION_COUNT) == 0) {
            turn = random.nextInt(members.size());
        }
        return members.get(turn);
    }

    /** Chooses a running member for a call that is not repeated, as a real client has no connection to a dead one. */
    NodeId chooseRunning() {
        NodeId chosen = choose();
        return network.server(chosen) != null
                ? chosen
                : members.stream()
                        .filter(member -> network.server(member) != null)
                        .findFirst()
                        .orElse(chosen);
    }

    void passOver(NodeId chosen, Throwable failure) {
        boolean isOfNoUse =
                failure instanceof RaftException.Unavailable || failure instanceof RaftException.OutcomeUnknown;
        if (isOfNoUse && members.get(turn).equals(chosen)) {
            turn = (turn + 1) % members.size();
        }
        if (isOfNoUse && FailureReason.OTHER_CLUSTER_ID.isReasonOf(failure)) {
            binding.check();
        }
    }
}
