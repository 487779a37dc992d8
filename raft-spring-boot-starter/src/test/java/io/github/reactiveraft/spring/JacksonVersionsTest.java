package io.github.reactiveraft.spring;

import static io.github.reactiveraft.spring.MapperOutputTest.shown;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonFilter;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.ser.impl.SimpleBeanPropertyFilter;
import com.fasterxml.jackson.databind.ser.impl.SimpleFilterProvider;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Currency;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TimeZone;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.json.JsonMapper;

/** Both versions of Jackson tell their own serializers from declared ones, whatever their global settings are. */
class JacksonVersionsTest {

    private static final long BIG = Long.MAX_VALUE;

    enum Size {
        @JsonProperty("s")
        SMALL
    }

    record Id(long bigId) {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, include = JsonTypeInfo.As.WRAPPER_OBJECT)
    sealed interface Payment {
        record Card(Id cardId) implements Payment {}

        record Cash() implements Payment {}
    }

    record Plain(
            @JsonUnwrapped Id bigId,
            @JsonUnwrapped(prefix = "to_") Optional<Id> to,
            List<Payment> payments,
            Payment last,

            @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, include = JsonTypeInfo.As.WRAPPER_ARRAY)
            Id typed,

            @JsonFormat(with = JsonFormat.Feature.ACCEPT_SINGLE_VALUE_AS_ARRAY)
            Set<Long> ids,

            List<String> tags,
            Map<Size, Optional<Id>> bySize,
            Map<Locale, Id> byLocale,
            Map<Long, Size> byNumber,
            int zero) {}

    static Stream<Object> mappers() {
        return Stream.of(
                new JsonMapper(),
                new ObjectMapper(),
                JsonMapper.builder()
                        .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
                        .changeDefaultPropertyInclusion(all -> all.withValueInclusion(JsonInclude.Include.NON_DEFAULT))
                        .defaultTimeZone(TimeZone.getTimeZone("Asia/Tokyo"))
                        .defaultLeniency(false)
                        .enable(DateTimeFeature.WRITE_DATES_AS_TIMESTAMPS)
                        .enable(EnumFeature.WRITE_ENUMS_USING_INDEX)
                        .enable(SerializationFeature.WRAP_ROOT_VALUE)
                        .build());
    }

    static Stream<Object> allMappers() {
        return Stream.concat(
                mappers(),
                Stream.of(JsonMapper.builder()
                        .enable(JsonWriteFeature.WRITE_NUMBERS_AS_STRINGS)
                        .enable(SerializationFeature.WRITE_SINGLE_ELEM_ARRAYS_UNWRAPPED)
                        .build()));
    }

    @ParameterizedTest
    @MethodSource("allMappers")
    void fieldsWithoutADeclarationKeepTheFormOfTheService(Object mapper) {
        Id id = new Id(BIG);
        Plain plain = new Plain(
                id,
                Optional.of(id),
                List.of(new Payment.Card(id), new Payment.Cash()),
                new Payment.Card(id),
                id,
                Set.of(BIG),
                List.of("a"),
                Map.of(Size.SMALL, Optional.of(id)),
                Map.of(Locale.GERMANY, id),
                Map.of(BIG, Size.SMALL),
                0);

        assertThat(shown(mapper, plain)).isEqualTo(ofService(plain));
    }

    @ParameterizedTest
    @MethodSource("allMappers")
    void serializersOfJacksonForScalarsAreNoDeclarations(Object mapper) {
        List<Object> scalars = List.of(
                "a",
                'a',
                true,
                (byte) 1,
                (short) 1,
                1,
                BIG,
                1f,
                1d,
                BigDecimal.TEN,
                BigInteger.TEN,
                new byte[1],
                new UUID(1, 2),
                Currency.getInstance("EUR"),
                Locale.GERMANY,
                URI.create("urn:a"),
                Size.SMALL);
        ZonedDateTime time = ZonedDateTime.parse("2026-03-04T10:11+01:00[Europe/Paris]");
        List<Object> times = List.of(
                time,
                Instant.from(time),
                LocalDate.from(time),
                LocalTime.from(time),
                LocalDateTime.from(time),
                OffsetTime.from(time),
                OffsetDateTime.from(time),
                MonthDay.from(time),
                Year.from(time),
                YearMonth.from(time),
                ZoneId.from(time),
                ZoneOffset.from(time),
                Duration.ZERO,
                Period.ZERO);
        MapperSerializers serializers = new MapperSerializers(mapper, String::valueOf);

        assertThat(Stream.concat(scalars.stream(), mapper instanceof JsonMapper ? times.stream() : Stream.empty()))
                .noneMatch(value -> serializers.root(value).formOf(value).isDeclared());
    }

    @JsonFormat(shape = JsonFormat.Shape.NUMBER)
    enum Level {
        LOW
    }

    enum Code {
        A;

        @JsonValue
        String code() {
            return "a";
        }
    }

    enum Illness {
        @JsonProperty("none")
        NONE,
        @JsonProperty("some")
        FLU,
        @JsonProperty("some")
        COLD
    }

    @JsonFormat(shape = JsonFormat.Shape.ARRAY)
    record Point(int x) {}

    record Card(String number) {
        @JsonProperty("number")
        public String getNumber() {
            return "****";
        }
    }

    @ParameterizedTest
    @MethodSource("mappers")
    void declarationsOnFieldsAndTypesGiveTheFormOfTheMapper(Object mapper) {
        record Row(
                @JsonFormat(shape = JsonFormat.Shape.STRING) Optional<Long> id,
                Level level,
                Map<Code, Code> codes,
                Point at,
                Card card) {}

        assertThat(shown(
                        mapper,
                        new Row(Optional.of(1L), Level.LOW, Map.of(Code.A, Code.A), new Point(1), new Card("1"))))
                .isEqualTo("{'at':[1],'card':{'number':'****'},'codes':{'A':'A'},'id':'1','level':0}");
    }

    @Test
    void enumWhoseConstantsShareANameHasTheNamesOfTheMapper() {
        assertThat(Stream.of(Illness.values()).map(illness -> shown(new JsonMapper(), illness)))
                .containsExactly("'none'", "'some'", "'some'");
    }

    @Test
    void jackson2TellsItsSerializersAndFilters() {
        @JsonFilter("public")
        record Row(
                @JsonSerialize(using = ToStringSerializer.class)
                int count,

                @JsonSerialize(contentUsing = ToStringSerializer.class)
                Optional<Integer> floor,

                @JsonSerialize(contentUsing = ToStringSerializer.class)
                List<Integer> sizes,

                long id,
                int pin) {}
        ObjectMapper mapper = new ObjectMapper()
                .setFilterProvider(new SimpleFilterProvider()
                        .addFilter("public", SimpleBeanPropertyFilter.serializeAllExcept("pin")));

        assertThat(shown(mapper, new Row(1, Optional.of(2), List.of(3), BIG, 4)))
                .isEqualTo("{'count':'1','floor':'2','id':'" + BIG + "','sizes':['3']}");
    }

    private static String ofService(Object value) {
        return new WebJson(List::of).writerOf(value.getClass()).apply(value).replace('"', '\'');
    }
}
