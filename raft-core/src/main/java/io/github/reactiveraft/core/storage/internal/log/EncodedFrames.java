package io.github.reactiveraft.core.storage.internal.log;

import io.github.reactiveraft.api.model.EntryId;
import java.nio.ByteBuffer;

/**
 * Encoded frames, with the number of their segment and their position in it. Nobody changes the bytes.
 *
 * @param last the entry with which the log ends after them; {@link EntryId#NONE} if that is not known
 */
public record EncodedFrames(long segment, long position, ByteBuffer bytes, EntryId last) {

    public int length() {
        return bytes.remaining();
    }

    public long end() {
        return position + length();
    }
}
