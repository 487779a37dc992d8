package io.github.reactiveraft.transport.rsocket.internal.tls;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException.Denied;
import io.github.reactiveraft.api.RaftException.Denied.Reason;
import io.github.reactiveraft.api.spi.LocalNode;
import io.github.reactiveraft.transport.rsocket.Authenticator;
import io.github.reactiveraft.transport.rsocket.Authorizer;
import io.github.reactiveraft.transport.rsocket.Authorizer.Access;
import io.github.reactiveraft.transport.rsocket.Caller;
import io.github.reactiveraft.transport.rsocket.internal.wire.BearerToken;
import io.github.reactiveraft.transport.rsocket.internal.wire.ClientErrors;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import io.rsocket.Payload;
import io.rsocket.RSocket;
import io.rsocket.exceptions.RejectedSetupException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;
import reactor.netty.NettyPipeline;

/** Decides who has connected to a member with TLS, and what they may do. */
public final class ConnectionAuthorizer {

    private static final Logger LOG = LoggerFactory.getLogger(ConnectionAuthorizer.class);

    private final SecuritySettings settings;
    private final Authorizer authorizer;
    private final String cluster;
    private final NodeId self;
    private final TlsReloader watch;
    private final DenialLog denials;
    private final AtomicInteger plainCount = new AtomicInteger();

    public ConnectionAuthorizer(KeySource tls, SecuritySettings settings, LocalNode local) {
        this.settings = settings;
        this.authorizer = Objects.requireNonNullElse(settings.authorizer(), (caller, access) -> access != Access.ADMIN);
        this.cluster = local.cluster();
        this.self = local.self().node();
        this.denials = new DenialLog(self.value());
        this.watch = new TlsReloader(tls, self.value(), this::requireOwn);
    }

    /** A member does not use what the others would refuse. */
    private void requireOwn(KeyMaterial material) {
        material.verifyServer(material.own());
        material.verifyClient(material.own());
        material.own().requireMember(cluster, self);
    }

    public Mono<Void> start() {
        if (settings.acceptsPlain()) {
            LOG.warn("Plain connections are accepted, and may do everything: node={}", self);
        }
        return watch.start();
    }

    public TlsReloader watch() {
        return watch;
    }

    public DenialLog denials() {
        return denials;
    }

    public int plainConnections() {
        return plainCount.get();
    }

    /** For connections to a peer, or to any member; null if they are plain. */
    @Nullable
    public TlsDialer dialer(@Nullable NodeId peer) {
        return settings.connectsPlain() ? null : new TlsDialer(watch, denials, cluster, peer, null);
    }

    /** Called before the first bytes of a connection are handled. */
    public void guard(Channel channel) {
        channel.pipeline().addBefore(NettyPipeline.ReactiveBridge, null, new HandshakeHandler(watch, denials));
    }

    /**
     * Answers a setup frame.
     *
     * @param responder asks for {@link #member} or {@link #client}
     */
    public Mono<RSocket> admit(Channel channel, Supplier<RSocket> responder) {
        try {
            RSocket admitted = responder.get();
            channel.pipeline().remove(HandshakeHandler.class);
            return Mono.just(new SetupConfirmation(admitted));
        } catch (Denied denied) {
            denials.add(DenialLog.host(channel), denied);
            return Mono.error(new RejectedSetupException(ClientErrors.text(denied)));
        }
    }

    /**
     * Throws {@link Denied} unless the other side has a member's certificate. Whether it is one now, the core decides.
     */
    public Permissions<NodeId> member(Channel channel) {
        if (isPlain(channel)) {
            return plain(channel);
        }
        CertificateChain chain = CertificateChain.of(channel);
        watch.current().verifyClient(chain);
        NodeId certified = chain.requireMember(cluster, null);
        watch.keepChecking(channel, () -> watch.current().verifyClient(chain));
        String peer = certified + " at " + DenialLog.host(channel);
        return sender -> sender.equals(certified)
                ? null
                : counted(
                        peer,
                        new Denied(
                                Reason.WRONG_IDENTITY,
                                "The certificate of " + certified + " cannot speak as " + sender
                                        + ": give each node its own"));
    }

    /** Throws {@link Denied} unless the other side shows a certificate, a token or both, and all of that is valid. */
    public Permissions<Authorizer.Request> client(Channel channel, Payload setup) {
        if (isPlain(channel)) {
            return plain(channel);
        }
        CertificateChain chain = CertificateChain.of(channel);
        String token = BearerToken.read(setup);
        Caller caller = new Caller(authenticate(chain, token), chain.isEmpty() ? null : chain.first());
        watch.keepChecking(channel, () -> {
            if (!authenticate(chain, token).equals(caller.name())) {
                throw new Denied(Reason.INVALID_TOKEN, "The token is not that of '" + caller + "' any more");
            }
        });
        String peer = caller + " at " + DenialLog.host(channel);
        return new Permissions<>() {
            @Override
            public @Nullable Denied refusalOf(Authorizer.Request request) {
                return authorize(peer, () -> authorizer.refusal(caller, request));
            }

            @Override
            public @Nullable Denied refusalOfGroup(String group) {
                return authorize(
                        peer,
                        () -> authorizer.hides(caller, group)
                                ? Optional.of("'" + caller
                                        + "' has no access to this group: check its name, or use other credentials")
                                : Optional.empty());
            }
        };
    }

    private static boolean isPlain(Channel channel) {
        return channel.pipeline().get(SslHandler.class) == null;
    }

    private <T> Permissions<T> plain(Channel channel) {
        if (!settings.acceptsPlain()) {
            throw new Denied(Reason.TLS_REQUIRED, "This member takes no plain connections: connect with TLS");
        }
        plainCount.incrementAndGet();
        channel.closeFuture().addListener(closed -> plainCount.decrementAndGet());
        return Permissions.all();
    }

    private String authenticate(CertificateChain chain, @Nullable String token) {
        if (!chain.isEmpty()) {
            watch.current().verifyClient(chain);
        } else if (token == null) {
            throw new Denied(
                    Reason.NO_CREDENTIALS,
                    "The client is unknown: connect with a certificate"
                            + (settings.tokens() == null ? "" : " or a token"));
        }
        return token == null ? chain.name() : owner(token);
    }

    private String owner(String token) {
        Authenticator tokens = settings.tokens();
        if (tokens == null) {
            throw new Denied(Reason.INVALID_TOKEN, "This member takes no tokens: connect with a certificate alone");
        }
        Optional<String> name;
        try {
            name = Objects.requireNonNull(tokens.authenticate(token), "The authenticator returned null");
        } catch (RuntimeException thrown) {
            throw failed(Reason.INVALID_TOKEN, "authenticator", thrown);
        }
        return name.orElseThrow(() -> new Denied(Reason.INVALID_TOKEN, "The token is not valid: get a new one"));
    }

    private @Nullable Denied authorize(String peer, Supplier<Optional<String>> refusal) {
        try {
            return refusal.get()
                    .map(reason -> counted(peer, new Denied(Reason.FORBIDDEN, reason)))
                    .orElse(null);
        } catch (RuntimeException thrown) {
            return counted(peer, failed(Reason.FORBIDDEN, "authorizer", thrown));
        }
    }

    /** What was thrown is logged, but not sent. */
    private static Denied failed(Reason reason, String what, RuntimeException thrown) {
        Denied denied = new Denied(reason, "The " + what + " has failed: see the member's log");
        denied.addSuppressed(thrown);
        return denied;
    }

    private Denied counted(String peer, Denied denied) {
        denials.add(peer, denied);
        return denied;
    }
}
