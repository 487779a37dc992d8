package io.github.reactiveraft.examples.readme;

import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.api.host.HostClient;
import io.github.reactiveraft.api.host.RaftHost;
import io.github.reactiveraft.core.HostServer;
import io.github.reactiveraft.transport.rsocket.RSocketRaftClient;
import io.github.reactiveraft.transport.rsocket.RSocketRaftTransport;
import java.nio.file.Path;
import reactor.core.publisher.Mono;

/** A tally for each tenant, on three hosts. */
final class TenantHost {
    private TenantHost() {}

    static Mono<RaftHost> start() {
        // snippet: start
        Mono<RaftHost> starting = HostServer.of(
                        RaftSettings.of(s -> s.cluster("shop").node("h1").members("h1", "h2", "h3")))
                .kind("tally", group -> new Tally())
                .transport(RSocketRaftTransport.listening("10.0.0.1:7001")
                        .peer("h2", "10.0.0.2:7001")
                        .peer("h3", "10.0.0.3:7001"))
                .directory(Path.of("/var/lib/shop"))
                .start();
        // end
        return starting;
    }

    static Mono<Long> use(RaftHost host) {
        // snippet: use
        Mono<Void> created = host.admin().createGroup(GroupSpec.of("tenant-17", "tally"));
        RaftClient<Long, String, Long> tenant = host.group("tenant-17", new Tally());

        Mono<Long> total = created.then(tenant.submit(5L));
        // end
        return total;
    }

    static Mono<HostClient> connect() {
        // snippet: connect
        Mono<HostClient> connecting = RSocketRaftClient.ofHosts("shop")
                .seeds("10.0.0.1:7001", "10.0.0.2:7001", "10.0.0.3:7001")
                .connectToHosts();
        // end
        return connecting;
    }
}
