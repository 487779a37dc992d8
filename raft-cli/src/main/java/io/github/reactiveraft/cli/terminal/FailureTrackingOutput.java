package io.github.reactiveraft.cli.terminal;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Remembers a failed write, which a {@code PrintWriter} would swallow. */
final class FailureTrackingOutput extends OutputStream {

    private final OutputStream target;
    private volatile @Nullable IOException failure;

    FailureTrackingOutput(OutputStream target) {
        this.target = target;
    }

    boolean hasFailed() {
        return failure != null;
    }

    /** Why a file lacks some of the output. The reader of a pipe may leave when it has enough, so that is no loss. */
    Optional<IOException> loss() {
        return Optional.ofNullable(failure).filter(any -> isFile());
    }

    /** The text of an error depends on the locale, but a pipe never has a position. */
    private boolean isFile() {
        try {
            return target instanceof FileOutputStream file && file.getChannel().position() >= 0;
        } catch (IOException noPosition) {
            return false;
        }
    }

    @Override
    public void write(int oneByte) throws IOException {
        write(new byte[] {(byte) oneByte}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        try {
            target.write(bytes, offset, length);
        } catch (IOException failed) {
            failure = failed;
            throw failed;
        }
    }

    @Override
    public void flush() throws IOException {
        target.flush();
    }
}
