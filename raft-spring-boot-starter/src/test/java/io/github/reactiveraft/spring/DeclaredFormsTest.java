package io.github.reactiveraft.spring;

import static io.github.reactiveraft.spring.MapperOutputTest.shown;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonFilter;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonValue;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.databind.ext.javatime.ser.LocalDateSerializer;
import tools.jackson.databind.ext.javatime.ser.LocalTimeSerializer;
import tools.jackson.databind.ext.javatime.ser.ZonedDateTimeSerializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.BeanPropertyWriter;
import tools.jackson.databind.ser.PropertyWriter;
import tools.jackson.databind.ser.ValueSerializerModifier;
import tools.jackson.databind.ser.std.SimpleBeanPropertyFilter;
import tools.jackson.databind.ser.std.SimpleFilterProvider;
import tools.jackson.databind.ser.std.ToStringSerializer;
import tools.jackson.databind.util.StdConverter;

/** Each value here means the same in both forms, so only the declaration can tell which one is right. */
class DeclaredFormsTest {

    private static final Instant FULL_MINUTE = Instant.parse("2026-03-04T10:11:00Z");

    public static final class Text extends ValueSerializer<Object> {
        @Override
        public void serialize(Object value, JsonGenerator out, SerializationContext context) {
            out.writeString(value.toString());
        }
    }

    public static final class Cents extends StdConverter<Long, BigDecimal> {
        @Override
        public BigDecimal convert(Long cents) {
            return BigDecimal.valueOf(cents, 2);
        }
    }

    public static final class LowerKey extends ValueSerializer<String> {
        @Override
        public void serialize(String key, JsonGenerator out, SerializationContext context) {
            out.writeName(key.replace('A', 'a'));
        }
    }

    @Test
    void formatAppliesToEveryValue() {
        record Order(
                @JsonFormat(pattern = "dd/MM/yyyy HH:mm", timezone = "UTC")
                Instant placed,

                @JsonFormat(pattern = "dd/MM/yyyy HH:mm", timezone = "UTC")
                List<Optional<Instant>> seen,

                Instant paid) {}

        for (Instant time : List.of(FULL_MINUTE, FULL_MINUTE.plusSeconds(12))) {
            assertThat(shown(new JsonMapper(), new Order(time, List.of(Optional.of(time)), time)))
                    .isEqualTo("{'paid':'" + time + "','placed':'04/03/2026 10:11','seen':['04/03/2026 10:11']}");
        }
    }

    @Test
    void formatMayComeFromAnOverrideAMixInOrAModule() {
        record Order(Instant placed, long id, LocalDate day, ZonedDateTime due, int count) {}
        interface Rules {
            @JsonFormat(shape = JsonFormat.Shape.STRING)
            @SuppressWarnings("unused") // Only its annotation is read.
            long id();
        }
        JsonMapper mapper = JsonMapper.builder()
                .withConfigOverride(
                        Instant.class, all -> all.setFormat(JsonFormat.Value.forShape(JsonFormat.Shape.NUMBER_INT)))
                .addMixIn(Order.class, Rules.class)
                .addModule(new SimpleModule()
                        .addSerializer(new LocalDateSerializer(DateTimeFormatter.BASIC_ISO_DATE))
                        .addSerializer(new ZonedDateTimeSerializer(DateTimeFormatter.ISO_LOCAL_DATE)))
                .build();
        Order order =
                new Order(Instant.EPOCH, 1, LocalDate.of(2026, 3, 4), ZonedDateTime.parse("2026-03-04T10:11Z"), 2);

        assertThat(shown(mapper, order))
                .isEqualTo("{'count':2,'day':'20260304','due':'2026-03-04','id':'1','placed':0}");
        assertThat(shown(mapper, Instant.EPOCH)).isEqualTo("0");
    }

    @Test
    void serializersAndConvertersApplyToEveryValue() {
        record Order(
                @JsonSerialize(converter = Cents.class) long total,

                @JsonSerialize(contentConverter = Cents.class)
                List<Long> parts,

                @JsonSerialize(contentUsing = Text.class) Optional<Integer> floor,
                @JsonSerialize(contentUsing = Text.class) Map<String, Integer> sizes,
                @JsonSerialize(keyUsing = LowerKey.class) Map<String, Long> ids,

                @JsonSerialize(using = Text.class) @JsonInclude(JsonInclude.Include.NON_DEFAULT)
                int uses) {}
        Order order = new Order(0, List.of(0L), Optional.of(1), Map.of("a", 1), Map.of("a", Long.MAX_VALUE), 0);

        assertThat(shown(new JsonMapper(), order))
                .isEqualTo(
                        "{'floor':'1','ids':{'a':9223372036854775807},'parts':[0.00],'sizes':{'a':'1'},'total':0.00}");
    }

    @Test
    void stockSerializerThatAFieldNamesIsADeclaration() {
        record Shift(
                @JsonSerialize(using = LocalTimeSerializer.class)
                LocalTime start,

                LocalTime end) {}

        assertThat(shown(new JsonMapper(), new Shift(LocalTime.NOON, LocalTime.NOON)))
                .isEqualTo("{'end':'12:00','start':'12:00:00'}");
    }

