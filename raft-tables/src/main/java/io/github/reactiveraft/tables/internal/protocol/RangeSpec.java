package io.github.reactiveraft.tables.internal.protocol;

import io.github.reactiveraft.tables.Range;
import io.github.reactiveraft.tables.Refusal;
import io.github.reactiveraft.tables.internal.json.InvalidValueException;
import io.github.reactiveraft.tables.internal.json.Json;
import io.github.reactiveraft.tables.internal.store.KeyRange;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The only {@link Range}.
 *
 * @param cursor the key of the last row of the page before
 */
public record RangeSpec(
        List<Object> prefix, List<Bound> bounds, @Nullable String cursor, boolean isDescending) implements Range {

    /** Begins the message of a refusal. */
    public static final String BAD_LIMIT = "The limit of a page must be at least 1, but is ";

    private static final String BAD_CURSOR = " is not the cursor of a page of this range";

    /** Whether the request for a page is at fault, and not the state. */
    public static boolean isBadPage(Refusal refusal) {
        return refusal.reason(Refusal.Message.class)
                .map(Refusal.Message::text)
                .filter(text -> text.endsWith(BAD_CURSOR) || text.startsWith(BAD_LIMIT))
                .isPresent();
    }

    /** A bound. Its function takes the range so far, and the bytes of the prefix followed by the parts. */
    public record Bound(List<Object> parts, BiFunction<KeyRange, byte[], KeyRange> narrow) {}

    @Override
    public Range from(Object... parts) {
        return with(new Bound(List.of(parts), (range, key) -> range.from(key)));
    }

    @Override
    public Range before(Object... parts) {
        return with(new Bound(List.of(parts), (range, key) -> range.before(key)));
    }

    @Override
    public Range upTo(Object... parts) {
        return with(new Bound(List.of(parts), KeyRange::upTo));
    }

    @Override
    public Range startingWith(String text) {
        // The last byte would end the string.
        return with(new Bound(List.of(text), (range, key) -> range.withPrefix(Arrays.copyOf(key, key.length - 1))));
    }

    private Range with(Bound bound) {
        return new RangeSpec(
                prefix, Stream.concat(bounds.stream(), Stream.of(bound)).toList(), cursor, isDescending);
    }

    @Override
    public Range after(Optional<String> cursor) {
        return new RangeSpec(
                prefix, bounds, cursor.filter(text -> !text.isEmpty()).orElse(null), isDescending);
    }

    @Override
    public Range descending() {
        return new RangeSpec(prefix, bounds, cursor, true);
    }

    /** The cursor after a key. It begins with a checksum, so that no other table, index or prefix accepts it. */
    public String cursorOf(String source, Function<List<Object>, byte[]> encode, byte[] key) {
        CRC32C crc = new CRC32C();
        crc.update(Json.concat(Json.utf8(source + (isDescending ? " < " : " > ")), encode.apply(prefix), key));
        byte[] checked = ByteBuffer.allocate(Integer.BYTES + key.length)
                .putInt((int) crc.getValue())
                .put(key)
                .array();
        return Base64.getUrlEncoder().withoutPadding().encodeToString(checked);
    }

    /**
     * The range in the keys of a table or an index.
     *
     * @param source its name
     * @param encode gives the bytes of the first parts of a key
     */
    public KeyRange keys(String source, Function<List<Object>, byte[]> encode) {
        KeyRange range = KeyRange.ALL.withPrefix(encode.apply(prefix));
        for (Bound bound : bounds) {
            range = bound.narrow()
                    .apply(
                            range,
                            encode.apply(Stream.concat(prefix.stream(), bound.parts().stream())
                                    .toList()));
        }
        if (cursor == null) {
            return range;
        }
        boolean isBase64 = cursor.matches("[\\w-]{6,}+") && cursor.length() % 4 != 1;
        byte[] checked = isBase64 ? Base64.getUrlDecoder().decode(cursor) : new byte[Integer.BYTES];
        byte[] last = Arrays.copyOfRange(checked, Integer.BYTES, checked.length);
        if (!cursor.equals(cursorOf(source, encode, last))) {
            throw new Refusal(InvalidValueException.quoted(cursor) + BAD_CURSOR);
        }
        return isDescending ? range.before(last) : range.after(last);
    }
}
