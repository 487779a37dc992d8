package io.github.reactiveraft.reach;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;

/** Short hashes, which show whether a kept result still belongs to the code. */
final class Fingerprints {

    private static final int BYTE_COUNT = 8;

    private Fingerprints() {}

    static String of(String... texts) {
        return text(sha256().digest(String.join("\n", texts).getBytes(UTF_8)));
    }

    static String ofClasses(Path classes, List<String> classNames) throws IOException {
        MessageDigest digest = sha256();
        for (String name : classNames) {
            digest.update(Files.readAllBytes(ProjectModule.classFile(classes, name)));
        }
        return text(digest.digest());
    }

    private static String text(byte[] hash) {
        return HexFormat.of().formatHex(hash, 0, BYTE_COUNT);
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException impossible) {
            throw new AssertionError("Every JDK has SHA-256", impossible);
        }
    }
}
