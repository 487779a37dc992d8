package io.github.reactiveraft.cli.node;

import io.github.reactiveraft.examples.members.StartFailure;
import io.github.reactiveraft.transport.rsocket.Authenticator;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/** Reads a directory with a file {@code NAME.token} for each client. */
final class TokenFiles {

    private static final String SUFFIX = ".token";

    private TokenFiles() {}

    static Authenticator in(Path directory) {
        Map<String, String> tokens = new TreeMap<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "?*" + SUFFIX)) {
            for (Path file : files) {
                String name = String.valueOf(file.getFileName());
                tokens.put(
                        name.substring(0, name.length() - SUFFIX.length()),
                        Files.readString(file).strip());
            }
            if (tokens.isEmpty()) {
                throw new StartFailure(
                        "--tokens " + directory + " has no tokens: add a file NAME.token for each client", null);
            }
            return Authenticator.of(tokens);
        } catch (IOException unreadable) {
            throw new StartFailure(
                    "--tokens needs a directory with readable files NAME.token: " + unreadable, unreadable);
        } catch (IllegalArgumentException weak) {
            throw new StartFailure("--tokens " + directory + " cannot be used. " + weak.getMessage(), weak);
        }
    }
}
