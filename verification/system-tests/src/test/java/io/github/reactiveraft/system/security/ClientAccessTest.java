package io.github.reactiveraft.system.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.RaftException.Denied;
import io.github.reactiveraft.api.RaftException.Denied.Reason;
import io.github.reactiveraft.examples.readme.SecuredTransport;
import io.github.reactiveraft.transport.rsocket.Authorizer.Access;
import io.github.reactiveraft.transport.rsocket.RSocketRaftClient;
import io.github.reactiveraft.transport.rsocket.RSocketRaftTransport;
import io.github.reactiveraft.transport.rsocket.Tls;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Which clients a member lets in, and what they may do. */
class ClientAccessTest extends SecuredFixture {

    private RSocketRaftTransport secured() throws IOException {
        return SecuredTransport.of("127.0.0.1:0", guide.file("n1"), guide.token());
    }

    private RSocketRaftClient<Long, String, Long> withoutCertificate(RSocketRaftTransport member) {
        return clientOf(member).tls(Tls.trusting(guide.file("ca1.pem")));
    }

    private void assertRefused(
            RSocketRaftTransport member, RSocketRaftClient<Long, String, Long> client, Reason reason) {
        assertThat(member.security().refusals(reason)).isZero();
        assertDenied(connect(client).submit(1L), reason);
        assertThat(member.security().refusals(reason)).isPositive();
    }

    @Test
    void eachStrangerIsToldWhyAndCounted() throws IOException {
        guide.run("new_ca evil; client evil wrong; client ca1 old; cp n1/ca.pem wrong; cp n1/ca.pem old");
        guide.expire("old", Instant.parse("2021-01-01T00:00:00Z"));
        RSocketRaftTransport member = alone(secured());

        assertRefused(member, clientOf(member), Reason.TLS_REQUIRED);
        assertRefused(member, withoutCertificate(member), Reason.NO_CREDENTIALS);
        assertRefused(member, withoutCertificate(member).token("guessed"), Reason.INVALID_TOKEN);
        assertRefused(member, clientOf(member).tls(guide.tls("wrong")), Reason.UNTRUSTED_CERTIFICATE);
        assertRefused(member, clientOf(member).tls(guide.tls("old")).token(guide.token()), Reason.EXPIRED_CERTIFICATE);
        assertThat(connect(clientOf(member).tls(guide.tls("admin"))).submit(5L).block(LIMIT))
                .isEqualTo(5);
    }

    @Test
    void aHandshakeMayTakeLongerThanTheConnectTimeout() throws IOException {
        RSocketRaftTransport member = alone(secured());
        var slow = clientOf(member).tls(guide.tls("admin")).client(LateStart::addTo);

        assertThat(connect(slow).submit(5L).block(LIMIT)).isEqualTo(5);
    }

    @Test
    void readOnlyTokenOnlyReads() throws IOException {
        RSocketRaftTransport member = alone(secured());
        var reader = connect(withoutCertificate(member).token(guide.token()));

        assertDenied(reader.submit(1L), Reason.FORBIDDEN);
        assertDenied(reader.admin().planChange(Members.of("n1")), Reason.FORBIDDEN);
        assertDenied(reader.admin().changeMembers(Members.of("n1")), Reason.FORBIDDEN);
        assertThat(reader.read("a large query".repeat(50_000)).block(LIMIT)).isZero();
        assertThat(member.security().refusals(Reason.FORBIDDEN))
                .as("none was retried")
                .isEqualTo(3);
        assertThat(logged("reason=FORBIDDEN peer=reader")).isOne();
        assertThat(logged(guide.token())).isZero();
    }

    @Test
    void byDefaultClientsNeedCertificatesAndDoNotAdminister() throws IOException {
        RSocketRaftTransport member = alone(listening().tls(guide.tls("n1")));
        var client = connect(clientOf(member).tls(guide.tls("admin")));

        assertRefused(member, withoutCertificate(member), Reason.NO_CREDENTIALS);
        assertRefused(member, withoutCertificate(member).token(guide.token()), Reason.INVALID_TOKEN);
        assertThat(client.submit(1L).block(LIMIT)).isOne();
        assertDenied(client.admin().changeMembers(Members.of("n1")), Reason.FORBIDDEN);
    }

