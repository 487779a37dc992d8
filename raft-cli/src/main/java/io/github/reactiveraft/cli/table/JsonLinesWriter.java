package io.github.reactiveraft.cli.table;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Writes each row as a line with the fields {@code key}, {@code value} and {@code expiresAt}. */
final class JsonLinesWriter implements RowWriter {

    private static final byte[] KEY = "{\"key\":".getBytes(UTF_8);
    private static final byte[] VALUE = ",\"value\":".getBytes(UTF_8);
    private static final byte[] NO_EXPIRY = ",\"expiresAt\":null}\n".getBytes(UTF_8);

    private final OutputStream out;

    JsonLinesWriter(OutputStream out) {
        this.out = new BufferedOutputStream(out, 64 << 10);
    }

    @Override
    public void begin(TableShape table) {}

    @Override
    public void write(byte[] key, byte[] value, @Nullable Instant expiry) {
        try {
            out.write(KEY);
            out.write(key);
            out.write(VALUE);
            out.write(value);
            out.write(expiry == null ? NO_EXPIRY : (",\"expiresAt\":\"" + expiry + "\"}\n").getBytes(UTF_8));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    @Override
    public void flush() {
        try {
            out.flush();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
