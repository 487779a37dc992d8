package io.github.reactiveraft.api.session;

import io.github.reactiveraft.api.Codecs;
import io.github.reactiveraft.api.WatchPosition;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The changes of a topic whose {@link Codecs#keyOf keys} lie in a range. It travels as the name of a topic, for which
 * members before feature level 2 would have no changes. Its watcher gets the last such change of each entry with a
 * position that is {@link WatchPosition#isWhole whole}.
 *
 * @param before empty if the range has no end
 */
@SuppressWarnings("ArrayRecordComponent") // Ranges are never compared.
public record TopicRange(String topic, byte[] from, byte[] before) {

    /** A longer start is cut, and a longer end left out, which only widens the range. */
    private static final int MAX_BOUND_BYTES = 400;

    private static final String MARK = "\0keys:";
    private static final Pattern TEXT =
            Pattern.compile("(?s)(.+)" + MARK + "((?:\\p{XDigit}{2})*+)-((?:\\p{XDigit}{2})*+)");

    /** Null if this is the name of a whole topic. */
    public static @Nullable TopicRange parse(String name) {
        Matcher parts = TEXT.matcher(name);
        return name.contains(MARK) && parts.matches()
                ? new TopicRange(
                        parts.group(1),
                        HexFormat.of().parseHex(parts.group(2)),
                        HexFormat.of().parseHex(parts.group(3)))
                : null;
    }

    /** The topic that a name stands for, with or without a range. */
    public static String topicOf(String name) {
        TopicRange range = parse(name);
        return range == null ? name : range.topic();
    }

    /** What to watch. */
    public String name() {

        String widened = before.length > MAX_BOUND_BYTES ? "" : HexFormat.of().formatHex(before);
        return topic + MARK + HexFormat.of().formatHex(from, 0, Math.min(from.length, MAX_BOUND_BYTES)) + "-" + widened;
    }

    public boolean contains(byte[] key) {
        return Arrays.compareUnsigned(key, from) >= 0
                && (before.length == 0 || Arrays.compareUnsigned(key, before) < 0);
    }

    /** The length of a start of {@link #from} that all keys of the range have. */
    public int commonLength() {
        int length = Arrays.mismatch(from, before);
        return length < 0 ? from.length : length;
    }
}
