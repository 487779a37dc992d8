package io.github.reactiveraft.transport.rsocket.internal.client;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.session.ClusterBinding;
import io.github.reactiveraft.api.session.NodeReport;
import io.github.reactiveraft.transport.rsocket.internal.client.StartQueue.EarlyEnd;
import io.github.reactiveraft.transport.rsocket.internal.connection.DeniedConnection;
import io.github.reactiveraft.transport.rsocket.internal.connection.Endpoint;
import io.github.reactiveraft.transport.rsocket.internal.connection.PeerLink;
import io.github.reactiveraft.transport.rsocket.internal.wire.ClientRequest;
import io.github.reactiveraft.transport.rsocket.internal.wire.ClientRequest.Operation;
import io.netty.channel.ConnectTimeoutException;
import io.rsocket.Payload;
import io.rsocket.RSocket;
import io.rsocket.RSocketErrorException;
import io.rsocket.frame.ErrorFrameCodec;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * Asks the seeds and the known members who they are, and tells the {@link LeaderTracker} where to look. A host name may
 * stand for many nodes, so each of its addresses is asked.
 */
final class NodeDiscovery implements ClusterBinding.Nodes {

    private static final Logger LOG = LoggerFactory.getLogger(NodeDiscovery.class);

    private static final Duration LOOKUP_TIMEOUT = Duration.ofMillis(500);
    private static final int MAX_ADDRESSES_PER_NAME = 16;

    /** After one node has answered, a client that waits for the others keeps its turn to start for so long. */
    private static final Duration LONGEST_IDLE_TURN = StartQueue.TOLERATED_DELAY.plusMillis(100);

    /**
     * Replaces {@link #ANSWER_TIMEOUT} after a survey in which all nodes were too slow. They may be busy with a crowd
     * of clients, and if each of those gave up and connected again, no answer would ever be in time.
     */
    private static final Duration TIMEOUT_OF_BUSY_NODES = Duration.ofSeconds(20);

    private final ClusterLinks links;
    private final ClientSettings settings;
    private final Function<String, Mono<List<InetAddress>>> lookup;
    private volatile Progress progress = new Progress(ANSWER_TIMEOUT);

    /** Where a host without a replica has last said that the replicas are. */
    private volatile List<Endpoint> replicas = List.of();

    /** Of one survey; the next one begins after it has ended. */
    private static final class Progress {
        /** Whether the first node that has answered has sent a report or refused the client. */
        private final Sinks.One<EarlyEnd> firstAnswer = Sinks.one();

        private final Duration timeout;
        private volatile boolean hasTimedOut;
        private volatile boolean hasReport;

        private Progress(Duration timeout) {
            this.timeout = timeout;
        }

        private Progress next() {
            return new Progress(hasTimedOut && !hasReport ? TIMEOUT_OF_BUSY_NODES : ANSWER_TIMEOUT);
        }

        private void onReport(NodeReport report) {
            hasReport = true;
            firstAnswer.tryEmitValue(EarlyEnd.PARTLY_ANSWERED);
        }

        private void onFailure(Throwable failure) {
            if (hasCause(failure, DeniedConnection.class, RaftException.Denied.class, RSocketErrorException.class)) {
                firstAnswer.tryEmitValue(EarlyEnd.REFUSED);
            } else if (hasCause(failure, TimeoutException.class, ConnectTimeoutException.class)) {
                hasTimedOut = true;
            }
        }

        private static boolean hasCause(Throwable failure, Class<?>... types) {
            return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                    .anyMatch(cause -> Stream.of(types).anyMatch(type -> type.isInstance(cause)));
        }
    }

    /** @param lookup finds the addresses of a host name */
    NodeDiscovery(ClusterLinks links, ClientSettings settings, Function<String, Mono<List<InetAddress>>> lookup) {
        this.links = links;
        this.settings = settings;
        this.lookup = lookup;
    }

    @Override
    public Mono<List<String>> addresses() {
        progress = progress.next();
        return Flux.fromIterable(settings.seeds())
                .flatMapSequential(seed -> addressesOf(seed).startWith(seed))
                .concatWith(Flux.defer(
                        () -> Flux.fromIterable(links.tracker().members().all())))
                .concatWith(Flux.fromIterable(links.tracker().hasLeader() ? List.of() : replicas))
                // Any host tells where a group is.
                .concatWith(
                        Flux.fromIterable(links.isShared() ? links.connections().working() : List.of()))
                .map(Endpoint::toString)
                .distinct()
                .collectList();
    }

    /** Empty for the name of one node, which may have an address in each version of IP. */
    private Flux<Endpoint> addressesOf(Endpoint seed) {
        return lookup.apply(seed.host())
                .timeout(LOOKUP_TIMEOUT, links.timers())
                .map(found -> found.stream()
                        .filter(one -> one.getClass() == found.get(0).getClass())
                        .limit(MAX_ADDRESSES_PER_NAME)
                        .map(one -> new Endpoint(one.getHostAddress(), seed.port()))
                        .toList())
                .filter(found -> found.size() > 1)
                .doOnError(failure -> LOG.debug("No addresses: seed={} cause={}", seed, failure.toString()))
                .onErrorComplete()
                .flatMapIterable(found -> found);
    }

