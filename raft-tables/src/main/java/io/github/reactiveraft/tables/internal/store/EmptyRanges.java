package io.github.reactiveraft.tables.internal.store;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

/**
 * Ranges whose keys were all removed; immutable. A store steps over each removed key until it has compacted its files.
 * Without these, reading the first row of a queue would cost as much as all rows that were taken before. Forgetting a
 * range only costs time.
 *
 * @param gaps by their first keys; they do not overlap
 */
record EmptyRanges(TreePMap<byte[], Gap> gaps) {

    static final EmptyRanges NONE = new EmptyRanges(TreePMap.empty(KeyRange.ORDER));

    private static final int MAX_COUNT = 1_024;
    private static final int MAX_KEY_BYTES = 1_024;

    /**
     * The ranges that have grown lately are kept, and those that have taken the most keys.
     *
     * @param stamp grows with each removal
     * @param weight about how many removed keys it has
     */
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    record Gap(byte[] from, byte[] before, long stamp, long weight) {}

    /** The last range that begins at this key or before it. */
    @Nullable
    Gap upTo(byte[] key) {
        return valueOf(gaps.floorEntry(key));
    }

    /** The last range that begins before this key. */
    @Nullable
    Gap before(byte[] key) {
        return valueOf(gaps.lowerEntry(key));
    }

    /** The first range that begins after this key. */
    @Nullable
    Gap after(byte[] key) {
        return valueOf(gaps.higherEntry(key));
    }

    private static @Nullable Gap valueOf(Map.@Nullable Entry<byte[], Gap> entry) {
        return entry == null ? null : entry.getValue();
    }

    /**
     * The ranges after a key that existed was removed.
     *
     * @param isEmpty looks whether the key can join a neighbour; without it, the key joins only those that it touches
     */
    EmptyRanges removed(byte[] key, long stamp, @Nullable Predicate<KeyRange> isEmpty) {
        byte[] next = Arrays.copyOf(key, key.length + 1);
        Gap lower = upTo(key);
        Gap upper = after(key);
        byte[] from = lower != null && joins(lower.before(), key, isEmpty) ? lower.from() : key;
        long weight = 1 + (lower == null || Arrays.equals(from, key) ? 0 : lower.weight());
        if (upper != null && joins(next, upper.from(), isEmpty)) {
            return new EmptyRanges(gaps.minus(upper.from()))
                    .plus(new Gap(from, upper.before(), stamp, weight + upper.weight()));
        }
        return isEmpty == null && Arrays.equals(from, key) ? this : plus(new Gap(from, next, stamp, weight));
    }

    private static boolean joins(byte[] from, byte[] before, @Nullable Predicate<KeyRange> isEmpty) {
        return Arrays.equals(from, before)
                || (isEmpty != null && isEmpty.test(KeyRange.ALL.from(from).before(before)));
    }

    /** The ranges after a scan has found no key from the start of one to the end of another. */
    EmptyRanges joined(byte[] from, byte[] before, long stamp) {
        if (gaps.isEmpty()) {
            // An erasure has dropped all ranges during the scan, so there is nothing to join.
            return this;
        }
        byte[] start = Objects.requireNonNull(upTo(from)).from();
        byte[] end = Objects.requireNonNull(before(before)).before();
        Map<byte[], Gap> parts = gaps.subMap(start, end);
        return new EmptyRanges(gaps.minusAll(parts.keySet()))
                .plus(new Gap(
                        start,
                        end,
                        stamp,
                        parts.values().stream().mapToLong(Gap::weight).sum()));
    }

    /** The ranges after this key was written. */
    EmptyRanges without(byte[] key) {
        Gap gap = upTo(key);
        if (gap == null || KeyRange.ORDER.compare(key, gap.before()) >= 0) {
            return this;
        }
        // A scan from the start meets the lower part first.
        boolean hasLowerPart = !Arrays.equals(gap.from(), key);
        return new EmptyRanges(gaps.minus(gap.from()))
                .plus(new Gap(gap.from(), key, gap.stamp(), gap.weight()))
                .plus(new Gap(
                        Arrays.copyOf(key, key.length + 1),
                        gap.before(),
                        gap.stamp(),
                        hasLowerPart ? 1 : gap.weight()));
    }

    private EmptyRanges plus(Gap gap) {
        if (KeyRange.ORDER.compare(gap.from(), gap.before()) >= 0
                || Math.max(gap.from().length, gap.before().length) > MAX_KEY_BYTES) {
            return this;
        }
        TreePMap<byte[], Gap> more = gaps.plus(gap.from(), gap);
        return new EmptyRanges(
                more.size() <= MAX_COUNT
                        ? more
                        : more.minusAll(more.values().stream()
                                .sorted(Comparator.comparingLong(Gap::stamp))
                                .limit(MAX_COUNT / 2)
                                .sorted(Comparator.comparingLong(Gap::weight))
                                .limit(MAX_COUNT / 4)
                                .map(Gap::from)
                                .toList()));
    }

    /** For each range, the lightest first, its two keys, each after its length u16. */
    byte[] encode() {
        List<byte[]> keys = gaps.values().stream()
                .sorted(Comparator.comparingLong(Gap::weight))
                .flatMap(gap -> Stream.of(gap.from(), gap.before()))
                .toList();
        ByteBuffer out = ByteBuffer.allocate(
                keys.stream().mapToInt(key -> Character.BYTES + key.length).sum());
        keys.forEach(key -> out.putChar((char) key.length).put(key));
        return out.array();
    }

    static EmptyRanges decode(byte @Nullable [] saved) {
        EmptyRanges ranges = NONE;
        for (ByteBuffer in = ByteBuffer.wrap(saved == null ? new byte[0] : saved); in.hasRemaining(); ) {
            ranges = ranges.plus(new Gap(key(in), key(in), 0, ranges.gaps.size() + 1L));
        }
        return ranges;
    }

    private static byte[] key(ByteBuffer in) {
        byte[] key = new byte[in.getChar()];
        in.get(key);
        return key;
    }
}
