package io.github.reactiveraft.system.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.Diagnosis;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftException.Denied;
import io.github.reactiveraft.api.RaftException.Denied.Reason;
import io.github.reactiveraft.api.model.Incarnation;
import io.github.reactiveraft.api.model.RaftRequest;
import io.github.reactiveraft.api.model.RaftResponse;
import io.github.reactiveraft.api.model.Sender;
import io.github.reactiveraft.api.spi.LocalNode;
import io.github.reactiveraft.api.spi.PeerException;
import io.github.reactiveraft.api.spi.PeerReply;
import io.github.reactiveraft.examples.support.Guide;
import io.github.reactiveraft.transport.rsocket.RSocketRaftTransport;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** A member speaks and answers only as the node in its certificate. */
class MemberIdentityTest extends SecuredFixture {

    private final List<String> heard = new CopyOnWriteArrayList<>();

    private RSocketRaftTransport open(String name, RSocketRaftTransport transport) {
        closing.push(transport.stop());
        LocalNode local = new LocalNode("tally", "main", new Sender(NodeId.of(name), Incarnation.of(1)), 4_096, 16_384);
        transport
                .start(local, (from, request) -> {
                    heard.add(from.node().value());
                    return Mono.just(new RaftResponse.PreVoteReply(1, true));
                })
                .block(LIMIT);
        return transport;
    }

    /** By customizers, because with {@code tls} a transport does not start with another's certificate. */
    private RSocketRaftTransport showing(String owner) throws IOException {
        File certificate = guide.file(owner + "/cert.pem").toFile();
        File key = guide.file(owner + "/key.pem").toFile();
        SslContext server = SslContextBuilder.forServer(certificate, key).build();
        SslContext client = SslContextBuilder.forClient()
                .keyManager(certificate, key)
                .trustManager(guide.file("ca1.pem").toFile())
                .endpointIdentificationAlgorithm(null)
                .build();
        return listening()
                .server(tcp -> tcp.secure(tls -> tls.sslContext(server)))
                .client(tcp -> tcp.secure(tls -> tls.sslContext(client)));
    }

    private static Mono<PeerReply> call(RSocketRaftTransport from, String name, RSocketRaftTransport at) {
        from.locate(NodeId.of(name), at.address());
        return from.peer(NodeId.of(name)).call(new RaftRequest.GetStatus());
    }

    @ParameterizedTest
    @CsvSource({
        "n3, true, WRONG_IDENTITY",
        "n2, issue ca1 n2, WRONG_IDENTITY",
        "n2, issue ca1 n2 -addext subjectAltName=URI:urn:raft:other:n2, WRONG_IDENTITY",
        "n2, new_ca evil; member evil n2, UNTRUSTED_CERTIFICATE"
    })
    void wrongCertificateNeitherSpeaksNorAnswers(String owner, String commands, Reason reason) throws IOException {
        guide.run(commands);

        assertShutOut(owner, reason);
    }

    @Test
    void expiredCertificateNeitherSpeaksNorAnswers() throws IOException {
        guide.expire("n2", Instant.parse("2021-01-01T00:00:00Z"));

        assertShutOut("n2", Reason.EXPIRED_CERTIFICATE);
    }

    private void assertShutOut(String owner, Reason reason) throws IOException {
        RSocketRaftTransport honest = open("n1", listening().tls(guide.tls("n1")));
        RSocketRaftTransport impostor = open("n2", showing(owner));

        assertThatThrownBy(() -> call(impostor, "n1", honest).block(LIMIT)).isInstanceOf(PeerException.class);
        assertThat(honest.security().refusals(reason)).isOne();
        assertDenied(call(honest, "n2", impostor).onErrorMap(MemberIdentityTest::denial), reason);
        assertThat(honest.security().refusals(reason)).isEqualTo(2);
        assertThat(heard).isEmpty();
        assertThatThrownBy(() -> open("n2", listening().tls(guide.tls(owner))))
                .isInstanceOf(RaftException.Fatal.class)
                .hasCauseInstanceOf(Denied.class);
    }

    private static Throwable denial(Throwable failure) {
        return assertThat(failure)
                .hasCauseInstanceOf(SSLException.class)
                .rootCause()
                .actual();
    }

    @Test
    void diagnosisNamesTheCertificate() {
        RSocketRaftTransport n3 = open("n3", listening().tls(guide.tls("n3")));
        var node = start("n1", listening().tls(guide.tls("n1")).peer("n2", n3.address()), "n1", "n2");

        await(() -> node.diagnosis().cause() == Diagnosis.Cause.TLS);
        assertThat(node.diagnosis().toString()).contains("urn:raft:tally:n3");
    }

    @Test
    void memberWithTheRightCertificateIsAccepted(@TempDir Path elsewhere) throws IOException {
        Guide foreign = Guide.in(elsewhere);
        RSocketRaftTransport n2 = listening().tls(guide.tls("n2"));
        start("n2", n2);
        var refused = start("n1", listening().tls(foreign.tls("n1")).peer("n2", n2.address()), "n1", "n2");
        await(() -> refused.diagnosis().cause() == Diagnosis.Cause.TLS);
        assertThat(refused.diagnosis().sentence()).contains("check the certificates");

        refused.close().block(LIMIT);
        var accepted = start("n1", listening().tls(guide.tls("n1")).peer("n2", n2.address()), "n1", "n2");

        await(() -> accepted.diagnosis().isHealthy());
    }

    @Test
    void handshakeMayTakeLongerThanTheConnectTimeout() {
        RSocketRaftTransport n1 = open("n1", listening().tls(guide.tls("n1")));
        RSocketRaftTransport slow = open(
                "n2",
                listening()
                        .connectTimeout(Duration.ofSeconds(1))
                        .tls(guide.tls("n2"))
                        .client(LateStart::addTo));

        assertThat(call(slow, "n1", n1).block(LIMIT)).isNotNull();
    }

    @Test
    void answerInAnotherNameIsNotTaken() throws IOException {
        RSocketRaftTransport honest = open("n1", listening().tls(guide.tls("n1")));
        RSocketRaftTransport impostor = open("n3", showing("n2"));

        assertThatThrownBy(() -> call(honest, "n2", impostor).block(LIMIT)).hasMessageContaining("n3 answered");
    }

    @Test
    void withdrawnAuthorityCutsAMemberOffBothWays() throws IOException {
        guide.run(Guide.Step.TRUST_BOTH);
        guide.run("member ca2 n2");
        RSocketRaftTransport n1 = open("n1", listening().tls(guide.tls("n1")));
        RSocketRaftTransport n2 = open("n2", listening().tls(guide.tls("n2")));
        List<Mono<PeerReply>> calls = List.of(call(n1, "n2", n2), call(n2, "n1", n1));
        Flux.concat(calls).blockLast(LIMIT);
        assertThat(heard).containsExactly("n1", "n2");

        guide.run("cp ca1.pem n1/ca.pem");

        for (Mono<PeerReply> call : calls) {
            Flux<PeerReply> heartbeats = Flux.interval(Duration.ofMillis(10))
                    .onBackpressureDrop()
                    .concatMap(tick ->
                            call.onErrorComplete(lost -> !lost.toString().contains("not trusted")));
            assertDenied(heartbeats.onErrorMap(MemberIdentityTest::denial), Reason.UNTRUSTED_CERTIFICATE);
        }
    }
}