    /** Only the first two seeds get a lasting connection for this: the client is about to listen to them. */
    @Override
    public Mono<NodeReport> report(String address) {
        Progress survey = progress;
        return Mono.defer(() -> {
                    Endpoint node = Endpoint.toReach(address);
                    boolean isLinked = links.isShared()
                            || links.connections().isLinked(node)
                            || settings.seeds().stream().limit(2).anyMatch(node::equals);
                    return isLinked ? links.connection(node).flatMap(open -> overLink(node, open)) : once(node);
                })
                .takeUntilOther(longAfterFirstAnswer(survey))
                .doOnNext(survey::onReport)
                .doOnError(survey::onFailure)
                .doOnError(failure -> LOG.debug("No report: node={} cause={}", address, failure.toString()))
                .onErrorComplete()
                .delayUntil(this::findReplicas);
    }

    /** Usually the leader tells the members. Without one, this is how the next survey reaches them. */
    private Mono<?> findReplicas(NodeReport host) {
        if (!host.isOfHostWithoutReplica()
                || host.hasLeader()
                || !links.binding().isBoundTo(host.clusterId())) {
            return Mono.empty();
        }
        return links.reports(
                        Endpoint.toReach(host.address()),
                        links.requests(links.binding().pin()))
                .mapNotNull(LeaderTracker.LeaderReport::members)
                .next()
                .doOnNext(told -> replicas = KnownMembers.endpoints(told, told.voters()))
                .timeout(LOOKUP_TIMEOUT, links.timers())
                .doOnError(failure -> LOG.debug("No replicas: node={} cause={}", host.address(), failure.toString()))
                .onErrorComplete();
    }

    /**
     * A silent node must hold up neither the next client nor, for all the time that a TLS handshake may take, this one.
     * A client that has found its cluster keeps its turn, because it is about to reach the leader.
     */
    private Mono<Long> longAfterFirstAnswer(Progress survey) {
        return survey.firstAnswer
                .asMono()
                .delayElement(LONGEST_IDLE_TURN, links.timers())
                .filter(first -> !links.binding().isSettled())
                .doOnNext(links.connections()::endTurn)
                .then(Mono.delay(ANSWER_TIMEOUT.minus(LONGEST_IDLE_TURN), links.timers()));
    }

    /** Behind a load balancer, another connection may reach a member. Then the one to a non-member is given up. */
    private Mono<NodeReport> overLink(Endpoint node, PeerLink.Open open) {
        return ask(node, open.socket())
                .doOnNext(report -> open.answered())
                .doOnError(NodeDiscovery::isRefusalOfRequest, refusal -> open.answered())
                .flatMap(report -> links.isShared() || isUseful(report)
                        ? Mono.just(report)
                        : once(node)
                                .filter(this::isUseful)
                                .flatMap(other -> askAgainOrClose(node, open.socket(), other))
                                .timeout(LOOKUP_TIMEOUT, links.timers())
                                .onErrorReturn(report)
                                .defaultIfEmpty(report));
    }

    /** The lower error codes are about the connection, and so do not show that it works. */
    private static boolean isRefusalOfRequest(Throwable failure) {
        return failure instanceof RSocketErrorException error && error.errorCode() >= ErrorFrameCodec.APPLICATION_ERROR;
    }

    /** The other connection may have reached the same node, which has just become a member. */
    private Mono<NodeReport> askAgainOrClose(Endpoint node, RSocket socket, NodeReport other) {
        return ask(node, socket).filter(this::isUseful).switchIfEmpty(Mono.fromSupplier(() -> {
            socket.dispose();
            return other;
        }));
    }

    private boolean isUseful(NodeReport report) {
        return report.isMember() && !links.binding().isBoundToOtherThan(report.clusterId());
    }

    private Mono<NodeReport> once(Endpoint node) {
        return Mono.usingWhen(
                links.connections().connect(node),
                socket -> ask(node, socket),
                socket -> Mono.fromRunnable(socket::dispose));
    }

    private Mono<NodeReport> ask(Endpoint node, RSocket socket) {
        String prefix = settings.prefix();
        return socket.requestResponse(ClientRequest.of(Operation.IDENTITY).payload(prefix))
                .map(NodeDiscovery::text)
                .map(text -> NodeReport.parse(node.toString(), text))
                .onErrorResume(failure -> LegacyNodeReport.after(failure, node.toString(), socket, prefix))
                .timeout(progress.timeout, links.timers());
    }

    static String text(Payload payload) {
        try {
            return payload.getDataUtf8();
        } finally {
            payload.release();
        }
    }

    @Override
    public void onSurveyed(List<NodeReport> members, List<NodeReport> others) {
        links.silent().onSurveyed(endpoints(members.stream()));
        links.tracker().onSurveyed(endpoints(members.stream()), endpoints(others.stream()));
        if (members.isEmpty() && others.isEmpty() && !progress.hasTimedOut) {
            links.connections().endTurn(EarlyEnd.REFUSED);
        }
    }

    private static List<Endpoint> endpoints(Stream<NodeReport> reports) {
        return reports.map(report -> Endpoint.toReach(report.address())).toList();
    }

    @Override
    public void onReached() {
        links.connections().onStarted();
    }

    @Override
    public void onLeft(String reason) {
        LOG.warn("{}", reason);
        replicas = List.of();
        links.tracker().forget();
    }
}
