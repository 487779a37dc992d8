package io.github.reactiveraft.transport.rsocket.internal.client;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.session.NodeReport;
import io.github.reactiveraft.transport.rsocket.Peers;
import io.github.reactiveraft.transport.rsocket.internal.connection.Endpoint;
import io.github.reactiveraft.transport.rsocket.internal.connection.PeerLink;
import io.github.reactiveraft.transport.rsocket.internal.wire.ClientRequest.Operation;
import io.netty.util.NetUtil;
import io.rsocket.util.DefaultPayload;
import java.net.InetAddress;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** How a client finds out who its nodes are. */
class NodeDiscoveryTest {

    private final ScriptedCluster cluster = new ScriptedCluster();
    private final ScriptedMember first = cluster.first;
    private final ScriptedMember second = cluster.second;

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void nodeWithAnAddressInEachVersionOfIpIsAskedOnce() {
        List<InetAddress> found = List.of(NetUtil.LOCALHOST4, NetUtil.LOCALHOST6);
        ClientSettings settings = ScriptedMember.seeds()
                .withSeeds(List.of(new Endpoint("localhost", first.endpoint().port())));
        NodeDiscovery discovery = new NodeDiscovery(cluster.connect(first), settings, host -> Mono.just(found));

        assertThat(discovery.addresses().block(Peers.SOON))
                .containsExactly(
                        settings.seeds().get(0).toString(), first.endpoint().toString());
    }

    @Test
    void hostOfAnotherClusterIsNotAskedWhereTheReplicasAre() {
        second.answers(Operation.IDENTITY, "n2 " + ClusterId.of(2, 2) + " 0 group=5");
        second.reports("0", "0\nn2 voter " + second.endpoint());
        NodeDiscovery discovery = discovery(cluster.connect(first));

        NodeReport report = discovery.report(second.endpoint().toString()).block(Peers.SOON);

        assertThat(requireNonNull(report).node()).isEqualTo("n2");
        assertThat(second.asked).containsOnly(Operation.IDENTITY);
        assertThat(discovery.addresses().block(Peers.SOON))
                .containsExactly(first.endpoint().toString());
    }

    @Test
    void nodeOfAnEarlyReleaseIsKnownByItsLeader() {
        first.refuses(Operation.IDENTITY, "REJECTED Unknown route; there are raft/v1/orders/main/[submit, leaders]");
        first.reports("1 n1 " + first.endpoint(), "");

        assertThat(cluster.connect(first).binding().isBoundTo(null)).isTrue();
    }

    @Test
    void refusalOfTheQuestionProvesThatAConnectionWorks() {
        second.refuses(Operation.IDENTITY, "UNAVAILABLE not now");

        assertThat(isProvenBySurvey()).isTrue();
        assertThat(second.asked).containsOnly(Operation.IDENTITY);
    }

    @Test
    void unreadableReportDoesNotProveThatAConnectionWorks() {
        second.answers(Operation.IDENTITY, "unreadable");

        assertThat(isProvenBySurvey()).isFalse();
    }

    @Test
    void errorOfTheConnectionDoesNotProveThatItWorks() {
        second.answers(Operation.IDENTITY, any -> Mono.<String>never().doOnSubscribe(begun -> second.breakOff()));

        assertThat(isProvenBySurvey()).isFalse();
    }

    @Test
    void memberThatAnswersOverItsLinkIsNotAskedOverAnotherConnection() {
        ClusterLinks links = cluster.connect(first);
        links.connection(second.endpoint()).block(Peers.SOON);

        discovery(links).report(second.endpoint().toString()).block(Peers.SOON);

        assertThat(second.asked).containsExactly(Operation.IDENTITY);
    }

    /** The second case is a node that has fallen back to a term which the client knows to be over. */
    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void firstIdIsNotTakenFromANodeThatDoesNotReportThePresentLeader(int reportCount) {
        Sinks.One<String> id = Sinks.one();
        Sinks.Empty<Void> left = Sinks.empty();
        first.answers(Operation.IDENTITY, "n1 - 3 member led");
        first.streams(
                Operation.IDENTITY, id.asMono().map(DefaultPayload::create).flux());
        first.streams(
                Operation.LEADERS,
                Flux.just(5, 3)
                        .take(reportCount)
                        .map(term -> DefaultPayload.create(term + " n1 " + first.endpoint()))
                        .doOnComplete(() -> id.tryEmitValue(ScriptedMember.ID.toString()))
                        .concatWith(Mono.never())
                        .doOnCancel(left::tryEmitEmpty));

        ClusterLinks links = cluster.connect(first);
        left.asMono().block(Peers.SOON);

        assertThat(links.binding().isBoundTo(null)).isTrue();
    }

    private boolean isProvenBySurvey() {
        ClusterLinks links = cluster.connect(first);
        PeerLink.Open open = requireNonNull(links.connection(second.endpoint()).block(Peers.SOON));

        assertThat(discovery(links).report(second.endpoint().toString()).block(Peers.SOON))
                .isNull();
        return open.hasAnswered();
    }

    private NodeDiscovery discovery(ClusterLinks links) {
        return new NodeDiscovery(links, ScriptedMember.seeds(first), host -> Mono.empty());
    }
}
