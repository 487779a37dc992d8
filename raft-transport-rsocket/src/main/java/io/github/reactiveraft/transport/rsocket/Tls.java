package io.github.reactiveraft.transport.rsocket;

import io.github.reactiveraft.transport.rsocket.internal.TextFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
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

    private static final Duration DEFAULT_INTERVAL = Duration.ofSeconds(2);

    private final String name;
    private final Source<List<byte[]>> source;
    private final Parser parser;
    private final Duration interval;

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

    private interface Source<T> {
        T read() throws GeneralSecurityException, IOException;
    }

    /** Gets the contents of the files, in their order. */
    private interface Parser {
        KeyMaterial parse(List<byte[]> contents) throws GeneralSecurityException, IOException;
    }

    private Tls(List<Path> files, Duration interval, Parser parser) {
        this("TLS files " + files, () -> contents(files), interval, parser);
    }

    private Tls(String name, Source<List<byte[]>> source, Duration interval, Parser parser) {
        this.name = name;
        this.source = source;
        this.interval = interval;
        this.parser = parser;
    }

    /**
     * From PEM files, in UTF-8 or UTF-16.
     *
     * @param certificate the own certificate and any intermediate ones, in any order
     * @param key its key: EC, RSA or EdDSA, as PKCS #8, PKCS #1 or SEC 1 without a password. It may be the same file
     * @param authorities the certificates of one or more CAs
     */
    public static Tls pem(Path certificate, Path key, Path authorities) {
        return new Tls(
                List.of(certificate, key, authorities),
                DEFAULT_INTERVAL,
                contents -> new KeyMaterial(
                        PemKeys.own(PemFile.parse(certificate, contents.get(0)), PemFile.parse(key, contents.get(1))),
                        PemKeys.authorities(PemFile.parse(authorities, contents.get(2)), key)));
    }

    /**
     * From PKCS #12 or JKS files.
     *
     * @param keyStore has exactly one key, with the password of the store
     * @param trustStore has the CAs, as trusted certificates
     */
    public static Tls keyStores(Path keyStore, char[] keyPassword, Path trustStore, char[] trustPassword) {
        char[] forKey = keyPassword.clone();
        char[] forTrust = trustPassword.clone();
        return new Tls(
                List.of(keyStore, trustStore),
                DEFAULT_INTERVAL,
                contents -> new KeyMaterial(
                        named(keyStore, () -> KeyFiles.storedKey(contents.get(0), forKey)),
                        named(trustStore, () -> KeyFiles.storedCertificates(contents.get(1), forTrust))));
    }

    private static <T> T named(Path store, Source<T> content) throws GeneralSecurityException {
        try {
            return content.read();
        } catch (GeneralSecurityException | IOException unusable) {
            throw new GeneralSecurityException(store + " is no usable key store: " + unusable, unusable);
        }
    }

    /** For a client with a token and no certificate: only the CAs, from a PEM file. */
    public static Tls trusting(Path authorities) {
        return new Tls(
                List.of(authorities),
                DEFAULT_INTERVAL,
                contents ->
                        new KeyMaterial(null, PemKeys.authorities(PemFile.parse(authorities, contents.get(0)), null)));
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
        return new Tls("TLS keys of " + name, () -> KeyFiles.encoded(keys.get()), DEFAULT_INTERVAL, KeyFiles::decoded);
    }

    /**
     * How often the files are read and open connections are checked: 10 ms to 1 h, default 2 s. Changed files are used
     * when two readings in a row agree.
     */
    public Tls checkEvery(Duration time) {
        if (time.compareTo(Duration.ofMillis(10)) < 0 || time.compareTo(Duration.ofHours(1)) > 0) {
            throw new IllegalArgumentException("checkEvery takes 10 ms to 1 h, but is " + time);
        }
        return new Tls(name, source, time, parser);
    }

    Duration interval() {
        return interval;
    }

    /** Blocks. */
    List<byte[]> read() throws GeneralSecurityException, IOException {
        return source.read();
    }

    private static List<byte[]> contents(List<Path> files) throws IOException {
        List<byte[]> contents = new ArrayList<>();
        for (Path file : files) {
            contents.add(TextFiles.read(file));
        }
        return contents;
    }

    KeyMaterial parse(List<byte[]> contents) throws GeneralSecurityException, IOException {
        return parser.parse(contents);
    }

    @Override
    public String toString() {
        return name;
    }
}
