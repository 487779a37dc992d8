package io.github.reactiveraft.api.host;

import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Identifies a group. One that is deleted and created again has the same name, but another number. Immutable. */
public final class GroupId {
    private static final Pattern TEXT =
            Pattern.compile("([A-Za-z0-9][\\w-]{0,47}(?:\\.(\\d{1,4})of(\\d{1,4}))?)\\.([0-9a-f]{16})");

    private final String text;
    private final String name;
    private final long number;
    private final int shard;
    private final int shards;

    private GroupId(Matcher parts) {
        text = parts.group();
        name = parts.group(1);
        shard = parts.group(2) == null ? 0 : Integer.parseInt(parts.group(2));
        shards = parts.group(3) == null ? 1 : Integer.parseInt(parts.group(3));
        number = HexFormat.fromHexDigitsToLong(parts.group(4));
    }

    /**
     * The id with these parts.
     *
     * @throws IllegalArgumentException if no group can have that name
     */
    public static GroupId of(String name, long number) {
        return parse(name + "." + HexFormat.of().toHexDigits(number));
    }

    /**
     * Reads what {@link #toString} writes.
     *
     * @throws IllegalArgumentException if the text is malformed
     */
    public static GroupId parse(String text) {
        return tryParse(text)
                .orElseThrow(() -> new IllegalArgumentException("'" + text + "' is not the id of a group"));
    }

    /** Parses the text of {@link #toString}, or returns empty if it is malformed. */
    public static Optional<GroupId> tryParse(String text) {
        return Optional.of(TEXT.matcher(text)).filter(Matcher::matches).map(GroupId::new);
    }

    /** The name by which clients reach the group; one of {@link GroupSpec#groupNames}. */
    public String name() {
        return name;
    }

    /** A number that no other group of the cluster ever has. */
    public long number() {
        return number;
    }

    /** Which shard this is, from 0. */
    public int shard() {
        return shard;
    }

    /** How many shards there are; 1 for a single group. */
    public int shards() {
        return shards;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof GroupId id && text.equals(id.text);
    }

    @Override
    public int hashCode() {
        return text.hashCode();
    }

    /** The name, a dot and the number in hexadecimal. The group's directory has this name. */
    @Override
    public String toString() {
        return text;
    }
}
