package io.github.reactiveraft.cli.table;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.github.reactiveraft.transport.rsocket.internal.TextFiles;
import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.Closeable;
import java.io.FilterInputStream;
import java.io.FilterReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CodingErrorAction;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/** The characters of a file in its encoding, without a byte order mark. */
final class TextInput implements Closeable {

    /** Stands for bytes that are not valid in the encoding. No valid bytes give half a surrogate pair. */
    private static final String INVALID = "\uDC80";

    private static final int START_CHARS = 256 << 10;

    private final BufferedReader reader;
    private final Charset charset;
    private final @Nullable Path file;
    private @Nullable CheckedPipe pipe;
    private long byteCount;

    /**
     * The caller closes the source.
     *
     * @param given counts unless the first bytes show a form of Unicode
     * @param file where the source can be read again; null for a pipe
     */
    TextInput(InputStream source, @Nullable Charset given, @Nullable Path file) throws IOException {
        this.file = file;
        BufferedInputStream bytes = new BufferedInputStream(counted(source), 64 << 10);
        bytes.mark(4);
        byte[] start = bytes.readNBytes(4);
        bytes.reset();
        String hex = HexFormat.of().formatHex(start);
        if (hex.matches("504b0304|d0cf11e0|1f8b.*")) {
            throw new IllegalArgumentException(
                    "The file is a spreadsheet or is compressed: save it as CSV, or unpack it");
        }
        Charset found = TextFiles.charset(start);
        charset = given == null || !found.equals(UTF_8) || hex.startsWith("efbbbf") ? found : given;
        reader = new BufferedReader(new InputStreamReader(bytes, decoder()), START_CHARS);
        do {
            reader.mark(1);
        } while (reader.read() == '\uFEFF');
        reader.reset();
    }

    private CharsetDecoder decoder() {
        return charset.newDecoder()
                .replaceWith(INVALID)
                .onMalformedInput(CodingErrorAction.REPLACE)
                .onUnmappableCharacter(CodingErrorAction.REPLACE);
    }

    private InputStream counted(InputStream source) {
        return new FilterInputStream(source) {
            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                int count = super.read(bytes, offset, length);
                byteCount += Math.max(0, count);
                return count;
            }

            // The stream of a named pipe fails if it is asked this.
            @Override
            public int available() {
                return 0;
            }
        };
    }

    BufferedReader reader() {
        return reader;
    }

    /** A reader that throws at the end of a last line without a line break. A database ends each row with one. */
    Reader wholeLines() {
        return new FilterReader(reader) {
            private boolean isInLine;

            @Override
            public int read(char[] text, int offset, int length) throws IOException {
                int count = super.read(text, offset, length);
                if (count > 0) {
                    isInLine = text[offset + count - 1] != '\n' && text[offset + count - 1] != '\r';
                } else if (count < 0 && isInLine) {
                    throw new IllegalArgumentException("The last line has no line break, so the file may be cut off:"
                            + " write it again, or add the line break if that row is whole");
                }
                return count;
            }
        };
    }

    /** Passes over the first characters. */
    void skip(int count) throws IOException {
        if (reader.skip(count) != count) {
            throw new IOException("The file has become shorter");
        }
    }

    /** The reader, which gives nothing that the check may still object to. So many characters were skipped. */
    Reader checkedBy(DialectCheck check, int skipped) throws IOException {
        if (file == null) {
            pipe = new CheckedPipe(reader, check);
            return pipe;
        }
        try (InputStream content = Files.newInputStream(file);
                TextInput again = new TextInput(content, charset, file)) {
            again.skip(skipped);
            char[] text = new char[START_CHARS];
            for (int count = again.reader.read(text); count >= 0; count = again.reader.read(text)) {
                check.accept(text, 0, count);
            }
            check.finish();
        }
        return reader;
    }

    /** For bytes that the text spells in digits. {@link #requireValid} finds those that are invalid. */
    String decode(byte[] bytes) {
        try {
            return decoder().decode(ByteBuffer.wrap(bytes)).toString();
        } catch (CharacterCodingException impossible) {
            throw new IllegalStateException("The decoder replaces invalid bytes", impossible);
        }
    }

    @Override
    public void close() throws IOException {
        if (pipe != null) {
            pipe.close();
        }
    }

    /** About how many bytes have been read. */
    long byteCount() {
        return byteCount;
    }

    /** The first characters, which the reader still gives afterwards. */
    String start() throws IOException {
        CharBuffer start = CharBuffer.allocate(START_CHARS);
        reader.mark(START_CHARS + 1);
        int count = 0;
        while (start.hasRemaining() && count >= 0) {
            count = reader.read(start);
        }
        reader.reset();
        return start.flip().toString();
    }

    /** Throws if the text had invalid bytes. That ends the import, as other rows may be valid only by chance. */
    void requireValid(String text, long line) {
        if (hasLoneSurrogate(text)) {
            throw new IllegalArgumentException("Line " + line + " is not valid " + charset
                    + ": name the file's encoding, as in --encoding windows-1252, or save it as UTF-8");
        }
    }

    static boolean hasLoneSurrogate(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (Character.isSurrogate(text.charAt(i)) && Character.isBmpCodePoint(text.codePointAt(i++))) {
                return true;
            }
        }
        return false;
    }
}
