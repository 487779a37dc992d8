package io.github.reactiveraft.cli.connection;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.Codecs;
import io.github.reactiveraft.api.host.HostAdmin;
import io.github.reactiveraft.cli.access.TokenFiles;
import io.github.reactiveraft.cli.option.DurationConverter;
import io.github.reactiveraft.cli.option.TlsOptions;
import io.github.reactiveraft.cli.terminal.Terminal;
import io.github.reactiveraft.config.internal.ValueParser;
import io.github.reactiveraft.transport.rsocket.RSocketRaftClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Which cluster to connect to, and as whom, as a picocli mixin. What no option says comes from the environment. */
final class ConnectionOptions {

    @Option(
            names = "--seeds",
            split = ",",
            paramLabel = "HOST:PORT",
            description = "Addresses of some members. Or set RAFT_SEEDS.")
    private List<String> seeds = new ArrayList<>();

    @Option(names = "--cluster", paramLabel = "NAME", description = "The cluster's name. Or set RAFT_CLUSTER.")
    private @Nullable String cluster;

    @Option(
            names = "--cluster-id",
            paramLabel = "ID",
            description = "Work only with the cluster that has this id. Or set RAFT_CLUSTER_ID.")
    private @Nullable String clusterId;

    @Option(
            names = "--group",
            paramLabel = "NAME",
            defaultValue = "main",
            description = "On hosts: the group or shard, for commands that work on one (default: ${DEFAULT-VALUE}).")
    private String group = "";

    @Option(
            names = {"--timeout", "--patience"},
            paramLabel = "DURATION",
            defaultValue = "10s",
            converter = DurationConverter.OrSeconds.class,
            description = "How long to look for a member that answers (default: ${DEFAULT-VALUE}).")
    private Duration timeout = Duration.ZERO;

    @Mixin
    private TlsOptions tls = new TlsOptions();

    @Option(
            names = "--token-file",
            paramLabel = "FILE",
            description = "With TLS, send the token in this file. Or set RAFT_TOKEN_FILE.")
    private @Nullable String tokenFile;

    /** Throws {@link IllegalArgumentException} or {@link UncheckedIOException} for what is missing or wrong. */
    <C, Q, R> RSocketRaftClient<C, Q, R> client(Codecs<C, Q, R> codecs, Terminal terminal, Consumer<String> warnings) {
        RSocketRaftClient<C, Q, R> any =
                located(name -> RSocketRaftClient.of(codecs, name).group(group), terminal);
        return secured(clusterId(terminal).map(any::clusterId).orElse(any), terminal, warnings);
    }

    /** Like {@link #client}, for all groups. Each has its own id, so the caller checks {@link #clusterId}. */
    RSocketRaftClient<?, ?, ?> ofHosts(Terminal terminal, Consumer<String> warnings) {
        return secured(
                located(
                        name -> RSocketRaftClient.of(ConnectedCommand.ANY_BYTES, name)
                                .group(HostAdmin.CATALOG_GROUP),
                        terminal),
                terminal,
                warnings);
    }

    Optional<ClusterId> clusterId(Terminal terminal) {
        return given(clusterId, "RAFT_CLUSTER_ID", terminal).map(id -> ClusterId.parse(id.strip()));
    }

    String cluster(Terminal terminal) {
        return ValueParser.pasted(
                given(cluster, "RAFT_CLUSTER", terminal).orElseThrow(() -> missing("--cluster NAME", "RAFT_CLUSTER")));
    }

    Duration timeout() {
        return timeout;
    }

    String group() {
        return group;
    }

    List<String> seeds(Terminal terminal) {
        String addresses = given(seeds.isEmpty() ? null : String.join(",", seeds), "RAFT_SEEDS", terminal)
                .orElseThrow(() -> missing("--seeds HOST:PORT", "RAFT_SEEDS"));
        return ValueParser.items(ValueParser.pasted(addresses)).stream()
                // People copy them from the --members of a node, or write them as URLs.
                .map(seed -> ValueParser.address(seed.replaceFirst("^[^=:]+=", "")))
                .toList();
    }

    private <C, Q, R> RSocketRaftClient<C, Q, R> located(
            Function<String, RSocketRaftClient<C, Q, R>> ofCluster, Terminal terminal) {
        String[] addresses = seeds(terminal).toArray(String[]::new);
        return ofCluster.apply(cluster(terminal)).seeds(addresses).timeout(timeout);
    }

    private <C, Q, R> RSocketRaftClient<C, Q, R> secured(
            RSocketRaftClient<C, Q, R> plain, Terminal terminal, Consumer<String> warnings) {
        tls.fillFrom(terminal::variable);
        Optional<Path> token = given(tokenFile, "RAFT_TOKEN_FILE", terminal).map(Path::of);
        if (!tls.isOn() && token.isPresent()) {
            throw new IllegalArgumentException("Anybody on the way could read the token: add --tls or --cacert");
        }
        RSocketRaftClient<C, Q, R> secured = tls.isOn() ? plain.tls(tls.files(false)) : plain;
        try {
            return token.isEmpty() ? secured : secured.token(TokenFiles.read(token.get(), warnings));
        } catch (IOException unreadable) {
            throw new UncheckedIOException("Cannot read the token: " + unreadable.getMessage(), unreadable);
        }
    }

    /** An empty option turns the variable off. */
    private static Optional<String> given(@Nullable String option, String variable, Terminal terminal) {
        return option == null
                ? terminal.variable(variable)
                : Optional.of(option).filter(value -> !value.isBlank());
    }

    private static IllegalArgumentException missing(String option, String variable) {
        return new IllegalArgumentException("Missing required option: add " + option + ", or set " + variable);
    }
}
