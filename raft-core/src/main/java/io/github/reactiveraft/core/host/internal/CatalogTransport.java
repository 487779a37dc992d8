package io.github.reactiveraft.core.host.internal;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.PeerMessage;
import io.github.reactiveraft.api.model.RaftRequest;
import io.github.reactiveraft.api.model.RaftResponse;
import io.github.reactiveraft.api.model.RaftResponse.Refused;
import io.github.reactiveraft.api.model.Sender;
import io.github.reactiveraft.api.spi.ClientGateway;
import io.github.reactiveraft.api.spi.HostHandler;
import io.github.reactiveraft.api.spi.HostTransport;
import io.github.reactiveraft.api.spi.LocalNode;
import io.github.reactiveraft.api.spi.RaftPeer;
import io.github.reactiveraft.api.spi.RaftTransport;
import io.github.reactiveraft.api.spi.RequestHandler;
import io.github.reactiveraft.core.host.internal.catalog.AdoptedGroup;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/**
 * The host's transport as the catalog's group uses it. That group starts and stops the transport, and keeps the
 * addresses. The requests of other groups and the hosts' heartbeats branch off here, and the other replicas end before
 * the transport does.
 */
public final class CatalogTransport implements RaftTransport {
    private final HostTransport shared;
    private final Membership known;
    private final String mainGroup;
    private volatile @Nullable HostRuntime host;

    /** @param adopted its log may have addresses that the settings lack */
    public CatalogTransport(HostTransport shared, @Nullable StoredNode adopted, String mainGroup) {
        this.mainGroup = mainGroup;
        this.shared = shared;
        this.known = adopted == null ? Membership.NONE : adopted.members();
    }

    void attach(HostRuntime running) {
        host = running;
    }

    /** Answers the catalog's query for the placement. */
    public String placement(String name) {
        return running().describe(name);
    }

    HostRuntime running() {
        HostRuntime running = host;
        if (running == null) {
            throw new RaftException.Unavailable("This host is starting: try again in a moment");
        }
        return running;
    }

    @Override
    public Mono<Void> start(LocalNode local, RequestHandler handler) {
        return shared.start(local, new Handler(handler))
                .then(Mono.fromRunnable(() -> known.members().forEach((id, member) -> {
                    if (!member.address().isEmpty() && !id.equals(local.self().node())) {
                        shared.locate(id, member.address());
                    }
                })));
    }

    @Override
    public Mono<Void> stop() {
        return Mono.defer(() -> host == null ? Mono.empty() : running().stop()).then(Mono.defer(shared::stop));
    }

    @Override
    public @Nullable Scheduler lane(NodeId self) {
        return shared.lane(self);
    }

    @Override
    public Mono<Void> warmUp() {
        return shared.warmUp();
    }

    @Override
    public String address() {
        return shared.address();
    }

    @Override
    public RaftPeer peer(NodeId id) {
        return shared.peer(id);
    }

    @Override
    public String advertisedAddress() {
        return shared.advertisedAddress();
    }

    @Override
    public void locate(NodeId id, String address) {
        shared.locate(id, address);
    }

    @Override
    public void prefer(NodeId id, String address) {
        shared.prefer(id, address);
    }

    @Override
    public void forget(NodeId id) {
        shared.forget(id);
    }

    @Override
    public boolean carriesMessages() {
        return true;
    }

    @Override
    public Optional<String> problem() {
        return shared.problem();
    }

    @Override
    public List<X509Certificate> certificates() {
        return shared.certificates();
    }

    @Override
    public Set<NodeId> known() {
        return shared.known();
    }

    private final class Handler implements HostHandler {
        private final RequestHandler catalog;

        Handler(RequestHandler catalog) {
            this.catalog = catalog;
        }

        @Override
        public Mono<RaftResponse> handle(Sender from, RaftRequest request) {
            return PeerMessage.in(request)
                    .map(message -> receive(from, message))
                    .orElseGet(() -> catalog.handle(from, request));
        }

        @Override
        public Mono<RaftResponse> receive(Sender from, PeerMessage message) {
            if (message.type() != HeartbeatCodec.TYPE && message.type() != ErasureMessages.TYPE) {
                return catalog.receive(from, message);
            }
            return Mono.defer(() -> message.type() == HeartbeatCodec.TYPE
                            ? running().answer(from.node(), HeartbeatCodec.request(message.payload()))
                            : running().answer(ErasureMessages.request(message.payload())))
                    .onErrorResume(
                            IllegalArgumentException.class, malformed -> refuse(Refused.Reason.MALFORMED, malformed))
                    .onErrorResume(RaftException.class, starting -> refuse(Refused.Reason.NOT_RUNNING, starting));
        }

        private Mono<RaftResponse> refuse(Refused.Reason reason, Throwable why) {
            return Mono.just(new Refused(reason, String.valueOf(why.getMessage())));
        }

        @Override
        public void gone(Sender from) {
            catalog.gone(from);
            if (host != null) {
                running().gone(from);
            }
        }

        @Override
        public ClientGateway clients() {
            return catalog.clients();
        }

        @Override
        public ClientGateway clients(String group) {
            return running().clients(group.equals(AdoptedGroup.FORMER_NAME) ? mainGroup : group);
        }

        @Override
        public HostHandler.@Nullable Route route(String group) {
            return host == null ? null : running().route(group);
        }
    }
}
