package io.github.reactiveraft.tables.internal.json;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.Currency;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.LongFunction;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The formats of scalars in keys. They are in snapshots, so they never change. Each can write all values of its type.
 */
final class KeyFormats {

    static final KeyFormat STRING =
            new KeyFormat((value, out) -> putString((String) value, out), KeyFormats::getString);

    private static final KeyFormat LONG = new KeyFormat((value, out) -> out.putLong((Long) value), KeyBuffer::getLong);
    private static final KeyFormat DECIMAL =
            new KeyFormat((value, out) -> putDecimal((BigDecimal) value, out), KeyFormats::getDecimal);

    private static final Map<Class<?>, KeyFormat> ALL = Map.ofEntries(
            Map.entry(String.class, STRING),
            Map.entry(byte[].class, new KeyFormat((value, out) -> putBytes((byte[]) value, out), KeyFormats::getBytes)),
            Map.entry(Currency.class, STRING.map(Object::toString, text -> Currency.getInstance((String) text))),
            Map.entry(
                    Locale.class,
                    STRING.map(value -> Scalars.tagOf((Locale) value), text -> Locale.forLanguageTag((String) text))),
            Map.entry(Long.class, LONG),
            Map.entry(BigDecimal.class, DECIMAL),
            Map.entry(
                    BigInteger.class,
                    DECIMAL.map(
                            value -> new BigDecimal((BigInteger) value), value -> ((BigDecimal) value).toBigInteger())),
            single(Boolean.class, value -> value ? 1 : 0, number -> number != 0),
            single(Character.class, value -> (long) value, number -> (char) number),
            single(Byte.class, Byte::longValue, number -> (byte) number),
            single(Short.class, Short::longValue, number -> (short) number),
            single(Integer.class, Integer::longValue, number -> (int) number),
            single(Double.class, KeyFormats::bits, number -> Double.longBitsToDouble(ordered(number))),
            single(Float.class, value -> bits(value), number -> (float) Double.longBitsToDouble(ordered(number))),
            single(LocalDate.class, LocalDate::toEpochDay, LocalDate::ofEpochDay),
            single(LocalTime.class, LocalTime::toNanoOfDay, LocalTime::ofNanoOfDay),
            single(Year.class, Year::getValue, number -> Year.of((int) number)),
            pair(
                    YearMonth.class,
                    YearMonth::getYear,
                    YearMonth::getMonthValue,
                    (year, month) -> YearMonth.of(year.intValue(), month.intValue())),
            pair(Instant.class, Instant::getEpochSecond, Instant::getNano, Instant::ofEpochSecond),
            pair(Duration.class, Duration::getSeconds, Duration::getNano, Duration::ofSeconds),
            pair(
                    LocalDateTime.class,
                    value -> value.toEpochSecond(ZoneOffset.UTC),
                    LocalDateTime::getNano,
                    (second, nano) -> LocalDateTime.ofEpochSecond(second, nano.intValue(), ZoneOffset.UTC)),
            // Unsigned, so that UUIDs sort like their text.
            pair(
                    UUID.class,
                    value -> value.getMostSignificantBits() ^ Long.MIN_VALUE,
                    value -> value.getLeastSignificantBits() ^ Long.MIN_VALUE,
                    (high, low) -> new UUID(high ^ Long.MIN_VALUE, low ^ Long.MIN_VALUE)));

    private KeyFormats() {}

    static @Nullable KeyFormat of(Class<?> type) {
        return ALL.get(type);
    }

    private static <T> Map.Entry<Class<?>, KeyFormat> single(
            Class<T> type, ToLongFunction<T> number, LongFunction<T> value) {
        return Map.entry(type, LONG.map(each -> number.applyAsLong(type.cast(each)), each -> value.apply((Long) each)));
    }

    private static <T> Map.Entry<Class<?>, KeyFormat> pair(
            Class<T> type, ToLongFunction<T> first, ToLongFunction<T> second, BiFunction<Long, Long, T> value) {
        BiConsumer<Object, KeyBuffer> writer = (each, out) -> {
            out.putLong(first.applyAsLong(type.cast(each)));
            out.putLong(second.applyAsLong(type.cast(each)));
        };
        return Map.entry(type, new KeyFormat(writer, in -> value.apply(KeyBuffer.getLong(in), KeyBuffer.getLong(in))));
    }

    /** Adding zero turns -0.0 into 0.0, so that they are one key. */
    private static long bits(double value) {
        return ordered(Double.doubleToLongBits(value + 0.0));
    }

    /** Makes the bits of a double sort like the number. It is its own inverse. */
    private static long ordered(long bits) {
        return bits < 0 ? bits ^ Long.MAX_VALUE : bits;
    }

    /** Each char is encoded as in UTF-8, also a surrogate. So the order is that of {@link String#compareTo}. */
    private static void putString(String text, KeyBuffer out) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c < 0x80) {
                out.putEscaped(c);
                continue;
            }
            if (c < 0x800) {
                out.put(0xC0 | (c >> 6));
            } else {
                out.put(0xE0 | (c >> 12));
                out.put(0x80 | ((c >> 6) & 0x3F));
            }
            out.put(0x80 | (c & 0x3F));
        }
        out.put(0);
    }

    private static String getString(ByteBuffer in) {
        StringBuilder text = new StringBuilder();
        for (int first = KeyBuffer.getEscaped(in); first >= 0; first = KeyBuffer.getEscaped(in)) {
            int c = first >= 0xE0 ? ((first & 0x0F) << 6) | (in.get() & 0x3F) : first & 0x1F;
            text.append((char) (first < 0x80 ? first : (c << 6) | (in.get() & 0x3F)));
        }
        return text.toString();
    }

    private static void putBytes(byte[] bytes, KeyBuffer out) {
        for (byte each : bytes) {
            out.putEscaped(Byte.toUnsignedInt(each));
        }
        out.put(0);
    }

    private static byte[] getBytes(ByteBuffer in) {
        KeyBuffer bytes = new KeyBuffer();
        for (int next = KeyBuffer.getEscaped(in); next >= 0; next = KeyBuffer.getEscaped(in)) {
            bytes.put(next);
        }
        return bytes.toArray();
    }

    /** The sign, the exponent, and the digits without trailing zeros; inverted for a negative number. */
    private static void putDecimal(BigDecimal number, KeyBuffer out) {
        int sign = number.signum();
        out.put(sign + 1);
        if (sign != 0) {
            BigDecimal stripped = Scalars.limited(number).stripTrailingZeros();
            int mask = sign < 0 ? 0xFF : 0;
            out.putLong(sign * ((long) stripped.precision() - stripped.scale()));
            stripped.unscaledValue().abs().toString().chars().forEach(digit -> out.put(digit ^ mask));
            out.put(mask);
        }
    }

    private static BigDecimal getDecimal(ByteBuffer in) {
        int sign = in.get() - 1;
        if (sign == 0) {
            return BigDecimal.ZERO;
        }
        int mask = sign < 0 ? 0xFF : 0;
        long exponent = sign * KeyBuffer.getLong(in);
        StringBuilder digits = new StringBuilder();
        for (int next = Byte.toUnsignedInt(in.get()); next != mask; next = Byte.toUnsignedInt(in.get())) {
            digits.append((char) (next ^ mask));
        }
        BigDecimal number = new BigDecimal(new BigInteger(digits.toString()), (int) (digits.length() - exponent));
        BigDecimal plain = number.scale() < 0 && exponent <= Scalars.MAX_DIGITS ? number.setScale(0) : number;
        return sign < 0 ? plain.negate() : plain;
    }
}