    @Test
    void serializerOfAModuleAppliesAtAnyDepthAndToKeysOfRows() {
        record Box<T>(T item) {}
        record Order(Box<Long> id, Map<String, List<Long>> more, int count) {}
        JsonMapper mapper = JsonMapper.builder()
                .addModule(new SimpleModule().addSerializer(Long.class, ToStringSerializer.instance))
                .build();

        assertThat(shown(mapper, new Order(new Box<>(1L), Map.of("a", List.of(2L)), 3)))
                .isEqualTo("{'count':3,'id':{'item':'1'},'more':{'a':['2']}}");
        assertThat(shown(mapper, 1L)).isEqualTo("'1'");
    }

    @Test
    void writerOfAModifierHasItsOwnForm() {
        record Order(int id, int count) {}
        class Quoting extends BeanPropertyWriter {
            Quoting(BeanPropertyWriter plain) {
                super(plain);
            }

            @Override
            public void serializeAsProperty(Object bean, JsonGenerator out, SerializationContext context)
                    throws Exception {
                out.writeStringProperty(getName(), get(bean).toString());
            }
        }
        @SuppressWarnings("serial") // It is never serialized.
        ValueSerializerModifier modifier = new ValueSerializerModifier() {
            @Override
            public List<BeanPropertyWriter> changeProperties(
                    SerializationConfig config, BeanDescription.Supplier bean, List<BeanPropertyWriter> writers) {
                writers.replaceAll(writer -> writer.getName().equals("id") ? new Quoting(writer) : writer);
                return writers;
            }
        };
        JsonMapper mapper = JsonMapper.builder()
                .addModule(new SimpleModule().setSerializerModifier(modifier))
                .build();

        assertThat(shown(mapper, new Order(1, 2))).isEqualTo("{'count':2,'id':'1'}");
    }

    @Test
    void filterThatWritesHasItsOwnForm() {
        @JsonFilter("mask")
        record Card(int pin) {}
        record Wallet(Card card, @JsonFilter("mask") Map<String, Integer> pins) {}
        SimpleBeanPropertyFilter mask = new SimpleBeanPropertyFilter() {
            @Override
            public void serializeAsProperty(
                    Object bean, JsonGenerator out, SerializationContext context, PropertyWriter writer) {
                out.writeStringProperty(writer.getName(), "0");
            }
        };
        JsonMapper mapper = JsonMapper.builder()
                .filterProvider(new SimpleFilterProvider().addFilter("mask", mask))
                .build();

        for (int pin : List.of(0, 1234)) {
            assertThat(shown(mapper, new Wallet(new Card(pin), Map.of("a", pin))))
                    .isEqualTo("{'card':{'pin':'0'},'pins':{'a':'0'}}");
        }
    }

    @JsonSerialize(using = Whole.class)
    record Login(int user, @JsonIgnore String hash) {}

    public static final class Whole extends ValueSerializer<Login> {
        @Override
        public void serialize(Login login, JsonGenerator out, SerializationContext context) {
            out.writeStartObject()
                    .writeStringProperty("user", String.valueOf(login.user()))
                    .writeStringProperty("hash", login.hash())
                    .writeEndObject();
        }
    }

    enum Size {
        SMALL,
        LARGE;

        @JsonValue
        String code() {
            return this == SMALL ? "s" : "l";
        }
    }

    @Test
    void jsonValueChangesTheFormOnlyIfItMayMask() {
        record Id(@JsonValue long value) {}
        record Secret(
                @JsonValue @JsonSerialize(using = Text.class)
                long value) {}
        record Card(String number) {
            @JsonValue
            @SuppressWarnings("unused") // Jackson calls it.
            String end() {
                return number.substring(2);
            }
        }
        record Order(Id id, Size size, Map<Size, Id> parts, Card card, Secret secret) {}
        Id large = new Id(9_007_199_254_740_993L);

        assertThat(shown(
                        new JsonMapper(),
                        new Order(large, Size.SMALL, Map.of(Size.LARGE, new Id(1)), new Card("1234"), new Secret(5))))
                .isEqualTo(
                        "{'card':'34','id':{'value':'9007199254740993'},'parts':{'LARGE':{'value':1}},'secret':'5','size':'SMALL'}");
    }

    @Test
    void anyGetterMayMaskAField() {
        record Contact(String mail) {
            @JsonAnyGetter
            @SuppressWarnings("unused") // Jackson calls it.
            Map<String, String> masks() {
                return Map.of("mail", "***");
            }
        }

        assertThat(shown(new JsonMapper(), new Contact("secret"))).isEqualTo("{'mail':'***'}");
    }

    @Test
    void ignoredFieldStaysHiddenInTheFormOfTheMapper() {
        record Logins(
                @JsonSerialize(keyUsing = LowerKey.class) Map<String, List<Login>> all) {}

        assertThat(shown(new JsonMapper(), new Logins(Map.of("a", List.of(new Login(1, "secret"))))))
                .isEqualTo("{'all':{'a':[{'user':'1'}]}}");
    }
}
