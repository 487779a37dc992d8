package io.github.reactiveraft.transport.rsocket;

import io.github.reactiveraft.api.RaftException.Denied.Reason;
import io.github.reactiveraft.transport.rsocket.internal.tls.ConnectionAuthorizer;
import io.github.reactiveraft.transport.rsocket.internal.tls.KeyMaterial;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A live view of a transport's security, for meters and health checks. All values are empty or 0 before the start, and
 * without {@link Tls}. It is thread-safe, and never blocks.
 */
public final class SecurityStatus {

    private final Supplier<Optional<ConnectionAuthorizer>> connectionAuthorizer;

    SecurityStatus(Supplier<Optional<ConnectionAuthorizer>> connectionAuthorizer) {
        this.connectionAuthorizer = connectionAuthorizer;
    }

    /** How many connections and requests this member has refused for a reason since its start. */
    public long refusals(Reason reason) {
        return connectionAuthorizer
                .get()
                .map(one -> one.denials().count(reason))
                .orElse(0L);
    }

    /** When the certificate in use expires, or an intermediate one if that is earlier. */
    public Optional<Instant> certificateExpiry() {
        return material().flatMap(one -> one.own().expiry());
    }

    /** The CAs that are trusted now. */
    public List<X509Certificate> authorities() {
        return material().map(KeyMaterial::authorities).orElse(List.of());
    }

    /**
     * Returns why the current key and certificate files could not be reloaded, or empty if there is no such problem.
     * After a failed reload, the previous keys and certificates stay in use.
     */
    public Optional<String> reloadFailure() {
        return connectionAuthorizer.get().flatMap(one -> one.watch().failure());
    }

    /**
     * The number of open plaintext connections, which were accepted only because of
     * {@link RSocketRaftTransport#unsafeAcceptPlain}.
     */
    public int plainConnections() {
        return connectionAuthorizer
                .get()
                .map(ConnectionAuthorizer::plainConnections)
                .orElse(0);
    }

    List<X509Certificate> ownCertificates() {
        return material().map(one -> one.own().certificates()).orElse(List.of());
    }

    private Optional<KeyMaterial> material() {
        return connectionAuthorizer.get().flatMap(one -> one.watch().loaded());
    }
}
