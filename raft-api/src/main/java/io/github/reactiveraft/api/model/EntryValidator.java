package io.github.reactiveraft.api.model;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Checks untrusted entries, one after the other. */
final class EntryValidator {

    private final byte[] bytes;
    private final int from;
    private final int to;
    private final int maxPayloadBytes;
    /** Those of the entry before, 0 for none. */
    private long index;

    private long term;

    EntryValidator(byte[] bytes, int from, int to, int maxPayloadBytes) {
        this.bytes = bytes;
        this.from = from;
        this.to = to;
        this.maxPayloadBytes = maxPayloadBytes;
    }

    /**
     * Checks the entry that starts here, and answers where it ends.
     *
     * @throws MalformedEntriesException if it is damaged, too large, or does not follow the one before
     */
    int next(int at) {
        String wrong = lengthProblem(at);
        if (wrong == null) {
            wrong = contentProblem(at);
        }
        if (wrong != null) {
            throw new MalformedEntriesException(wrong, at - from);
        }
        index = EntryLayout.index(bytes, at);
        term = EntryLayout.term(bytes, at);
        return at + EntryLayout.length(bytes, at);
    }

    private @Nullable String lengthProblem(int at) {
        if (to - at < EntryLayout.OVERHEAD) {
            return "Only " + (to - at) + " bytes left for an entry";
        }
        int length = EntryLayout.length(bytes, at);
        if (length < EntryLayout.OVERHEAD || length > to - at) {
            return "Entry length " + Integer.toUnsignedString(length) + " where " + (to - at) + " bytes are left";
        }
        int payloadBytes = length - EntryLayout.OVERHEAD;
        return payloadBytes <= maxPayloadBytes
                ? null
                : "Entry payload of " + payloadBytes + " bytes, at most " + maxPayloadBytes + " are allowed";
    }

    private @Nullable String contentProblem(int at) {
        if (!EntryLayout.hasValidChecksum(bytes, at, EntryLayout.length(bytes, at))) {
            return "Entry checksum does not match";
        }
        long found = EntryLayout.index(bytes, at);
        long due = at == from ? found : index + 1;
        if (found != due || due < 1 || due == Long.MAX_VALUE) {
            return "Entry index " + found + " where " + due + " was due";
        }
        if (EntryLayout.term(bytes, at) < Math.max(1, term)) {
            return "Entry term " + EntryLayout.term(bytes, at) + " after term " + term;
        }
        if (EntryType.ofCode(EntryLayout.type(bytes, at)) == null) {
            return "Entry type " + EntryLayout.type(bytes, at) + " is unknown";
        }
        if (EntryLayout.flags(bytes, at) != 0) {
            return "Entry flags " + EntryLayout.flags(bytes, at) + " are unknown";
        }
        return EntryLayout.type(bytes, at) == EntryType.MEMBERSHIP.code()
                ? membershipProblem(EntryLayout.payload(bytes, at, ByteBuffer.wrap(bytes)))
                : null;
    }

    private static @Nullable String membershipProblem(ByteBuffer payload) {
        try {
            MembershipCodec.decode(payload);
            return null;
        } catch (IllegalArgumentException e) {
            return "Entry has no valid membership: " + e.getMessage();
        }
    }
}
