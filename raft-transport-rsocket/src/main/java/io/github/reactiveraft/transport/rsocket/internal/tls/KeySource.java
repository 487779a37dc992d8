package io.github.reactiveraft.transport.rsocket.internal.tls;

import io.github.reactiveraft.transport.rsocket.internal.TextFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Reads and parses the keys that a user has named with {@code Tls}. Immutable. */
public final class KeySource {

    private static final Duration DEFAULT_INTERVAL = Duration.ofSeconds(2);

    private final String name;
    private final Source<List<byte[]>> source;
    private final Parser parser;
    private final Duration interval;

    public interface Source<T> {
        T read() throws GeneralSecurityException, IOException;
    }

    /** Gets the contents of the files, in their order. */
    private interface Parser {
        KeyMaterial parse(List<byte[]> contents) throws GeneralSecurityException, IOException;
    }

    private KeySource(List<Path> files, Duration interval, Parser parser) {
        this("TLS files " + files, () -> contents(files), interval, parser);
    }

    private KeySource(String name, Source<List<byte[]>> source, Duration interval, Parser parser) {
        this.name = name;
        this.source = source;
        this.interval = interval;
        this.parser = parser;
    }

    public static KeySource pem(Path certificate, Path key, Path authorities) {
        return new KeySource(
                List.of(certificate, key, authorities),
                DEFAULT_INTERVAL,
                contents -> new KeyMaterial(
                        PemKeys.own(PemFile.parse(certificate, contents.get(0)), PemFile.parse(key, contents.get(1))),
                        PemKeys.authorities(PemFile.parse(authorities, contents.get(2)), key)));
    }

    public static KeySource keyStores(Path keyStore, char[] keyPassword, Path trustStore, char[] trustPassword) {
        char[] forKey = keyPassword.clone();
        char[] forTrust = trustPassword.clone();
        return new KeySource(
                List.of(keyStore, trustStore),
                DEFAULT_INTERVAL,
                contents -> new KeyMaterial(
                        named(keyStore, () -> KeyParser.storedKey(contents.get(0), forKey)),
                        named(trustStore, () -> KeyParser.storedCertificates(contents.get(1), forTrust))));
    }

    private static <T> T named(Path store, Source<T> content) throws GeneralSecurityException {
        try {
            return content.read();
        } catch (GeneralSecurityException | IOException unusable) {
            throw new GeneralSecurityException(store + " is no usable key store: " + unusable, unusable);
        }
    }

    public static KeySource trusting(Path authorities) {
        return new KeySource(
                List.of(authorities),
                DEFAULT_INTERVAL,
                contents ->
                        new KeyMaterial(null, PemKeys.authorities(PemFile.parse(authorities, contents.get(0)), null)));
    }

    /** For keys that come as {@link KeyParser#encoded} gives them. */
    public static KeySource supplied(String name, Source<List<byte[]>> encoded) {
        return new KeySource("TLS keys of " + name, encoded, DEFAULT_INTERVAL, KeyParser::decoded);
    }

    public KeySource checkedEvery(Duration time) {
        return new KeySource(name, source, time, parser);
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
