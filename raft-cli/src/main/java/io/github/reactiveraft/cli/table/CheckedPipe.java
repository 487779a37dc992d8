package io.github.reactiveraft.cli.table;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.Reader;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Passes on a text that can be read only once, but no character whose meaning depends on a dialect that the rest may
 * still put in doubt. At the first such character, it checks all the rest. It keeps that in an eighth of the heap, and
 * only beyond that in a temporary file, because a container may have no directory for one.
 */
final class CheckedPipe extends Reader {

    /** {@link DataOutputStream#writeUTF} takes 65,535 bytes, and needs up to 3 for a character. */
    private static final int PIECE_CHARS = 16 << 10;

    /** What a piece takes besides its characters. A slow pipe gives many short ones. */
    private static final int STRING_BYTES = 64;

    private final Reader source;
    private final DialectCheck check;
    private final char[] buffer = new char[PIECE_CHARS];
    private final Queue<String> kept = new ArrayDeque<>();
    private @Nullable FileChannel rest;
    private boolean isAllChecked;
    private String piece = "";
    private int position;

    CheckedPipe(Reader source, DialectCheck check) {
        this.source = source;
        this.check = check;
    }

    @Override
    public int read(char[] text, int offset, int length) throws IOException {
        if (position == piece.length()) {
            piece = isAllChecked ? nextKept() : nextChecked();
            position = 0;
            if (!isAllChecked && check.mayDiffer()) {
                keepRest();
            }
        }
        int count = Math.min(length, piece.length() - position);
        piece.getChars(position, position + count, text, offset);
        position += count;
        return piece.isEmpty() ? -1 : count;
    }

    /** Empty at the end. */
    private String nextChecked() throws IOException {
        int count = source.read(buffer);
        isAllChecked = count < 0;
        if (isAllChecked) {
            check.finish();
            return "";
        }
        check.accept(buffer, 0, count);
        return new String(buffer, 0, count);
    }

    private void keepRest() throws IOException {
        long freeBytes = Runtime.getRuntime().maxMemory() / 8;
        for (String next = nextChecked(); !next.isEmpty(); next = nextChecked()) {
            freeBytes -= STRING_BYTES + Character.BYTES * (long) next.length();
            if (freeBytes >= 0) {
                kept.add(next);
            } else {
                store(next);
            }
        }
        if (rest != null) {
            rest.position(0);
        }
    }

    /** Unlike a charset, this encoding holds the mark for invalid bytes. */
    private void store(String text) {
        try {
            if (rest == null) {
                rest = FileChannel.open(
                        Files.createTempFile("raft-import", ".rows"),
                        StandardOpenOption.READ,
                        StandardOpenOption.WRITE,
                        StandardOpenOption.DELETE_ON_CLOSE);
            }
            new DataOutputStream(Channels.newOutputStream(rest)).writeUTF(text);
        } catch (IOException failed) {
            throw new IllegalArgumentException(
                    "The rest of the pipe cannot be kept in the temporary directory (" + failed
                            + "): name its dialect, which needs no such copy: --spreadsheet, --plain for"
                            + " the CSV of COPY, --format text for its text format, or --null for another NULL",
                    failed);
        }
    }

    /** Empty at the end. */
    private String nextKept() throws IOException {
        if (!kept.isEmpty()) {
            return kept.remove();
        }
        return rest == null || rest.position() == rest.size()
                ? ""
                : new DataInputStream(Channels.newInputStream(rest)).readUTF();
    }

    @Override
    public void close() throws IOException {
        if (rest != null) {
            rest.close();
        }
    }
}
