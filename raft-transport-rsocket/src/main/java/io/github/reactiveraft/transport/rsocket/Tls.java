package io.github.reactiveraft.transport.rsocket;

import io.github.reactiveraft.transport.rsocket.internal.tls.KeyParser;
import io.github.reactiveraft.transport.rsocket.internal.tls.KeySource;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Where a member or a client has its certificate, its key and the CAs that it trusts. Immutable. The files are read at
 * the start, and again while it runs: replace them to rotate. See {@code docs/operate/security.md}.
 *
 * <p>A member's certificate has the subject alternative name {@code URI:urn:raft:CLUSTER:NODE}. That is checked instead
 * of host names, so a member can move.
 */
public final class Tls {

    private final KeySource source;

    /**
     * What a member or a client needs for TLS, at one moment.
     *
     * @param own its key with its certificate, then any intermediate ones; empty for a client with a token only
     * @param authorities the certificates of one or more CAs
     */
    public record Keys(Optional<KeyStore.PrivateKeyEntry> own, List<X509Certificate> authorities) {

        /** Copies the list. */
        public Keys {
            authorities = List.copyOf(authorities);
        }
    }

    private Tls(KeySource source) {
        this.source = source;
    }

    /**
     * From PEM files, in UTF-8 or UTF-16.
     *
     * @param certificate the own certificate and any intermediate ones, in any order
     * @param key its key: EC, RSA or EdDSA, as PKCS #8, PKCS #1 or SEC 1 without a password. It may be the same file
     * @param authorities the certificates of one or more CAs
     */
    public static Tls pem(Path certificate, Path key, Path authorities) {
        return new Tls(KeySource.pem(certificate, key, authorities));
    }

    /**
     * From PKCS #12 or JKS files.
     *
     * @param keyStore has exactly one key, with the password of the store
     * @param trustStore has the CAs, as trusted certificates
     */
    public static Tls keyStores(Path keyStore, char[] keyPassword, Path trustStore, char[] trustPassword) {
        return new Tls(KeySource.keyStores(keyStore, keyPassword, trustStore, trustPassword));
    }

    /** For a client with a token and no certificate: only the CAs, from a PEM file. */
    public static Tls trusting(Path authorities) {
        return new Tls(KeySource.trusting(authorities));
    }

    /**
     * From a source other than files, such as a store of secrets.
     *
     * @param name of the source, for messages
     * @param keys asked whenever files would be read, on a thread that may block. If it throws, the start fails; later,
     *     the former keys stay in use
     */
    public static Tls supplied(String name, Supplier<Keys> keys) {
        Objects.requireNonNull(keys, "keys");
        return new Tls(KeySource.supplied(name, () -> {
            Keys now = keys.get();
            return KeyParser.encoded(now.own(), now.authorities());
        }));
    }

    /**
     * How often the files are read and open connections are checked: 10 ms to 1 h, default 2 s. Changed files are used
     * when two readings in a row agree.
     */
    public Tls checkEvery(Duration time) {
        if (time.compareTo(Duration.ofMillis(10)) < 0 || time.compareTo(Duration.ofHours(1)) > 0) {
            throw new IllegalArgumentException("checkEvery takes 10 ms to 1 h, but is " + time);
        }
        return new Tls(source.checkedEvery(time));
    }

    KeySource source() {
        return source;
    }

    @Override
    public String toString() {
        return source.toString();
    }
}
