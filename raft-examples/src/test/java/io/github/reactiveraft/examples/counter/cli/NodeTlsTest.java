package io.github.reactiveraft.examples.counter.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException.Denied;
import io.github.reactiveraft.examples.counter.CounterStateMachine;
import io.github.reactiveraft.examples.members.FreePorts;
import io.github.reactiveraft.examples.support.Guide;
import io.github.reactiveraft.transport.rsocket.RSocketRaftClient;
import io.github.reactiveraft.transport.rsocket.Tls;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.netty.http.client.HttpClient;

@Tag("slow")
class NodeTlsTest {

    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final String address = "127.0.0.1:" + FreePorts.after(17_750, 1).get(0);

    @TempDir
    private Path directory = Path.of("");

    private Mono<CounterService> node(String... more) {
        List<String> options = new ArrayList<>(List.of(more));
        options.addAll(List.of(
                "--id=n1",
                "--cluster=tally",
                "--http=127.0.0.1:0",
                "--listen=" + address,
                "--peers=n1=" + address,
                "--data=" + directory.resolve("data")));
        return CommandLine.populateCommand(new NodeCommand(), options.toArray(String[]::new))
                .start();
    }

    private @Nullable Members askedPlain(Mono<CounterService> node) {
        var client = RSocketRaftClient.of(new CounterStateMachine(), "tally")
                .seeds(address)
                .connect();
        return Mono.usingWhen(
                        node,
                        running -> Mono.usingWhen(client, made -> made.admin().members(), RaftClient::close),
                        CounterService::close)
                .block(LIMIT);
    }

    @Test
    void plainClientsAreServedOnlyOnTheWayToTls() throws IOException {
        String tls = "--tls=" + Guide.in(directory).directory().resolve("n1");

        assertThat(askedPlain(node(tls, "--unsafe-connect-plain"))).hasToString("[n1]");
        assertThat(askedPlain(node(tls, "--unsafe-accept-plain"))).hasToString("[n1]");
        assertThatThrownBy(() -> askedPlain(node(tls))).isInstanceOf(Denied.class);
    }

    @Test
    void tokenFileNamesItsClient() throws IOException {
        Guide.in(directory);
        String admin = "the token of the operator";
        Files.writeString(directory.resolve("operator.token"), admin + "\n");
        String other = Files.readString(directory.resolve("reader.token")).strip();
        CounterService service = node("--tls=" + directory.resolve("n1"), "--tokens=" + directory, "--admin=operator")
                .blockOptional(LIMIT)
                .orElseThrow();
        try {
            assertThat(backupWith(admin)).isNotEmpty();
            assertThatThrownBy(() -> backupWith(other)).hasFieldOrPropertyWithValue("reason", Denied.Reason.FORBIDDEN);
            assertThatThrownBy(() -> backupWith("unknown"))
                    .hasFieldOrPropertyWithValue("reason", Denied.Reason.INVALID_TOKEN);
        } finally {
            service.close().block(LIMIT);
        }
    }

    private @Nullable List<ByteBuffer> backupWith(String token) {
        var client = RSocketRaftClient.of(new CounterStateMachine(), "tally")
                .seeds(address)
                .tls(Tls.trusting(directory.resolve("ca1.pem")))
                .token(token)
                .connect();
        return Flux.usingWhen(client, made -> made.admin().takeBackup(), RaftClient::close)
                .collectList()
                .block(LIMIT);
    }

    @Test
    void securedNodeHasTlsMetricsAndChangesNoMembersOverHttp() throws IOException {
        Guide.in(directory);
        CounterService service =
                node("--tls=" + directory.resolve("n1")).blockOptional(LIMIT).orElseThrow();
        try {
            HttpClient http = HttpClient.newConnection()
                    .baseUrl(
                            "http://127.0.0.1:" + service.httpServer().address().getPort());

            assertThat(body(http.put().uri("/cluster/members?set=n1"))).contains("administrators only");
            assertThat(body(http.get().uri("/metrics"))).contains("raft_tls_expiry{");
        } finally {
            service.close().block(LIMIT);
        }
    }

    private static @Nullable String body(HttpClient.ResponseReceiver<?> request) {
        return request.responseContent().aggregate().asString().block(LIMIT);
    }

    @Test
    void stepsNeedTheFiles() {
        assertThatThrownBy(() -> node("--unsafe-accept-plain")).hasMessageContaining("needs TLS");
    }
}
