package io.github.reactiveraft.system.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.examples.readme.Tally;
import io.github.reactiveraft.transport.rsocket.Authenticator;
import io.github.reactiveraft.transport.rsocket.RSocketRaftClient;
import io.github.reactiveraft.transport.rsocket.RSocketRaftTransport;
import io.github.reactiveraft.transport.rsocket.SecurityStatus;
import io.github.reactiveraft.transport.rsocket.Tls;
import java.io.IOException;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import reactor.core.scheduler.Schedulers;

/** Files and settings, good and bad. */
class TlsFilesTest extends SecuredFixture {

    @ParameterizedTest
    @CsvSource({"PKCS12, rsa:2048", "JKS, ed25519"})
    void keyStoresAndOtherKeysWork(String type, String algorithm) throws IOException, GeneralSecurityException {
        guide.run("request() { openssl req -newkey " + algorithm + " -noenc \"$@\"; }; member ca1 n1\n"
                + "openssl pkcs12 -export -in n1/cert.pem -inkey n1/key.pem -passout pass:secret -out n1.p12");
        char[] password = "secret".toCharArray();
        KeyStore trust = KeyStore.getInstance(type);
        trust.load(null, null);
        try (var in = Files.newInputStream(guide.file("ca1.pem"));
                var out = Files.newOutputStream(guide.file("trust"))) {
            trust.setCertificateEntry(
                    "ca", CertificateFactory.getInstance("X.509").generateCertificate(in));
            trust.store(out, password);
        }
        RSocketRaftTransport member =
                alone(listening().tls(Tls.keyStores(guide.file("n1.p12"), password, guide.file("trust"), password)));

        assertThat(connect(clientOf(member).tls(guide.tls("n1"))).submit(1L).block(LIMIT))
                .isOne();
    }

    @Test
    void unusableFilesAreReportedAndTheFormerOnesServe() throws IOException {
        RSocketRaftTransport member = alone(listening().tls(guide.tls("n1")));
        SecurityStatus status = member.security();
        for (List<String> mistake : List.of(
                List.of("cp n2/key.pem n1", "does not belong"),
                List.of("cp n2/cert.pem n1", "URI:urn:raft:tally:n1"),
                List.of(": > n1/ca.pem", "has none"),
                List.of("openssl ec -in n2/key.pem -out n1/key.pem -aes128 -passout pass:secret", "has a password"),
                List.of("rm n1/key.pem", "key.pem does not exist"))) {
            guide.run(mistake.get(0));
            await(() -> status.reloadFailure().orElse("").contains(mistake.get(1)));
        }

        assertThat(connect(clientOf(member).tls(guide.tls("admin"))).submit(1L).block(LIMIT))
                .isOne();

        Instant end = Instant.parse("2049-01-01T00:00:00Z");
        guide.run("member ca1 n1; cp ca1.pem n1/ca.pem");
        guide.expire("n1", end);
        await(() -> status.certificateExpiry().equals(Optional.of(end)));
        assertThat(status.reloadFailure()).isEmpty();
    }

    @Test
    void certificateThatExpiresSoonIsAWarningUntilItIsRenewed() throws IOException {
        Instant end = Instant.ofEpochMilli(Schedulers.parallel().now(TimeUnit.MILLISECONDS))
                .plus(Duration.ofDays(3));
        guide.expire("n1", end);
        var node = start("n1", listening().tls(guide.tls("n1")), "n1");
        await(() -> node.diagnosis().isHealthy());

        assertThat(node.reportedProblems())
                .filteredOn(problem -> problem.code().equals("CERTIFICATE_EXPIRING"))
                .singleElement()
                .matches(one ->
                        one.severity().equals("WARNING") && one.sentence().contains("Renew a certificate"));
        assertThat(node.diagnosis().sentence()).contains("Renew a certificate").doesNotContain("nothing is wrong");

        guide.run("member ca1 n1");
        await(() -> node.reportedProblems().isEmpty());
    }

    @Test
    void halfAConfigurationIsRefused() {
        var client = RSocketRaftClient.of(new Tally(), "tally")
                .seeds(alone(listening()).address());

        assertThatThrownBy(() -> connect(client.token("secret"))).hasMessageContaining("call tls");
        assertThatThrownBy(() -> connect(client.tls(guide.tls("nobody"))))
                .isInstanceOf(RaftException.Fatal.class)
                .hasMessageContaining("nobody");
        assertThatThrownBy(() -> start("n2", listening().authorizer((caller, access) -> false), "n2"))
                .hasMessageContaining("call tls");
        assertThatThrownBy(() -> start("n3", listening().tls(Tls.trusting(guide.file("ca1.pem"))), "n3"))
                .hasMessageContaining("A certificate is needed");
        assertThatThrownBy(() -> Authenticator.of(Map.of("reader", "short"))).hasMessageContaining("16 characters");
    }
}
