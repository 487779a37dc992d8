package io.github.reactiveraft.cli.table;

import java.io.IOException;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/**
 * Passes on a text that can be read only once, but no character whose meaning depends on a dialect that the rest may
 * still put in doubt. At the first such character, it checks all the rest, which it keeps in memory, and beyond a limit
 * in a temporary file.
 */
final class CheckedPipe extends Reader {

    private static final int BUFFER_CHARS = 32 << 10;

    /** A short input needs no temporary directory, which a container may lack. */
    private static final int MEMORY_CHARS = 8 << 20;

    private final Reader source;
    private final DialectCheck check;
    private @Nullable CharBuffer kept;
    private @Nullable FileChannel rest;

    CheckedPipe(Reader source, DialectCheck check) {
        this.source = source;
        this.check = check;
    }

    @Override
    public int read(char[] text, int offset, int length) throws IOException {
        if (kept != null) {
            int count = kept.read(CharBuffer.wrap(text, offset, length));
            return count < 0 && rest != null ? readRest(rest, text, offset, length) : count;
        }
        int count = readChecked(text, offset, length);
        if (count > 0 && check.mayDiffer()) {
            keepRest();
        }
        return count;
    }

    private int readChecked(char[] text, int offset, int length) throws IOException {
        int count = source.read(text, offset, length);
        if (count < 0) {
            check.finish();
        } else {
            check.accept(text, offset, count);
        }
        return count;
    }

    /** Checks the rest, and stores it as raw chars, because no encoding could hold the mark for invalid bytes. */
    private void keepRest() throws IOException {
        StringBuilder first = new StringBuilder();
        char[] text = new char[BUFFER_CHARS];
        for (int count = readChecked(text, 0, text.length); count >= 0; count = readChecked(text, 0, text.length)) {
            if (first.length() < MEMORY_CHARS) {
                first.append(text, 0, count);
            } else {
                store(text, count);
            }
        }
        kept = CharBuffer.wrap(first);
        if (rest != null) {
            rest.position(0);
        }
    }

    private void store(char[] text, int count) {
        ByteBuffer bytes = ByteBuffer.allocate(Character.BYTES * count);
        bytes.asCharBuffer().put(text, 0, count);
        try {
            if (rest == null) {
                rest = FileChannel.open(
                        Files.createTempFile("raft-import", ".rows"),
                        StandardOpenOption.READ,
                        StandardOpenOption.WRITE,
                        StandardOpenOption.DELETE_ON_CLOSE);
            }
            while (bytes.hasRemaining()) {
                rest.write(bytes);
            }
        } catch (IOException failed) {
            throw new IllegalArgumentException(
                    "The rest of the pipe cannot be kept in the temporary directory (" + failed
                            + "): name its dialect, which needs no such copy: --spreadsheet, --plain for"
                            + " the CSV of COPY, --format text for its text format, or --null for another NULL",
                    failed);
        }
    }

    private static int readRest(FileChannel file, char[] text, int offset, int length) throws IOException {
        byte[] bytes = Channels.newInputStream(file).readNBytes(Character.BYTES * Math.min(length, BUFFER_CHARS));
        int count = bytes.length / Character.BYTES;
        ByteBuffer.wrap(bytes).asCharBuffer().get(text, offset, count);
        return count == 0 && length > 0 ? -1 : count;
    }

    @Override
    public void close() throws IOException {
        if (rest != null) {
            rest.close();
        }
    }
}
