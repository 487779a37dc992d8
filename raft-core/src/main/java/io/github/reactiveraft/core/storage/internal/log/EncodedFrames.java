package io.github.reactiveraft.core.storage.internal.log;

import java.nio.ByteBuffer;

/** Encoded frames, with the number of their segment and their position in it. Nobody changes the bytes. */
public record EncodedFrames(long segment, long position, ByteBuffer bytes) {

    public int length() {
        return bytes.remaining();
    }
}
