package io.github.reactiveraft.transport.rsocket.internal.client;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.Diagnosis;
import io.github.reactiveraft.api.LeaderChange;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.session.NodeReport;
import io.github.reactiveraft.transport.rsocket.Peers;
import io.github.reactiveraft.transport.rsocket.RSocketRaftClient;
import io.github.reactiveraft.transport.rsocket.RSocketRaftTransport;
import io.github.reactiveraft.transport.rsocket.ScriptedGateway;
import io.github.reactiveraft.transport.rsocket.TextClients;
import io.github.reactiveraft.transport.rsocket.internal.connection.Endpoint;
import io.github.reactiveraft.transport.rsocket.internal.wire.ClientRequest;
import io.github.reactiveraft.transport.rsocket.internal.wire.ClientRequest.Operation;
import io.github.reactiveraft.transport.rsocket.internal.wire.MembersTextCodecTest;
import io.rsocket.Payload;
import io.rsocket.RSocket;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.test.StepVerifier;

/** A client among scripted nodes of several clusters with one name, over real connections. */
class ClientIdentityTest {

    private static final ClusterId OWN = ClusterId.of(1, 1);
    private static final ClusterId OTHER = ClusterId.of(2, 2);

    private final Peers peers = new Peers();
    private final TextClients clients = new TextClients();

    @AfterEach
    void close() {
        clients.close();
        peers.close();
    }

    @Test
    void nodeRefusesEveryRequestForAnotherCluster() {
        ScriptedGateway gateway = member(OWN, 1, "n1");
        Endpoint node = Endpoint.toReach(peers.start("n1", gateway).address());
        ClusterLinks links = new ClusterLinks(ClientSettings.of("orders").withSeeds(List.of(node)), null);
        RSocket socket = socket(links, node);

        for (Operation operation : Operation.values()) {
            ClientRequest request = ClientRequest.of(operation, Bytes.empty());
            String prefix = ClientRequest.prefix("orders", "main");
            Flux<Payload> answers = Flux.mergeDelayError(
                    1,
                    socket.requestResponse(request.payload(prefix + OTHER + "/")),
                    socket.requestStream(ClientRequest.forClusterWithoutId(request.payload(prefix))));
            StepVerifier.create(answers)
                    .expectErrorSatisfies(failure -> assertThat(failure.getSuppressed())
                            .filteredOn(one -> String.valueOf(one.getMessage())
                                    .startsWith("UNAVAILABLE:OTHER_CLUSTER_ID OTHER_CLUSTER n1"))
                            .hasSize(2))
                    .verify(Peers.SOON);
        }
        links.close().block(Peers.SOON);

        assertThat(gateway.tickets).isEmpty();
        assertThat(gateway.readCount).hasValue(0);
    }

    @Test
    void strayAmongTheSeedsGetsNothingEvenDuringAnOutage() {
        ScriptedGateway stray = member(OTHER, 9, "n1");
        RSocketRaftTransport second = peers.start("n2", member(OWN, 1, "n2"));
        RSocketRaftTransport third = peers.start("n3", member(OWN, 1, "n2"));
        RaftClient<String, String, String> client = clients.connect(
                TextClients.describe(peers.start("n1", stray), second, third).timeout(Duration.ofMillis(400)));
        client.submit("a").block(Peers.SOON);

        Mono.when(second.stop(), third.stop()).block(Peers.SOON);

        assertThatThrownBy(() -> client.submit("b").block(Peers.SOON)).isInstanceOf(RaftException.class);
        assertThat(client.clusterIds().blockFirst(Peers.SOON)).isEqualTo(OWN);
        assertThat(stray.tickets).isEmpty();
    }

    @Test
    void firstIdFailsNoCommandAndKeepsTheSession() {
        ScriptedGateway gateway = member(null, 3, "n1");
        RaftClient<String, String, String> client =
                clients.connect(TextClients.describe(peers.start("n1", gateway)).timeout(Duration.ZERO));
        client.submit("a").then(client.leaders().next()).block(Peers.SOON);

        gateway.ids.tryEmitNext(OWN).orThrow();
        client.submit("b").block(Peers.SOON);
        ClusterId id = client.clusterIds().blockFirst(Peers.SOON);
        client.submit("c").block(Peers.SOON);

        assertThat(id).isEqualTo(OWN);
        assertThat(gateway.tickets).extracting(ticket -> ticket.sequence()).containsExactly(1L, 2L, 3L);
    }

