package io.github.reactiveraft.transport.rsocket;

import java.security.cert.X509Certificate;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** An authenticated client. */
public final class Caller {

    private final String name;
    private final @Nullable X509Certificate certificate;

    /** Public for tests of an {@link Authorizer}. */
    public Caller(String name, @Nullable X509Certificate certificate) {
        this.name = Objects.requireNonNull(name, "name");
        this.certificate = certificate;
    }

    /**
     * The name that the {@link Authenticator} has for its token. Without a token, the common name of its certificate,
     * or the whole subject unless that has exactly one.
     */
    public String name() {
        return name;
    }

    /** Its verified certificate, if it has shown one. */
    public Optional<X509Certificate> certificate() {
        return Optional.ofNullable(certificate);
    }

    @Override
    public String toString() {
        return name;
    }
}
