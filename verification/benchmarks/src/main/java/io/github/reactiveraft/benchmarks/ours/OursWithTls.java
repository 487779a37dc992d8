package io.github.reactiveraft.benchmarks.ours;

import io.github.reactiveraft.transport.rsocket.Tls;
import java.nio.file.Path;
import java.util.Optional;

/** This library with mutual TLS on all connections. */
final class OursWithTls extends Ours {

    @Override
    Optional<Tls> tls(String owner) {
        String directory = System.getProperty("benchmark.tls");
        if (directory == null) {
            throw new IllegalStateException("Make the certificates of docs/operate/security.md with cluster=tally,"
                    + " and add --java-option=-Dbenchmark.tls=DIR");
        }
        Path files = Path.of(directory, owner);
        return Optional.of(Tls.pem(files.resolve("cert.pem"), files.resolve("key.pem"), files.resolve("ca.pem")));
    }
}
