package io.github.reactiveraft.benchmarks.system;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.SplittableRandom;

/**
 * Makes snapshots large: after the sum, they contain the same incompressible MiB several times. A restore reads and
 * drops it.
 *
 * @param mib how many times
 */
public record Ballast(int mib) {

    private static final int MIB = 1024 * 1024;
    private static final byte[] BLOCK = block();

    private static byte[] block() {
        byte[] block = new byte[MIB];
        new SplittableRandom(1).nextBytes(block);
        return block;
    }

    /** The MiB; must not be changed. */
    public byte[] piece() {
        return BLOCK;
    }

    /** Writes the whole ballast. */
    public void writeTo(OutputStream out) throws IOException {
        for (int i = 0; i < mib; i++) {
            out.write(BLOCK);
        }
    }

    /**
     * Reads the whole ballast.
     *
     * @throws EOFException if there is less
     */
    public void readFrom(InputStream in) throws IOException {
        byte[] chunk = new byte[MIB];
        for (int i = 0; i < mib; i++) {
            if (in.readNBytes(chunk, 0, MIB) < MIB) {
                throw new EOFException("Only " + i + " of " + mib + " MiB");
            }
        }
    }
}
