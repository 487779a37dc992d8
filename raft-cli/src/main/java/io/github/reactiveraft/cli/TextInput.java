package io.github.reactiveraft.cli;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;

/** Reads JSON text as editors and Windows PowerShell save it: in UTF-8 or UTF-16, with or without a byte order mark. */
final class TextInput {

    /** The most that a cluster accepts as a command. */
    private static final int MAX_BYTES = 16 << 20;

    private TextInput() {}

    /** Throws {@link IllegalArgumentException} if the text is too long, or in another encoding. */
    static String read(InputStream in) throws IOException {
        byte[] bytes = in.readNBytes(MAX_BYTES + 1);
        if (bytes.length > MAX_BYTES) {
            throw new IllegalArgumentException("The JSON may take at most 16 MiB");
        }
        Charset charset = charsetOf(bytes);
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        try {
            // A pipe in PowerShell may add a mark to that of the file.
            return charset.newDecoder().decode(buffer).toString().replaceFirst("^\uFEFF+", "");
        } catch (CharacterCodingException malformed) {
            throw new IllegalArgumentException(
                    "The JSON is not valid " + charset + " at byte " + (buffer.position() + 1) + ": save it as UTF-8",
                    malformed);
        }
    }

    /** JSON begins with an ASCII character, which has a zero byte in UTF-16. */
    private static Charset charsetOf(byte[] bytes) {
        if (bytes.length < 2) {
            return UTF_8;
        } else if (bytes[0] == 0 || bytes[0] == (byte) 0xFE) {
            return UTF_16BE;
        }
        return bytes[1] == 0 || bytes[0] == (byte) 0xFF ? UTF_16LE : UTF_8;
    }
}
