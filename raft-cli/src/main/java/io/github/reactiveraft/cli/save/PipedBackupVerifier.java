package io.github.reactiveraft.cli.save;

import io.github.reactiveraft.cli.report.PrintedBackup;
import io.github.reactiveraft.cli.report.ReportingCommand;
import io.github.reactiveraft.core.backup.Backup;
import io.github.reactiveraft.core.backup.BackupProgress;
import io.github.reactiveraft.core.backup.internal.file.BackupReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Enumeration;
import java.util.Iterator;

/** Verifies a backup that passes through a pipe, so that it needs no file. */
public final class PipedBackupVerifier {

    private PipedBackupVerifier() {}

    /** Reads a whole backup, and writes each byte of it to the copy. */
    static PrintedBackup verify(InputStream content, OutputStream copy, BackupProgress progress) {
        Copying passing = new Copying(content, copy);
        try {
            BackupReader reader = new BackupReader(ReportingCommand.PIPE, passing);
            Backup backup = reader.read(reader.header().expectedBytes(), chunk -> {}, progress);
            copy.flush();
            return PrintedBackup.of(
                    backup,
                    passing.byteCount,
                    reader.identity(),
                    reader.header().isLocal());
        } catch (IOException broken) {
            throw new UncheckedIOException("The backup is not whole, because the pipe failed: " + broken, broken);
        }
    }

    /** The chunks as one stream, which throws what the iterator throws. */
    @SuppressWarnings("JdkObsolete") // SequenceInputStream takes nothing newer.
    public static InputStream joined(Iterator<ByteBuffer> chunks) {
        return new SequenceInputStream(new Enumeration<>() {
            @Override
            public boolean hasMoreElements() {
                return chunks.hasNext();
            }

            @Override
            public InputStream nextElement() {
                ByteBuffer part = chunks.next();
                byte[] bytes = new byte[part.remaining()];
                part.get(bytes);
                return new ByteArrayInputStream(bytes);
            }
        });
    }

    private static final class Copying extends InputStream {

        private final InputStream source;
        private final OutputStream copy;
        private long byteCount;

        Copying(InputStream source, OutputStream copy) {
            this.source = source;
            this.copy = copy;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            int count = source.read(bytes, offset, length);
            if (count > 0) {
                copy.write(bytes, offset, count);
                byteCount += count;
            }
            return count;
        }
    }
}
