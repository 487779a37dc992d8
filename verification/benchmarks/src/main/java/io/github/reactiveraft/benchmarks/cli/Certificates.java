package io.github.reactiveraft.benchmarks.cli;

import io.github.reactiveraft.benchmarks.cluster.ClusterSpec;
import io.github.reactiveraft.processes.CleanupHook;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** A temporary copy of a cluster's certificates, so that an exchange leaves the originals as they are. */
final class Certificates implements AutoCloseable {

    private static final String OPTION = "-Dbenchmark.tls=";
    private static final String RENEWED = "renewed";

    private final ClusterSpec spec;
    private final Path originals;
    private final Path copy;

    Certificates(ClusterSpec spec) throws IOException {
        this.spec = spec;
        this.originals = directory(spec).orElseThrow();
        this.copy = Files.createTempDirectory("benchmark-certificates-");
        CleanupHook.add(copy);
        members(spec).forEach(member -> copy(originals, member, "key.pem", "cert.pem", "ca.pem"));
        copy(originals, "admin", "key.pem", "cert.pem", "ca.pem");
    }

    /** The directory in the Java options, if it has a renewed certificate for each member. */
    static Optional<Path> directory(ClusterSpec spec) {
        return spec.javaOptions().stream()
                .filter(option -> option.startsWith(OPTION))
                .findFirst()
                .map(option -> Path.of(option.substring(OPTION.length())))
                .filter(found -> members(spec).stream()
                        .allMatch(member -> Files.exists(found.resolve(Path.of(RENEWED, member, "cert.pem")))));
    }

    private static List<String> members(ClusterSpec spec) {
        return IntStream.rangeClosed(1, spec.memberCount())
                .mapToObj(number -> "n" + number)
                .toList();
    }

    /** The cluster that uses the copy: of two values of a property, Java takes the last. */
    ClusterSpec spec() {
        return spec.withJavaOption(OPTION + copy);
    }

    void renew() {
        members(spec).forEach(member -> copy(originals.resolve(RENEWED), member, "key.pem", "cert.pem"));
    }

    private void copy(Path from, String owner, String... files) {
        try {
            Path to = Files.createDirectories(copy.resolve(owner));
            for (String file : files) {
                Files.copy(from.resolve(owner).resolve(file), to.resolve(file), StandardCopyOption.REPLACE_EXISTING);
            }
        } catch (IOException refused) {
            throw new UncheckedIOException("Cannot copy the files in " + from.resolve(owner), refused);
        }
    }

    @Override
    public void close() {
        CleanupHook.delete(copy);
    }
}