    @Test
    void watchFromNowBeginsThoughTheClusterHasJustGotItsId() {
        ScriptedGateway gateway = member(null, 0, null);
        Endpoint node = Endpoint.toReach(peers.start("n1", gateway).address());
        ClusterLinks links = new ClusterLinks(ClientSettings.of("orders").withSeeds(List.of(node)), null);
        WatchCalls watches =
                new WatchCalls(links, links.requests(links.binding().pin()));
        gateway.watching(from -> Flux.just(new Change<>(2, Bytes.empty())));

        // The result of a survey is used for a while, so the client does not know the id when this watch begins.
        Flux<Change<Bytes>> watch = links.binding()
                .settled()
                .then(Mono.fromRunnable(() -> gateway.bootstrap(OWN, "n1")))
                .thenMany(watches.fromNow());

        StepVerifier.create(watch.map(Change::index))
                .expectNext(2L)
                .thenCancel()
                .verify(Peers.SOON);
        links.close().block(Peers.SOON);
    }

    @Test
    void watchThatBeganBeforeTheClientFoundItsClusterShowsNothingOfAnotherOne() {
        List<ScriptedGateway> gateways = List.of(member(null, 0, null), member(null, 0, null), member(null, 0, null));
        List<Endpoint> nodes = IntStream.range(0, 3)
                .mapToObj(i ->
                        Endpoint.toReach(peers.start("n" + i, gateways.get(i)).address()))
                .toList();
        ClusterLinks links = new ClusterLinks(ClientSettings.of("orders").withSeeds(nodes), null);
        WatchCalls watches =
                new WatchCalls(links, links.requests(links.binding().pin()));
        gateways.get(0).watching(from -> {
            gateways.get(1).bootstrap(OWN, "n1");
            gateways.get(2).bootstrap(OWN, "n1");
            return Flux.just(new Change<>(2, Bytes.empty()));
        });

        StepVerifier.create(watches.fromNow())
                .expectError(RaftException.Unavailable.class)
                .verify(Peers.SOON);
        links.close().block(Peers.SOON);
    }

    @Test
    void nodeThatBecomesAMemberDuringASurveyKeepsItsConnection() {
        ScriptedGateway gateway = member(null, 0, null);
        AtomicInteger reportCount = new AtomicInteger();
        gateway.beforeDiagnosis = () -> {
            if (reportCount.incrementAndGet() == 2) {
                gateway.bootstrap(OWN, "n1");
            }
        };
        Endpoint node = Endpoint.toReach(peers.start("n1", gateway).address());
        ClusterLinks links = new ClusterLinks(ClientSettings.of("orders").withSeeds(List.of(node)), null);
        RSocket first = socket(links, node);

        links.binding().bound().block(Peers.SOON);

        assertThat(socket(links, node)).isSameAs(first);
        assertThat(first.isDisposed()).isFalse();
        links.close().block(Peers.SOON);
    }

    @Test
    void clientFollowsTheClusterThatReplacesItsOwn() {
        Sinks.Empty<Void> received = Sinks.empty();
        RSocketRaftTransport first = peers.start(
                "n1",
                member(OWN, 9, "n1")
                        .submitting((ticket, command) ->
                                Mono.<Bytes>never().doOnSubscribe(any -> received.tryEmitEmpty())));
        RaftClient<String, String, String> client = clients.connect(TextClients.describe(first));
        CompletableFuture<?> watch = client.watch(1).next().toFuture();
        CompletableFuture<?> inFlight = client.submit("a").toFuture();
        received.asMono().block(Peers.SOON);
        ScriptedGateway next = member(OTHER, 1, "n1");

        replace(first, next);

        assertThat(inFlight)
                .failsWithin(Peers.SOON)
                .withThrowableThat()
                .withCauseInstanceOf(RaftException.OutcomeUnknown.class);
        assertThat(watch)
                .failsWithin(Peers.SOON)
                .withThrowableThat()
                .withCauseInstanceOf(RaftException.ForeignPosition.class);
        assertThat(client.clusterIds().blockFirst(Peers.SOON)).isEqualTo(OTHER);
        assertThat(client.leaders().filter(told -> told.term() == 1).blockFirst(Peers.SOON))
                .isEqualTo(new LeaderChange(1, Optional.of(NodeId.of("n1"))));
        assertThat(client.submit("b").block(Peers.SOON)).isEqualTo("b");
        assertThat(next.tickets).hasSize(1);
        assertThat(next.watched).isEmpty();
    }

    @Test
    void watchEndsAsCompactedAfterARestore() {
        RSocketRaftTransport first = peers.start("n1", member(OWN, 9, "n1"));
        RaftClient<String, String, String> client = clients.connect(TextClients.describe(first));
        CompletableFuture<?> watch = client.watch(5).next().toFuture();
        client.submit("a").block(Peers.SOON);
        ScriptedGateway next =
                member(OTHER, 1, "n1").watching(from -> Flux.error(new RaftException.Compacted("gone", 700)));
        next.identity = ClusterIdentity.restored(OTHER, OWN);

        replace(first, next);

        assertThat(watch)
                .failsWithin(Peers.SOON)
                .withThrowableThat()
                .havingCause()
                .isInstanceOfSatisfying(
                        RaftException.Compacted.class,
                        gone -> assertThat(gone.availableFrom()).isEqualTo(700));
    }

