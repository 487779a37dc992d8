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
 * A live view of a transport's security, for meters and health checks. All is empty or 0 before the start, and without
 * {@link Tls}. For any thread; never blocks.
 */
public final class SecurityStatus {

    private final Supplier<Optional<ConnectionAuthorizer>> gatekeeper;

    SecurityStatus(Supplier<Optional<ConnectionAuthorizer>> gatekeeper) {
        this.gatekeeper = gatekeeper;
    }

    /** How many connections and requests this member has refused for a reason since its start. */
    public long refusals(Reason reason) {
        return gatekeeper.get().map(one -> one.denials().count(reason)).orElse(0L);
    }

    /** When the certificate in use expires, or an intermediate one if that is earlier. */
    public Optional<Instant> certificateExpiry() {
        return material().flatMap(one -> one.own().expiry());
    }

    /** The CAs that are trusted now. */
    public List<X509Certificate> authorities() {
        return material().map(KeyMaterial::authorities).orElse(List.of());
    }

    /** Why the files cannot be used as they are now, so that their former contents still are. */
    public Optional<String> reloadFailure() {
        return gatekeeper.get().flatMap(one -> one.watch().failure());
    }

    /** The open connections that only {@link RSocketRaftTransport#unsafeAcceptPlain} has let in. */
    public int plainConnections() {
        return gatekeeper.get().map(ConnectionAuthorizer::plainConnections).orElse(0);
    }

    private Optional<KeyMaterial> material() {
        return gatekeeper.get().flatMap(one -> one.watch().loaded());
    }
}
