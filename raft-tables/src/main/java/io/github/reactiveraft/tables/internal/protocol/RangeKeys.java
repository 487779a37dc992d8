package io.github.reactiveraft.tables.internal.protocol;

import io.github.reactiveraft.api.internal.compat.ReleasedTexts;
import io.github.reactiveraft.tables.Range;
import io.github.reactiveraft.tables.Refusal;
import io.github.reactiveraft.tables.internal.json.InvalidValueException;
import io.github.reactiveraft.tables.internal.json.Json;
import io.github.reactiveraft.tables.internal.store.KeyRange;
import io.github.reactiveraft.tables.internal.value.RangeSpec;
import io.github.reactiveraft.tables.internal.value.RangeSpec.Bound;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/** Turns a {@link Range} into the keys of a table or an index, and writes and checks the cursors of its pages. */
public record RangeKeys(RangeSpec spec) {

    public static RangeKeys of(Range range) {
        return new RangeKeys(((RangeSpec.Holder) range).spec());
    }

    /** Whether the request for a page is at fault, and not the state. */
    public static boolean isBadPage(Refusal refusal) {
        return refusal.reason(Refusal.Message.class)
                .map(Refusal.Message::text)
                .filter(ReleasedTexts::isBadPage)
                .isPresent();
    }

    /** The cursor after a key. It begins with a checksum, so that no other table, index or prefix accepts it. */
    public String cursorOf(String source, Function<List<Object>, byte[]> encode, byte[] key) {
        CRC32C crc = new CRC32C();
        crc.update(Json.concat(
                Json.utf8(source + (spec.isDescending() ? " < " : " > ")), encode.apply(spec.prefix()), key));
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
        KeyRange range = KeyRange.ALL.withPrefix(encode.apply(spec.prefix()));
        for (Bound bound : spec.bounds()) {
            range = bound.narrow()
                    .apply(
                            range,
                            encode.apply(Stream.concat(spec.prefix().stream(), bound.parts().stream())
                                    .toList()));
        }
        String cursor = spec.cursor();
        if (cursor == null) {
            return range;
        }
        boolean isBase64 = cursor.matches("[\\w-]{6,}+") && cursor.length() % 4 != 1;
        byte[] checked = isBase64 ? Base64.getUrlDecoder().decode(cursor) : new byte[Integer.BYTES];
        byte[] last = Arrays.copyOfRange(checked, Integer.BYTES, checked.length);
        if (!cursor.equals(cursorOf(source, encode, last))) {
            throw new Refusal(InvalidValueException.quoted(cursor) + ReleasedTexts.BAD_CURSOR);
        }
        return spec.isDescending() ? range.before(last) : range.after(last);
    }
}
