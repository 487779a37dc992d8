package io.github.reactiveraft.transport.rsocket.internal.client;

import io.github.reactiveraft.transport.rsocket.Peers;
import io.github.reactiveraft.transport.rsocket.Quiet;
import io.github.reactiveraft.transport.rsocket.internal.connection.PeerLink;
import java.util.ArrayList;
import java.util.List;
import reactor.core.publisher.Mono;

/** Two scripted members, and the links of the clients that a test connects to them. */
final class ScriptedCluster implements AutoCloseable {

    final ScriptedMember first = new ScriptedMember("n1");
    final ScriptedMember second = new ScriptedMember("n2");

    private final List<ClusterLinks> opened = new ArrayList<>();
    private final Quiet quiet = Quiet.about(PeerLink.class);

    ClusterLinks open(ClientSettings settings) {
        ClusterLinks links = new ClusterLinks(settings, null, host -> Mono.empty());
        opened.add(links);
        return links;
    }

    /** Returns when the client has found its cluster. */
    ClusterLinks connect(ScriptedMember... seeds) {
        ClusterLinks links = open(ScriptedMember.seeds(seeds));
        links.binding().bound().block(Peers.SOON);
        return links;
    }

    /** A gateway, which sends each request once. */
    static ClientCalls callsOver(ClusterLinks links) {
        return new ClientCalls(links, links.requests(links.binding().pin()), ClientSettings.of("orders"));
    }

    /** What a call fails with. */
    static Throwable failureOf(Mono<?> call) {
        return call.then(Mono.<Throwable>empty())
                .onErrorResume(Mono::just)
                .blockOptional(Peers.SOON)
                .orElseThrow(() -> new AssertionError("The call has succeeded"));
    }

    @Override
    public void close() {
        opened.forEach(links -> links.close().block(Peers.SOON));
        first.close();
        second.close();
        quiet.close();
    }
}
