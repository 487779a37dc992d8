package io.github.reactiveraft.core.replicated;

import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.EntryType;
import io.github.reactiveraft.api.model.Proposal;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** The entry that puts a command version in force: a no-op whose payload is the version, an i32, little-endian. */
public final class VersionEntry {

    private VersionEntry() {}

    public static Proposal of(int version) {
        return new Proposal(
                EntryType.NOOP,
                0,
                0,
                Bytes.of(ByteBuffer.allocate(Integer.BYTES)
                        .order(ByteOrder.LITTLE_ENDIAN)
                        .putInt(version)
                        .array()));
    }

    /** The version in the payload of a no-op; 1 if there is none. */
    static int version(ByteBuffer payload) {
        return payload.remaining() == Integer.BYTES
                ? payload.order(ByteOrder.LITTLE_ENDIAN).getInt()
                : 1;
    }
}
