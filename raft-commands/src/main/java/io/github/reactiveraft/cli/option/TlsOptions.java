package io.github.reactiveraft.cli.option;

import io.github.reactiveraft.transport.rsocket.Tls;
import io.github.reactiveraft.transport.rsocket.internal.TextFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Where the files for TLS are, as a picocli mixin. */
public final class TlsOptions {

    @Option(
            names = "--tls",
            paramLabel = "DIR",
            description = "Use TLS, with cert.pem, key.pem and ca.pem from this directory, or else tls.crt, tls.key and"
                    + " ca.crt. Replace the files to rotate them.")
    private @Nullable Path directory;

    @Option(
            names = "--cert",
            paramLabel = "FILE",
            description = "The own certificate and any intermediate ones, instead of the file in --tls.")
    private @Nullable Path certificate;

    @Option(
            names = "--key",
            paramLabel = "FILE",
            description = "Its private key, instead of the file in --tls (default: in the certificate's file).")
    private @Nullable Path key;

    @Option(
            names = "--cacert",
            paramLabel = "FILE",
            description = "Use TLS, and trust the CAs in this file instead of that in --tls.")
    private @Nullable Path authorities;

    /**
     * Takes what no option has given from {@code RAFT_TLS}, {@code RAFT_CERT}, {@code RAFT_KEY} and
     * {@code RAFT_CACERT}.
     */
    public void fillFrom(Function<String, Optional<String>> environment) {
        // A certificate from the environment must not take the place of the one that the command line means.
        if (directory != null) {
            return;
        }
        directory = environment.apply("RAFT_TLS").map(Path::of).orElse(null);
        if (authorities == null) {
            authorities = environment.apply("RAFT_CACERT").map(Path::of).orElse(null);
        }
        if (certificate == null) {
            certificate = environment.apply("RAFT_CERT").map(Path::of).orElse(null);
            key = key != null
                    ? key
                    : environment.apply("RAFT_KEY").map(Path::of).orElse(null);
        }
    }

    public boolean isOn() {
        return directory != null || certificate != null || key != null || authorities != null;
    }

    /**
     * The files, which are not read yet.
     *
     * @param isCertificateRequired false for a client, which may have a token instead
     * @throws IllegalArgumentException if the options leave one out
     */
    public Tls files(boolean isCertificateRequired) {
        Path trusted = authorities != null ? authorities : inDirectory("ca.pem", "ca.crt");
        if (trusted == null) {
            throw new IllegalArgumentException("--cert and --key need the CAs to trust: add --cacert");
        }
        Path own = certificate != null ? certificate : inDirectory("cert.pem", "tls.crt");
        Path ownKey = key != null ? key : inDirectory("key.pem", "tls.key");
        boolean hasKey = key != null || (ownKey != null && Files.exists(ownKey));
        boolean hasCertificate = certificate != null || (own != null && Files.exists(own));
        if (!isCertificateRequired && !hasKey && !hasCertificate) {
            return Tls.trusting(trusted);
        }
        if (own == null) {
            throw new IllegalArgumentException("The own certificate is missing: add --cert");
        }
        return Tls.pem(own, ownKey == null || (!hasKey && hasKeyInside(own)) ? own : ownKey, trusted);
    }

    private static boolean hasKeyInside(Path certificate) {
        try {
            return TextFiles.decode(TextFiles.read(certificate)).contains("PRIVATE KEY");
        } catch (IOException unreadable) {
            throw new IllegalArgumentException(unreadable.getMessage(), unreadable);
        }
    }

    /** The other name is that in a Kubernetes secret. */
    private @Nullable Path inDirectory(String name, String otherName) {
        if (directory == null) {
            return null;
        }
        boolean hasOther = !Files.exists(directory.resolve(name)) && Files.exists(directory.resolve(otherName));
        return directory.resolve(hasOther ? otherName : name);
    }
}
