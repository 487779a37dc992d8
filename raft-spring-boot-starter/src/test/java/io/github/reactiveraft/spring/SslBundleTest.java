package io.github.reactiveraft.spring;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.micrometer.TlsMetrics;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.transport.rsocket.Authenticator;
import io.github.reactiveraft.transport.rsocket.Authorizer;
import io.github.reactiveraft.transport.rsocket.RSocketRaftTransport;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.ssl.pem.PemSslStoreBundle;
import org.springframework.boot.ssl.pem.PemSslStoreDetails;
import org.springframework.context.annotation.Bean;
import reactor.core.publisher.Mono;

@Tag("slow")
class SslBundleTest extends ApplicationFixture {

    private static final String TOKEN = "0123456789abcdef";
    private static final String PEM = " spring.ssl.bundle.pem.raft.";
    private static final String JKS = " spring.ssl.bundle.jks.raft.";
    private static final String TRUST = " raft.ssl.bundle=raft" + PEM + "truststore.certificate=${test.dir}/cert.pem";
    private static final String KEY =
            PEM + "keystore.certificate=${test.dir}/cert.pem" + PEM + "keystore.private-key=${test.dir}/key.pem";

    static class ReadersOnly {
        @Bean
        Authenticator authenticator() {
            return Authenticator.of(Map.of("reader", TOKEN));
        }

        @Bean
        Authorizer authorizer() {
            return (caller, access) -> caller.name().equals("reader") && access == Authorizer.Access.READ;
        }
    }

    @BeforeEach
    void makeCertificate() throws IOException {
        certify(1);
    }

    @Test
    void aRenewedCertificateIsUsedWithoutARestart() throws IOException {
        var node = start(
                node(1, 1) + TRUST + KEY + PEM
                        + "reload-on-update=true spring.ssl.bundle.watch.file.quiet-period=50ms raft.tokens.app="
                        + TOKEN,
                Total.class,
                Often.class);
        var security = node.getBean(RSocketRaftTransport.class).security();
        var firstExpiry = security.certificateExpiry();
        assertThat(client(TRUST + " raft.token=" + TOKEN).submit(1L).block(LIMIT))
                .isOne();

        Files.writeString(directory.resolve("key.pem"), "damaged");
        await().atMost(LIMIT).until(() -> security.reloadFailure().isPresent());
        assertThat(client(TRUST + " raft.token=" + TOKEN).submit(1L).block(LIMIT))
                .isEqualTo(2);
        MeterRegistry meters = new SimpleMeterRegistry();
        node.getBean(TlsMetrics.class).bindTo(meters);
        assertThat(meters.get("raft.tls.reload.failed").gauge().value()).isOne();

        certify(2);
        await().atMost(LIMIT).until(() -> !security.certificateExpiry().equals(firstExpiry));
        assertThat(client(TRUST + " raft.token=" + TOKEN).submit(1L).block(LIMIT))
                .isEqualTo(3);
    }

    /** Saves the test six seconds. */
    record Often(SslBundles bundles) implements RaftCustomizer {
        @Override
        public RSocketRaftTransport transport(RSocketRaftTransport transport) {
            return transport.tls(SslBundleTls.of(bundles, "raft").checkEvery(Duration.ofMillis(20)));
        }
    }

    @Test
    void beansDecideWhoMayDoWhatOnANodeWithKeyStores() throws IOException, GeneralSecurityException {
        openssl("pkcs12 -export -in cert.pem -inkey key.pem -passout pass:secret -out key.p12");
        try (var out = Files.newOutputStream(directory.resolve("trust.p12"))) {
            var pem = PemSslStoreDetails.forCertificate(
                    directory.resolve("cert.pem").toString());
            requireNonNull(new PemSslStoreBundle(null, pem).getTrustStore()).store(out, "secret".toCharArray());
        }
        String stores = String.join(
                JKS,
                " raft.ssl.bundle=raft",
                "keystore.location=${test.dir}/key.p12",
                "keystore.password=secret",
                "truststore.location=${test.dir}/trust.p12",
                "truststore.password=secret");
        start(node(1, 1) + stores, Total.class, ReadersOnly.class);

        var reader = client(TRUST + " raft.token=" + TOKEN);
        assertThat(reader.read("").block(LIMIT)).isZero();
        assertDenied(reader.submit(1L), RaftException.Denied.Reason.FORBIDDEN);
        assertDenied(client(TRUST + " raft.token=wrong").read(""), RaftException.Denied.Reason.INVALID_TOKEN);
        assertDenied(client("").read(""), RaftException.Denied.Reason.TLS_REQUIRED);
    }

    @Test
    void aHostCreatesAndCallsItsGroupsWhateverClientsMayDo() {
        String hosting = " raft.hosting.enabled=true raft.cluster=raft" + TRUST;
        var host = start(node(1, 1) + hosting + KEY, Stock.class, ReadersOnly.class);
        var reader = start("raft.seeds=" + address(1) + hosting + " raft.token=" + TOKEN, Stock.class)
                .getBean(ServiceClient.class);
        Stock.Add add = new Stock.Add("tea", 5, 1);

        host.getBean(ServiceClient.class).submit(add).block(LIMIT);

        assertThat(reader.read(new Stock.Count("tea")).block(LIMIT)).isEqualTo(5);
        assertDenied(reader.submit(add), RaftException.Denied.Reason.FORBIDDEN);
    }

    @Test
    void aBundleThatDoesNotFitFailsTheStart() {
        assertThatThrownBy(() -> start(node(1, 1) + " raft.ssl.bundle=raft" + KEY))
                .hasMessageContainingAll("SSL bundle 'raft'", "has no truststore");
        assertThatThrownBy(() -> start(node(2, 2) + TRUST + KEY)).hasMessageContaining("urn:raft:recipes:n2");
    }

    private static void assertDenied(Mono<?> call, RaftException.Denied.Reason reason) {
        assertThatThrownBy(() -> call.block(LIMIT))
                .isInstanceOfSatisfying(
                        RaftException.Denied.class,
                        denied -> assertThat(denied.reason()).isEqualTo(reason));
    }

    private RaftClient<Long, String, Long> client(String properties) {
        return totalOf(start("raft.seeds=" + address(1) + properties, Total.class));
    }

    /** The certificate is its own authority, so a client that trusts the new one does not trust the old one. */
    private void certify(int days) throws IOException {
        openssl("req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc -subj /CN=n1 -keyout key.pem"
                + " -out cert.pem -addext subjectAltName=URI:urn:raft:raft:n1 -days " + days);
    }

    private void openssl(String arguments) throws IOException {
        Process process = new ProcessBuilder("sh", "-c", "openssl " + arguments)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        int exitCode = process.onExit().join().exitValue();
        assumeTrue(exitCode != 127, "OpenSSL is not installed");
        assertThat(exitCode).as(output).isZero();
    }
}
