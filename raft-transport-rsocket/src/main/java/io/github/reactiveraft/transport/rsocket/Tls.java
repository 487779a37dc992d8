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
 * The TLS configuration of a member or a client: where to find its certificate, its key and the CAs that it trusts.
 * Immutable. The files are read at the start, and again periodically, so you can rotate certificates by replacing the
 * files. See {@code docs/operate/security.md}.
 *
 * <p>A member's certificate has the subject alternative name {@code URI:urn:raft:CLUSTER:NODE}. That is checked instead
 * of host names, so a member can change its address.
 */
public final class Tls {

    private final KeySource source;

    /**
     * The key and certificates of a member or a client, as provided to {@link Tls#supplied}.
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
     * Uses the key and the certificates in PEM files, in UTF-8 or UTF-16.
     *
     * @param certificate the certificate of this member or client, and any intermediate ones, in any order
     * @param key the private key: EC, RSA or EdDSA, as PKCS #8, PKCS #1 or SEC 1 without a password. It may be the same
     *     file as the certificate
     * @param authorities the certificates of one or more CAs
     */
    public static Tls pem(Path certificate, Path key, Path authorities) {
        return new Tls(KeySource.pem(certificate, key, authorities));
    }

    /**
     * Uses the key and the certificates in PKCS #12 or JKS files.
     *
     * @param keyStore must contain exactly one key, whose password is the same as that of the store
     * @param trustStore has the CAs, as trusted certificates
     */
    public static Tls keyStores(Path keyStore, char[] keyPassword, Path trustStore, char[] trustPassword) {
        return new Tls(KeySource.keyStores(keyStore, keyPassword, trustStore, trustPassword));
    }

    /**
     * Trusts the CAs in a PEM file, and presents no certificate. Use it for a client that authenticates with a token.
     */
    public static Tls trusting(Path authorities) {
        return new Tls(KeySource.trusting(authorities));
    }

    /**
     * Takes the key and the certificates from a source other than files, such as a secret store.
     *
     * @param name the name of the source, for log and error messages
     * @param keys is called at the start and at every {@link #checkEvery check}, on a thread that may block. If it
     *     throws at the start, the start fails. If it throws later, the previous keys stay in use
     */
    public static Tls supplied(String name, Supplier<Keys> keys) {
        Objects.requireNonNull(keys, "keys");
        return new Tls(KeySource.supplied(name, () -> {
            Keys now = keys.get();
            return KeyParser.encoded(now.own(), now.authorities());
        }));
    }

    /**
     * Sets how often the files are read and open connections are checked: 10 ms to 1 h, default 2 s. Changed files are
     * used when two consecutive reads find the same contents.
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
