package io.github.reactiveraft.tables.internal.json;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** Short names for long texts. They are stored, so the calculation never changes. */
public final class Hashes {

    private static final int BYTES = 16;

    private Hashes() {}

    /** The first half of the SHA-256, in hexadecimal. */
    public static String of(byte[] text) {
        return HexFormat.of().formatHex(sha256(text), 0, BYTES);
    }

    /** All 32 bytes. */
    public static byte[] sha256(byte[] text) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(text);
        } catch (NoSuchAlgorithmException inEveryJdk) {
            throw new IllegalStateException(inEveryJdk);
        }
    }
}
