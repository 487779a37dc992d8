package io.github.reactiveraft.tables;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.tables.internal.json.KeyType;
import io.github.reactiveraft.tables.internal.json.Scope;
import io.github.reactiveraft.tables.internal.json.TypeMapper;
import io.github.reactiveraft.tables.internal.store.KeyRange;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The bytes of keys sort like the keys, and give them back. */
class KeysTest {

    record Pair(String text, long number) {}

    record Loose(Optional<String> text) {}

    enum Size {
        SMALL,
        LARGE
    }

    private final SplittableRandom random = new SplittableRandom(1);

    private <T> void check(Class<T> type, Comparator<? super T> order, Supplier<T> values) {
        KeyType keys = new KeyType(TypeMapper.of(type));
        List<T> all = Stream.generate(values).limit(150).toList();
        for (T one : all) {
            assertThat(type.cast(keys.decode(keys.encode(one))))
                    .usingComparator(order)
                    .isEqualTo(one);
            for (T other : all) {
                assertThat(Integer.signum(KeyRange.ORDER.compare(keys.encode(one), keys.encode(other))))
                        .as("%s and %s", one, other)
                        .isEqualTo(Integer.signum(order.compare(one, other)));
            }
        }
    }

    private String text() {
        String chars = "\0\1\2a\u007F\u0080\u07FF\u0800\uD800\uFFFF";
        return random.ints(random.nextInt(4), 0, chars.length())
                .mapToObj(i -> chars.substring(i, i + 1))
                .collect(Collectors.joining());
    }

    private long number() {
        return random.nextLong() >> random.nextInt(64);
    }

    @Test
    void stringsAndBytes() {
        check(String.class, Comparator.naturalOrder(), this::text);
        check(byte[].class, Arrays::compareUnsigned, () -> text().getBytes(UTF_8));
        check(Size.class, Comparator.comparing(Size::name), () -> random.nextBoolean() ? Size.SMALL : Size.LARGE);
        check(UUID.class, Comparator.comparing(UUID::toString), () -> new UUID(number(), number()));
    }

    @Test
    void numbers() {
        check(Long.class, Comparator.naturalOrder(), this::number);
        check(Double.class, Comparator.naturalOrder(), () -> number() / 7.0);
        check(
                BigDecimal.class,
                Comparator.naturalOrder(),
                () -> BigDecimal.valueOf(random.nextInt(-120, 120), random.nextInt(-2, 3)));
        check(BigInteger.class, Comparator.naturalOrder(), () -> BigInteger.valueOf(number()));
    }

    @Test
    void negativeZeroIsZero() {
        KeyType keys = new KeyType(TypeMapper.of(Double.class));

        assertThat(keys.encode(-0.0)).isEqualTo(keys.encode(0.0));
        assertThat(keys.toJson(-0.0, Scope.LENIENT)).asString(UTF_8).isEqualTo("0.0");
    }

    @Test
    void times() {
        check(Instant.class, Comparator.naturalOrder(), () -> Instant.ofEpochMilli(number()));
        check(Duration.class, Comparator.naturalOrder(), () -> Duration.ofNanos(number()));
        check(
                LocalDateTime.class,
                Comparator.naturalOrder(),
                () -> LocalDateTime.ofInstant(Instant.ofEpochMilli(number()), ZoneOffset.UTC));
    }

    @Test
    void recordsSortByTheirFieldsInOrder() {
        check(
                Pair.class,
                Comparator.comparing(Pair::text).thenComparingLong(Pair::number),
                () -> new Pair(text(), number()));
    }

    @Test
    void formatNeverChanges() {
        byte[] key = new KeyType(TypeMapper.of(Pair.class)).encode(new Pair("a\0é", -2));

        assertThat(HexFormat.of().formatHex(key)).isEqualTo("610101c3a9007ffffffffffffffe");
    }

    @Test
    void optionalFieldIsNoKey() {
        assertThatThrownBy(() -> Service.named("s").table(Table.of("t", Loose.class, String.class)))
                .hasMessage("The table t: Loose.text is part of a key, so it cannot be optional or have a default");
    }
}
