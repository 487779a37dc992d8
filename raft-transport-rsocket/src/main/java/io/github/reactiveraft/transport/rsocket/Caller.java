package io.github.reactiveraft.transport.rsocket;

import java.security.cert.X509Certificate;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** An authenticated client. */
public final class Caller {

    private final String name;
    private final @Nullable X509Certificate certificate;

    /** Creates a caller. This constructor is public so that you can test an {@link Authorizer}. */
    public Caller(String name, @Nullable X509Certificate certificate) {
        this.name = Objects.requireNonNull(name, "name");
        this.certificate = certificate;
    }

    /**
     * The name of the client. If it presented a token, this is the name that the {@link Authenticator} returned.
     * Otherwise it is the common name (CN) of its certificate, or the whole subject if that has no common name or
     * several.
     */
    public String name() {
        return name;
    }

    /** The client's verified certificate; empty if it presented none. */
    public Optional<X509Certificate> certificate() {
        return Optional.ofNullable(certificate);
    }

    @Override
    public String toString() {
        return name;
    }
}
