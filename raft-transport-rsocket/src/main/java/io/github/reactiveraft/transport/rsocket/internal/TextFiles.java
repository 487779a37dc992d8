package io.github.reactiveraft.transport.rsocket.internal;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HexFormat;

/** Reads small files that people write, in whichever encoding their editor or shell has chosen. */
public final class TextFiles {

    /** Ten times the size of a system's whole list of CAs. */
    public static final int MAX_BYTES = 4 * 1024 * 1024;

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
     * are ordinary ones. What cannot be decoded becomes U+FFFD.
     */
    public static String decode(byte[] content) {
        // Files that were joined have marks in the middle, too.
        return new String(content, charset(content))
                .replaceAll("[\\uFEFF\\u200B]", "")
                .replaceAll("\\p{Zs}", " ")
                .replaceAll("\\R", "\n");
    }

    /** Without a mark, the zero bytes of the first character tell, as in RFC 4627 §3. */
    private static Charset charset(byte[] content) {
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
