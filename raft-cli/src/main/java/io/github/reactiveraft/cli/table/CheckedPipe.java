package io.github.reactiveraft.cli.table;

import java.io.IOException;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/**
 * Passes on a text that can be read only once, but no character whose meaning depends on a dialect that the rest may
 * still put in doubt. At the first such character, it checks all the rest, which it keeps in a temporary file.
 */
final class CheckedPipe extends Reader {

    private static final int BUFFER_CHARS = 32 << 10;

    private final Reader source;
    private final DialectCheck check;
    private @Nullable FileChannel rest;

    CheckedPipe(Reader source, DialectCheck check) {
        this.source = source;
        this.check = check;
    }

    @Override
    public int read(char[] text, int offset, int length) throws IOException {
        if (rest != null) {
            return readRest(rest, text, offset, length);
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
        FileChannel file = FileChannel.open(
                Files.createTempFile("raft-import", ".rows"),
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE);
        rest = file;
        char[] text = new char[BUFFER_CHARS];
        for (int count = readChecked(text, 0, text.length); count >= 0; count = readChecked(text, 0, text.length)) {
            ByteBuffer bytes = ByteBuffer.allocate(Character.BYTES * count);
            bytes.asCharBuffer().put(text, 0, count);
            while (bytes.hasRemaining()) {
                file.write(bytes);
            }
        }
        file.position(0);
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
