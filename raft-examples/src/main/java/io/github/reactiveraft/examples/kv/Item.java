package io.github.reactiveraft.examples.kv;

import java.nio.ByteBuffer;
import java.util.Comparator;

/**
 * An entry of the store.
 *
 * @param key the key
 * @param value its value
 * @param version the log index of the command that wrote it
 * @param expiresAt the log's time at which it expires, in milliseconds since the epoch, or {@link #NEVER}
 */
record Item(String key, String value, long version, long expiresAt) {

    static final long NEVER = Long.MAX_VALUE;

    /** The order in which items expire, the same on every replica, even if two expire at the same time. */
    static final Comparator<Item> BY_EXPIRY =
            Comparator.comparingLong(Item::expiresAt).thenComparing(Item::key);

    /** The largest size of an encoded item: its kind, two texts with their lengths, two numbers. */
    static final int MAX_BYTES = 1 + 2 * Integer.BYTES + SizeLimits.KEY_BYTES + SizeLimits.VALUE_BYTES + 2 * Long.BYTES;

    Item {
        SizeLimits.checkKey(key);
        SizeLimits.checkValue(value);
        SizeLimits.checkVersion(version, true);
    }

    boolean isExpiring() {
        return expiresAt != NEVER;
    }

    KvOutput.Stored stored() {
        return new KvOutput.Stored(key, value, version);
    }

    KvOutput.Removed removed(boolean isExpired) {
        return new KvOutput.Removed(key, version, isExpired);
    }

    /** A hash of the whole item for the digest. It uses only specified arithmetic, so it is the same on every Java. */
    long hash() {
        return mixed(mixed(mixed(mixed(0, key), value), version), expiresAt);
    }

    private static long mixed(long seed, String text) {
        long mixed = mixed(seed, text.length());
        for (int i = 0; i < text.length(); i++) {
            mixed = mixed * 31 + text.charAt(i);
        }
        return mixed(mixed, 0);
    }

    /** The last steps of SplitMix64, which spread similar numbers widely. */
    private static long mixed(long seed, long number) {
        long bits = (seed ^ number) * 0x9E3779B97F4A7C15L + 1;
        bits = (bits ^ (bits >>> 30)) * 0xBF58476D1CE4E5B9L;
        bits = (bits ^ (bits >>> 27)) * 0x94D049BB133111EBL;
        return bits ^ (bits >>> 31);
    }

    byte[] encoded() {
        return new Encoder(0)
                .text(key)
                .text(value)
                .number(version)
                .number(expiresAt)
                .bytes();
    }

    static Item decoded(ByteBuffer bytes) {
        Decoder parts = new Decoder(bytes);
        int kind = parts.kind();
        if (kind != 0) {
            throw new IllegalArgumentException("Unknown kind of item: " + kind);
        }
        return parts.whole(new Item(parts.text(), parts.text(), parts.number(), parts.number()));
    }
}
