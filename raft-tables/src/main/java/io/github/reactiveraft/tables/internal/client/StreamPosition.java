package io.github.reactiveraft.tables.internal.client;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The place after a change of a topic.
 *
 * @param stream a hash of the cluster's history, the topic and the range, so that no other stream accepts the position
 * @param index no later change has a lower index
 * @param number of the last change that was seen
 */
record StreamPosition(long stream, long index, long number) {

    private static final Pattern TEXT = Pattern.compile("([0-9a-f]{1,16})\\.([0-9]{1,18})\\.([0-9]{1,18})");

    static Optional<StreamPosition> parse(String text) {
        Matcher parts = TEXT.matcher(text.strip());
        return parts.matches()
                ? Optional.of(new StreamPosition(
                        Long.parseUnsignedLong(parts.group(1), 16),
                        Long.parseLong(parts.group(2)),
                        Long.parseLong(parts.group(3))))
                : Optional.empty();
    }

    @Override
    public String toString() {
        return Long.toHexString(stream) + "." + index + "." + number;
    }
}
