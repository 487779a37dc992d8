package io.github.reactiveraft.transport.rsocket.internal;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HexFormat;

/** Reads the texts that people write, in whichever encoding their editor or shell has chosen. */
public final class TextFiles {

    /** Ten times the size of a system's whole list of CAs. */
    public static final int MAX_BYTES = 4 * 1024 * 1024;

    private static final String PADDING = "(?:[\\s\\p{Z}\\p{Cf}]|\\u00C2\\u00A0|\\u00EF\\u00BB\\u00BF)++";

    private TextFiles() {}

    /**
     * The bytes of a file. Blocks.
     *
     * @throws IOException with a message that begins with the file's name
     */
    public static byte[] read(Path file) throws IOException {
        if (file.toString().isEmpty()) {
            throw new IOException("A file's name is empty: check the variable that it comes from");
        }
        byte[] content;
        try (InputStream in = Files.newInputStream(file)) {
            content = in.readNBytes(MAX_BYTES + 1);
        } catch (NoSuchFileException missing) {
            throw new IOException(file + " does not exist", missing);
        } catch (AccessDeniedException denied) {
            throw new IOException(file + " may not be read by this user: check its owner and permissions", denied);
        } catch (IOException failed) {
            throw new IOException(file + " cannot be read: " + failed.getMessage(), failed);
        }
        if (content.length > MAX_BYTES) {
            throw new IOException(file + " has more than " + MAX_BYTES + " bytes: check that it is the right file");
        }
        return content;
    }

    /**
     * Decodes UTF-8, UTF-16 or UTF-32. The text has no byte order marks, its lines end with a line feed, and its spaces
     * are ordinary ones. Anything else counts as Latin-1.
     */
    public static String decode(byte[] content) {
        String text;
        try {
            text = decodeExactly(content);
        } catch (IllegalArgumentException notUnicode) {
            text = new String(
                            content,
                            charset(content).equals(StandardCharsets.UTF_8)
                                    ? StandardCharsets.ISO_8859_1
                                    : charset(content))
                    .replace("\u00EF\u00BB\u00BF", "");
        }
        // Files that were joined have marks in the middle, too.
        return text.replaceAll("[\\uFEFF\\u200B]", "")
                .replaceAll("\\p{Zs}", " ")
                .replaceAll("\\R", "\n");
    }

    /**
     * Decodes data, of which only the byte order marks at the start are dropped.
     *
     * @throws IllegalArgumentException unless it is UTF-8, UTF-16 or UTF-32
     */
    public static String decodeExactly(byte[] content) {
        ByteBuffer buffer = ByteBuffer.wrap(content);
        try {
            // A pipe in PowerShell may add a mark to that of the file.
            return charset(content).newDecoder().decode(buffer).toString().replaceFirst("^\uFEFF+", "");
        } catch (CharacterCodingException malformed) {
            throw new IllegalArgumentException(
                    "The text is not valid " + charset(content) + " at byte " + (buffer.position() + 1)
                            + ": save it as UTF-8",
                    malformed);
        }
    }

    /**
     * A name or a value without the spaces and invisible characters that pasting leaves around it, also as
     * {@link java.util.Properties} misreads them from UTF-8.
     */
    public static String strip(String pasted) {
        return pasted.replaceAll("^" + PADDING + "|" + PADDING + "\\z", "");
    }

    /** Detects the encoding from a byte order mark, or else from the zeros in the first four bytes (RFC 4627 §3). */
    public static Charset charset(byte[] content) {
        String start = HexFormat.of().formatHex(content, 0, Math.min(4, content.length));
        if (start.matches("fffe0000|..000000")) {
            return Charset.forName("UTF-32LE");
        }
        if (start.matches("0000feff|000000..")) {
            return Charset.forName("UTF-32BE");
        }
        if (start.matches("(fffe|..00).*")) {
            return StandardCharsets.UTF_16LE;
        }
        return start.matches("(feff|00).*") ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_8;
    }
}
