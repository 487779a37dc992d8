package io.github.reactiveraft.cli.access;

import io.github.reactiveraft.transport.rsocket.internal.TextFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads bearer tokens. No message has a token, or a part of one. */
public final class TokenFiles {

    private static final String SUFFIX = ".token";
    private static final int MIN_LENGTH = 16;

    /** The characters of RFC 6750 §2.1. */
    private static final Pattern USUAL = Pattern.compile("[A-Za-z0-9._~+/-]+=*");

    private static final Pattern TOKEN_NOT_PATH =
            Pattern.compile("[A-Za-z0-9+_=-]{16,}|[A-Za-z0-9+/]{20,}=+|eyJ[A-Za-z0-9._-]+");

    /**
     * What a directory has.
     *
     * @param tokens by the names of their clients; only those that can be used
     * @param errors one for each token file that cannot
     * @param warnings about what may not be meant as it is read
     */
    record Directory(Map<String, String> tokens, List<String> errors, List<String> warnings) {}

    private TokenFiles() {}

    /**
     * The token in a file, without the white space around it.
     *
     * @throws IOException with a message that names the file
     */
    public static String read(Path file, Consumer<String> warnings) throws IOException {
        if (Files.notExists(file) && TOKEN_NOT_PATH.matcher(file.toString()).matches()) {
            throw new IOException("The token file does not exist. Its name looks like a token, so it is not shown: save"
                    + " the token in a file, and name that");
        }
        String token = TextFiles.decode(TextFiles.read(file)).strip();
        if (token.isEmpty() || token.chars().anyMatch(one -> one == 0 || one == 0xFFFD)) {
            throw new IOException(file + (token.isEmpty() ? " is empty" : " is not text")
                    + ": make a token with 'openssl rand -hex 32'");
        }
        if (!USUAL.matcher(token).matches()) {
            warnings.accept(file + " has several lines, or characters such as spaces or quotes. They all count as parts"
                    + " of the token: leave only the token in the file");
        }
        return token;
    }

    /** Reads a file {@code NAME.token} for each client; fails only if the directory cannot be listed. */
    static Directory in(Path directory) throws IOException {
        Directory found = new Directory(new TreeMap<>(), new ArrayList<>(), new ArrayList<>());
        try (Stream<Path> files = Files.list(directory)) {
            files.sorted().forEach(file -> add(file, found));
        } catch (IOException | UncheckedIOException unreadable) {
            throw new IOException(
                    "--tokens needs a directory with readable files NAME.token: " + unreadable, unreadable);
        }
        Map<String, List<String>> owners = new TreeMap<>();
        found.tokens()
                .forEach((name, token) -> owners.computeIfAbsent(token, first -> new ArrayList<>())
                        .add(name));
        for (List<String> names : owners.values()) {
            if (names.size() > 1) {
                names.forEach(found.tokens()::remove);
                found.errors()
                        .add(names.stream()
                                        .map(name -> directory.resolve(name + SUFFIX))
                                        .toList() + " have the same token: each client needs its own");
            }
        }
        return found;
    }

    private static void add(Path file, Directory found) {
        String name = String.valueOf(file.getFileName());
        if (!name.endsWith(SUFFIX) || name.equals(SUFFIX) || name.startsWith("._") || name.startsWith(".#")) {
            // Kubernetes, macOS and editors keep hidden files here.
            if (!name.startsWith(".")) {
                found.warnings().add(file + " is ignored, because it is not called NAME" + SUFFIX);
            }
            return;
        }
        if (name.startsWith(".")) {
            found.warnings().add(file + " is hidden, but its token is accepted: delete it to shut the client out");
        }
        try {
            String token = read(file, found.warnings()::add);
            if (token.length() < MIN_LENGTH) {
                found.errors()
                        .add(file + " needs a token of " + MIN_LENGTH
                                + " characters or more: make one with 'openssl rand -hex 32'");
            } else {
                found.tokens().put(name.substring(0, name.length() - SUFFIX.length()), token);
            }
        } catch (IOException unusable) {
            found.errors().add(String.valueOf(unusable.getMessage()));
        }
    }
}
