package io.github.reactiveraft.transport.rsocket.internal.tls;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException.Denied;
import io.github.reactiveraft.transport.rsocket.internal.connection.Connector;
import io.github.reactiveraft.transport.rsocket.internal.connection.DeniedConnection;
import io.github.reactiveraft.transport.rsocket.internal.connection.Endpoint;
import io.github.reactiveraft.transport.rsocket.internal.connection.FrameClientTransport;
import io.github.reactiveraft.transport.rsocket.internal.wire.BearerToken;
import io.netty.channel.Channel;
import io.rsocket.RSocket;
import io.rsocket.core.RSocketConnector;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * Secures outgoing connections.
 *
 * @param expected the member that must answer; null if any of the cluster may
 * @param token of a client, asked for each connection
 */
public record TlsDialer(
        TlsReloader watch,
        DenialLog denials,
        String cluster,
        @Nullable NodeId expected,
        @Nullable Supplier<String> token)
        implements Connector.Dialer {

    /** Uses the present key material. */
    @Override
    public Mono<RSocket> connect(
            Endpoint endpoint, RSocketConnector connector, FrameClientTransport plain, boolean canWait) {
        if (token != null) {
            connector.setupPayload(BearerToken.setup(token.get()));
        }
        return plain.secured(watch.current().client(canWait), this::verify)
                .connect(connector)
                .flatMap(SetupConfirmation::send)
                .onErrorMap(error -> failure(endpoint, error));
    }

    private void verify(Channel channel) {
        CertificateChain chain = CertificateChain.of(channel);
        watch.current().verifyServer(chain);
        chain.requireMember(cluster, expected);
        watch.keepChecking(channel, () -> watch.current().verifyServer(chain));
    }

    private Throwable failure(Endpoint endpoint, Throwable error) {
        if (error instanceof Denied denied) {
            denials.add(endpoint.toString(), denied);
            return new DeniedConnection(denied, true);
        }
        return Objects.requireNonNullElse(DeniedConnection.in(error), error);
    }
}
