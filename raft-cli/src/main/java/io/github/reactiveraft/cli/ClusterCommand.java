package io.github.reactiveraft.cli;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.Codecs;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.transport.rsocket.RSocketRaftClient;
import io.github.reactiveraft.transport.rsocket.Tls;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import reactor.core.publisher.Mono;

/** Connects to a running cluster, and closes the connection in the end. */
abstract class ClusterCommand extends ReportingCommand {

    @Option(
            names = "--seeds",
            required = true,
            split = ",",
            paramLabel = "HOST:PORT",
            defaultValue = "${env:RAFT_SEEDS}",
            description = "Addresses of some members. Or set RAFT_SEEDS.")
    private String[] seeds = {};

    @Option(
            names = "--cluster",
            required = true,
            paramLabel = "NAME",
            defaultValue = "${env:RAFT_CLUSTER}",
            description = "The cluster's name. Or set RAFT_CLUSTER.")
    private String cluster = "";

    @Option(
            names = "--cluster-id",
            paramLabel = "ID",
            defaultValue = "${env:RAFT_CLUSTER_ID}",
            description = "Work only with the cluster that has this id. Or set RAFT_CLUSTER_ID.")
    private @Nullable String clusterId;

    @Option(
            names = "--group",
            paramLabel = "NAME",
            defaultValue = "main",
            description = "The consensus group (default: ${DEFAULT-VALUE}).")
    private String group = "";

    @Option(
            names = "--patience",
            paramLabel = "SECONDS",
            defaultValue = "10",
            description = "How long to look for a member that answers (default: ${DEFAULT-VALUE}).")
    private int patience;

    @Option(
            names = "--tls",
            paramLabel = "DIR",
            defaultValue = "${env:RAFT_TLS}",
            description =
                    "Use TLS, with ca.pem from this directory, and cert.pem and key.pem if they are there. Or set RAFT_TLS.")
    private @Nullable Path tls;

    @Option(
            names = "--token-file",
            paramLabel = "FILE",
            defaultValue = "${env:RAFT_TOKEN_FILE}",
            description = "With --tls, show the token in this file. Or set RAFT_TOKEN_FILE.")
    private @Nullable Path tokenFile;

    /** Leaves the bytes of any state machine as they are. */
    private record AnyBytes(Codec<byte[]> commandCodec, Codec<byte[]> queryCodec, Codec<byte[]> resultCodec)
            implements Codecs<byte[], byte[], byte[]> {}

    /** Does the work, and returns the exit code. */
    abstract int run(RaftClient<?, ?, byte[]> client);

    @Override
    final int run() {
        RSocketRaftClient<?, ?, byte[]> settings = RSocketRaftClient.of(
                        new AnyBytes(Codec.bytes(), Codec.bytes(), Codec.bytes()), cluster)
                .group(group)
                .seeds(seeds)
                .patience(Duration.ofSeconds(patience));
        RaftClient<?, ?, byte[]> client = await(secured(pinned(settings))
                .connect()
                .onErrorMap(
                        RaftException.Fatal.class,
                        unusable -> new IllegalArgumentException(unusable.getMessage(), unusable)));
        try {
            return run(client);
        } finally {
            client.close().block();
        }
    }

    /** The id of the cluster that has answered the client; null if it has none, or no member has answered. */
    static @Nullable String clusterIdOf(RaftClient<?, ?, ?> client) {
        return await(client.clusterIds()
                        .map(id -> Optional.of(id.toString()))
                        .mergeWith(Mono.just(Optional.empty()))
                        .next())
                .orElse(null);
    }

    /** The id comes last, so that the lines before it stay where scripts expect them. */
    static String withClusterId(String text, @Nullable String id) {
        return id == null ? text : text + System.lineSeparator() + "Cluster id: " + id;
    }

    private RSocketRaftClient<?, ?, byte[]> pinned(RSocketRaftClient<?, ?, byte[]> any) {
        return clusterId == null || clusterId.isEmpty() ? any : any.clusterId(ClusterId.parse(clusterId));
    }

    private RSocketRaftClient<?, ?, byte[]> secured(RSocketRaftClient<?, ?, byte[]> plain) {
        if (tls == null) {
            if (tokenFile != null) {
                throw new IllegalArgumentException("Anybody on the way could read the token: add --tls");
            }
            return plain;
        }
        Path certificate = tls.resolve("cert.pem");
        Path authorities = tls.resolve("ca.pem");
        RSocketRaftClient<?, ?, byte[]> secured = plain.tls(
                Files.exists(certificate)
                        ? Tls.pem(certificate, tls.resolve("key.pem"), authorities)
                        : Tls.trusting(authorities));
        try {
            // Editors add a line end, and some a byte order mark.
            return tokenFile == null
                    ? secured
                    : secured.token(
                            Files.readString(tokenFile).replace("\uFEFF", "").strip());
        } catch (IOException unreadable) {
            throw new UncheckedIOException("Cannot read the token: " + unreadable, unreadable);
        }
    }
}