    @Test
    void pinnedClientNamesBothIds() {
        ScriptedGateway gateway = member(OTHER, 1, "n1");
        RaftClient<String, String, String> client =
                clients.connect(TextClients.describe(peers.start("n1", gateway)).clusterId(OWN));

        for (Mono<?> call : List.of(
                client.submit("a"),
                client.read("a"),
                client.watch(1).next(),
                client.admin().diagnose(),
                client.admin().takeSnapshot())) {
            assertThatThrownBy(() -> call.block(Peers.SOON))
                    .isInstanceOf(RaftException.Rejected.class)
                    .hasMessageContainingAll(OWN.toString(), OTHER.toString());
        }
        assertThat(gateway.tickets).isEmpty();
    }

    @Test
    void nonMemberIsAskedOnlyIfNoMemberAnswers() {
        RSocketRaftTransport waiting = peers.start("n4", waitingNode());
        RSocketRaftTransport member = peers.start("n1", member(OWN, 1, null));
        RaftClient<String, String, String> client = clients.connect(TextClients.describe(waiting, member));

        Diagnosis withMember = client.admin().diagnose().block(Peers.SOON);
        member.stop().block(Peers.SOON);

        assertThat(withMember).isEqualTo(MembersTextCodecTest.DIAGNOSIS);
        assertThat(client.admin().diagnose().map(Diagnosis::cause).block(Peers.SOON))
                .isEqualTo(Diagnosis.Cause.NOT_ADDED);
    }

    @Test
    void nameOfManyNodesDoesNotStickToOneThatWaits() throws IOException {
        try {
            new ServerSocket(0, 1, InetAddress.getAllByName("127.0.0.2")[0]).close();
        } catch (BindException onlyOne) {
            Assumptions.abort("127.0.0.1 is the only loopback address, as on macOS");
        }
        int port = Endpoint.toReach(peers.start("n4", waitingNode()).address()).port();
        peers.start(RSocketRaftTransport.listening("127.0.0.2:" + port), Peers.node("n1"), member(OWN, 1, "n1"));
        List<InetAddress> pods =
                List.of(InetAddress.getAllByName("127.0.0.1")[0], InetAddress.getAllByName("127.0.0.2")[0]);
        ClientSettings settings = ClientSettings.of("orders").withSeeds(List.of(new Endpoint("localhost", port)));
        ClusterLinks links = new ClusterLinks(settings, null, host -> Mono.just(pods));

        links.binding().settled().block(Peers.SOON);
        NodeReport best = links.binding().bestInformed().block(Peers.SOON);
        Endpoint target = links.tracker().target().endpoint();
        links.close().block(Peers.SOON);

        assertThat(requireNonNull(best).node()).isEqualTo("n1");
        assertThat(target).isEqualTo(new Endpoint("127.0.0.2", port));
    }

    @Test
    void releasedRecipeClientIsToldThatItsSessionIsNoLogIndex() {
        RaftClient<String, String, String> client =
                clients.connect(TextClients.describe(peers.start("n1", member(OWN, 1, "n1"))));
        long session = (1L << 62) + 5;

        StepVerifier.create(client.watch("session/" + session, session + 1))
                .expectError(RaftException.Compacted.class)
                .verify(Peers.SOON);
    }

    private static RSocket socket(ClusterLinks links, Endpoint node) {
        return links.connection(node).blockOptional(Peers.SOON).orElseThrow().socket();
    }

    private static ScriptedGateway member(@Nullable ClusterId id, long term, @Nullable String leader) {
        ScriptedGateway gateway = new ScriptedGateway(7);
        if (id != null) {
            gateway.ids.tryEmitNext(id).orThrow();
        }
        gateway.leaders
                .tryEmitNext(new LeaderChange(term, Optional.ofNullable(leader).map(NodeId::of)))
                .orThrow();
        return gateway;
    }

    private static ScriptedGateway waitingNode() {
        ScriptedGateway gateway = member(null, 0, null);
        gateway.diagnosis = new Diagnosis(Diagnosis.Cause.NOT_ADDED, List.of(), "n4 waits to be added");
        return gateway;
    }

    private void replace(RSocketRaftTransport node, ScriptedGateway next) {
        node.stop().block(Peers.SOON);
        peers.start(RSocketRaftTransport.listening(node.address()), Peers.node("n1"), next);
    }

    @Test
    void aClientWithAnotherClusterNameIsToldTheRightOne() {
        String seed = peers.start("n1", member(OWN, 1, "n1")).address();
        RaftClient<String, String, String> client =
                clients.connect(RSocketRaftClient.of(TextClients.TEXT, "tally").seeds(seed));

        assertThatThrownBy(() -> client.submit("a").block(Peers.SOON))
                .isInstanceOf(RaftException.Rejected.class)
                .hasMessageStartingWith(seed + " belongs to the cluster named orders, group main: correct");
    }
}