    @Test
    void permissionsHoldForBatchesAndRunningWatches() throws IOException {
        AtomicReference<Access> only = new AtomicReference<>(Access.WRITE);
        RSocketRaftTransport member = secured().authorizer((caller, access) -> access == only.get());
        var node = start("n1", member, "n1");
        var client = connect(clientOf(member).tls(guide.tls("admin")));

        assertThat(answered(() -> client.submit(1L))).isEqualTo(200);
        assertThat(answered(() -> client.read(""))).isZero();
        assertDenied(client.watch(), Reason.FORBIDDEN);
        assertDenied(client.watch("topic", 1), Reason.FORBIDDEN);
        assertDenied(client.admin().memberStatuses(), Reason.FORBIDDEN);
        only.set(Access.READ);
        assertThat(answered(() -> client.submit(1L))).isZero();
        assertThat(answered(() -> client.read(""))).isEqualTo(200);
        assertDenied(
                client.watch(1)
                        .filter(change -> change.value() == 200)
                        .doOnNext(last -> only.set(Access.ADMIN))
                        .concatMap(last -> node.submit(1L)),
                Reason.FORBIDDEN);
    }

    /** So many calls at once are sent in batches. */
    private static long answered(Supplier<Mono<Long>> call) {
        return Flux.range(0, 200)
                .flatMap(number -> call.get().onErrorComplete(Denied.class))
                .count()
                .blockOptional(LIMIT)
                .orElseThrow();
    }

    @Test
    void authorizerThatThrowsDenies() throws IOException {
        RSocketRaftTransport member = alone(secured().authorizer((caller, access) -> {
            throw new IllegalStateException("Thrown by a test");
        }));

        assertRefused(member, clientOf(member).tls(guide.tls("admin")), Reason.FORBIDDEN);
    }

    @Test
    void withdrawnTokenEndsItsConnectionAndTheNextOneIsUsed() throws IOException {
        Map<String, String> names = new ConcurrentHashMap<>(Map.of("first", "admin", "second", "admin"));
        AtomicReference<String> token = new AtomicReference<>("first");
        RSocketRaftTransport member =
                alone(secured().tls(guide.tls("n1")).tokens(shown -> Optional.ofNullable(names.get(shown))));
        var stale = connect(withoutCertificate(member).token("first"));
        var renewing = connect(withoutCertificate(member).token(() -> Objects.requireNonNull(token.get())));
        renewing.submit(1L).block(LIMIT);
        token.set("second");

        assertDenied(stale.watch(1).doOnNext(change -> names.remove("first")), Reason.INVALID_TOKEN);
        assertThat(renewing.submit(1L).block(LIMIT)).isEqualTo(2);
    }

    @Test
    void withdrawnAuthorityEndsItsConnections() throws IOException {
        guide.run("new_ca ca2; client ca2 admin; cat ca2.pem >> n1/ca.pem");
        var client = connect(clientOf(alone(listening().tls(guide.tls("n1")))).tls(guide.tls("admin")));
        client.submit(1L).block(LIMIT);

        guide.run("cp ca1.pem n1/ca.pem");

        assertDenied(client.watch(1), Reason.UNTRUSTED_CERTIFICATE);
    }

    @Test
    @Tag("sweep")
    void expiryEndsAnOpenConnection() throws IOException {
        RSocketRaftTransport member = alone(secured());
        guide.expire("admin", Instant.now().plusSeconds(10));
        var client = connect(clientOf(member).tls(guide.tls("admin")));

        assertThat(client.submit(1L).block(LIMIT)).isOne();
        assertDenied(client.watch(1), Reason.EXPIRED_CERTIFICATE);
    }

    @Test
    void untrustedMemberGetsNoTokenAndIsPassedOver() throws IOException {
        guide.run("new_ca evil; member evil n2; cp evil.pem n2/ca.pem");
        List<String> seen = new CopyOnWriteArrayList<>();
        RSocketRaftTransport impostor = listening().tls(guide.tls("n2")).tokens(token -> {
            seen.add(token);
            return Optional.of("anybody");
        });
        start("n2", impostor, "n2");
        var client = withoutCertificate(impostor).token(guide.token());

        assertDenied(connect(client).read(""), Reason.UNTRUSTED_CERTIFICATE);
        assertThat(connect(client.seeds(impostor.address(), alone(secured()).address()))
                        .read("")
                        .block(LIMIT))
                .isZero();
        assertThat(seen).isEmpty();
    }

    @Test
    void olderTlsIsRefusedAndCounted() throws IOException {
        RSocketRaftTransport member = alone(secured());
        try (SSLSocket socket = (SSLSocket) SSLSocketFactory.getDefault().createSocket("127.0.0.1", port(member))) {
            socket.setEnabledProtocols(new String[] {"TLSv1.2"});

            assertThatThrownBy(socket::startHandshake).hasMessageContaining("protocol_version");
        }
        await(() -> member.security().refusals(Reason.HANDSHAKE_FAILED) == 1);
    }

    private static int port(RSocketRaftTransport member) {
        return Integer.parseInt(member.address().replaceFirst(".*:", ""));
    }
}
