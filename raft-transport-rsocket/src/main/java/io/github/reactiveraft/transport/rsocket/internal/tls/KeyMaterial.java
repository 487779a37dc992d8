package io.github.reactiveraft.transport.rsocket.internal.tls;

import io.github.reactiveraft.api.RaftException.Denied;
import io.github.reactiveraft.api.RaftException.Denied.Reason;
import io.github.reactiveraft.transport.rsocket.internal.wire.WireFormat;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Objects;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;
import reactor.netty.tcp.SslProvider;

/** One reading of the TLS files, ready for use. Immutable. */
public final class KeyMaterial {

    /** It has no renegotiation, so a connection keeps the certificates that it began with. */
    private static final String PROTOCOL = "TLSv1.3";
    /** What the JDK calls the key exchange of that version. */
    private static final String AUTH_TYPE = "UNKNOWN";

    private final CertificateChain own;
    private final List<X509Certificate> authorities;
    private final X509TrustManager trust;
    private final SslProvider client;
    private final SslProvider waitingClient;
    private final @Nullable SslProvider server;

    KeyMaterial(KeyParser.@Nullable OwnKey key, List<X509Certificate> authorities)
            throws GeneralSecurityException, IOException {
        this.own = new CertificateChain(key == null ? List.of() : key.chain());
        this.authorities = authorities;
        this.trust = trusting(authorities);
        SslContextBuilder calling = SslContextBuilder.forClient();
        SslContext context = context(key == null ? calling : calling.keyManager(key.key(), key.chain()));
        this.client = provider(context).build();
        this.waitingClient = provider(context)
                .handlerConfigurator(KeyMaterial::markAsWaiting)
                .build();
        this.server = key == null
                ? null
                : provider(context(SslContextBuilder.forServer(key.key(), key.chain())
                                .clientAuth(ClientAuth.OPTIONAL)))
                        .build();
    }

    private static SslContext context(SslContextBuilder builder) throws SSLException {
        return builder.sslProvider(io.netty.handler.ssl.SslProvider.JDK)
                .protocols(PROTOCOL)
                .trustManager(new DeferredTrustManager())
                .build();
    }

    private static SslProvider.Builder provider(SslContext context) {
        return SslProvider.builder().sslContext(context);
    }

    /** A node agrees on no application protocol, but sees the name before it does any work for the handshake. */
    private static void markAsWaiting(SslHandler handler) {
        SSLParameters parameters = handler.engine().getSSLParameters();
        parameters.setApplicationProtocols(new String[] {WireFormat.STARTING_MARK});
        handler.engine().setSSLParameters(parameters);
        // The client limits the whole attempt.
        handler.setHandshakeTimeoutMillis(0);
    }

    private static X509TrustManager trusting(List<X509Certificate> authorities)
            throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        for (X509Certificate authority : authorities) {
            store.setCertificateEntry("authority-" + store.size(), authority);
        }
        TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
        factory.init(store);
        return (X509TrustManager) factory.getTrustManagers()[0];
    }

    public CertificateChain own() {
        return own;
    }

    public List<X509Certificate> authorities() {
        return authorities;
    }

    /** @param canWait whether a busy node may keep the connection waiting */
    SslProvider client(boolean canWait) {
        return canWait ? waitingClient : client;
    }

    SslProvider server() {
        return Objects.requireNonNull(server, "A member has a key");
    }

    /** Throws {@link Denied} unless the chain is good now for the side that opens a connection. */
    void verifyClient(CertificateChain chain) {
        verify(chain, true);
    }

    /** Likewise, for the side that accepts it. */
    void verifyServer(CertificateChain chain) {
        verify(chain, false);
    }

    private void verify(CertificateChain chain, boolean isClient) {
        if (chain.isEmpty()) {
            throw new Denied(Reason.NO_CREDENTIALS, "A certificate is needed: use Tls.pem or Tls.keyStores");
        }
        X509Certificate[] all = chain.certificates().toArray(X509Certificate[]::new);
        try {
            chain.first().checkValidity();
            if (isClient) {
                trust.checkClientTrusted(all, AUTH_TYPE);
            } else {
                trust.checkServerTrusted(all, AUTH_TYPE);
            }
        } catch (CertificateExpiredException | CertificateNotYetValidException outdated) {
            throw new Denied(
                    Reason.EXPIRED_CERTIFICATE,
                    chain + " is not valid now (" + outdated.getMessage() + "): renew it, or correct the clock");
        } catch (CertificateException untrusted) {
            throw new Denied(
                    Reason.UNTRUSTED_CERTIFICATE,
                    chain + " is not trusted: have it signed by a trusted CA, or add its CA (" + untrusted.getMessage()
                            + ")");
        }
    }
}
