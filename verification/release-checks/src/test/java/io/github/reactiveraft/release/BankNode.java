package io.github.reactiveraft.release;

import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.config.NodeConfig;
import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import reactor.netty.http.server.HttpServer;

/** A member of the {@link Bank} for {@link NodeProcesses}. The member {@code n2} keeps its rows in RocksDB. */
public final class BankNode {

    private static final Map<String, String> SETTINGS = Map.of("id", "node", "peers", "members", "data", "directory");

    private BankNode() {}

    /** The arguments are options with values: {@code --http}, {@code --amount}, and the settings of a node. */
    public static void main(String[] options) {
        Map<String, String> settings =
                new HashMap<>(Map.of("cluster", "bank", "amount", "1", "strict-bootstrap", "true"));
        settings.putAll(Map.of("digest-entries", "100", "readmit-empty-members", "true", "warm-up", "false"));
        for (int i = 0; i < options.length; i += 2) {
            String name = options[i].substring("--".length());
            settings.put(SETTINGS.getOrDefault(name, name), options[i + 1]);
        }
        settings.putIfAbsent("store", "n2".equals(settings.get("node")) ? "rocksdb" : "heap");
        URI http = URI.create("http://" + settings.remove("http"));
        long amount = Long.parseLong(Objects.requireNonNull(settings.remove("amount")));
        RaftNode<?, ?, ?> node = Objects.requireNonNull(NodeConfig.of(settings)
                .server(Bank.paying(amount).machine())
                .start()
                .block());
        Runtime.getRuntime().addShutdownHook(new Thread(() -> node.close().block()));
        HttpServer.create()
                .host(http.getHost())
                .port(http.getPort())
                .handle((request, response) ->
                        response.status(node.health().isReady() ? 200 : 503).send())
                .bindNow();
        node.terminated().block();
    }
}
