package io.github.reactiveraft.transport.rsocket.internal.client;

import io.github.reactiveraft.api.session.NodeReport;
import io.github.reactiveraft.transport.rsocket.internal.wire.ClientErrors;
import io.github.reactiveraft.transport.rsocket.internal.wire.ClientRequest;
import io.rsocket.RSocket;
import reactor.core.publisher.Mono;

/** Nodes of releases 0.1 and 0.2 cannot be asked who they are, but they tell their leader. */
final class LegacyNodeReport {

    private LegacyNodeReport() {}

    /** The report of such a node, if that is why the question has failed; else the failure. */
    static Mono<NodeReport> after(Throwable failure, String address, RSocket socket, String prefix) {
        if (!ClientErrors.isUnknownRoute(ClientErrors.decode(address, failure), prefix)) {
            return Mono.error(failure);
        }
        return socket.requestStream(
                        ClientRequest.of(ClientRequest.Operation.LEADERS).payload(prefix))
                .map(ClusterLinks::report)
                .next()
                .map(told -> NodeReport.ofLeader(address, told.change()));
    }
}
