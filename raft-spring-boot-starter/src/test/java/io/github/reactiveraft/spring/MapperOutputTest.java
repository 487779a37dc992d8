package io.github.reactiveraft.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonFilter;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.annotation.JsonView;
import java.net.URI;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.std.SimpleBeanPropertyFilter;
import tools.jackson.databind.ser.std.SimpleFilterProvider;

class MapperOutputTest {

    public static final class Mask extends ValueSerializer<Object> {
        @Override
        public void serialize(Object value, JsonGenerator out, SerializationContext context) {
            out.writeString("****");
        }
    }

    enum Size {
        @JsonProperty("s")
        SMALL,
        LARGE
    }

    record Address(String city) {}

    @JsonFilter("public")
    record Card(
            String ownerName,
            @JsonSerialize(using = Mask.class) String number,
            String pin,
            boolean isStolen,
            int uses,
            List<Address> places) {}

    private final JsonMapper mapper = JsonMapper.builder()
            .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
            .changeDefaultPropertyInclusion(all -> all.withValueInclusion(JsonInclude.Include.NON_DEFAULT))
            .addModule(new SimpleModule().addSerializer(URI.class, new Mask()))
            .filterProvider(new SimpleFilterProvider()
                    .addFilter("public", SimpleBeanPropertyFilter.serializeAllExcept("pin", "is_stolen")))
            .build();

    static String shown(Object by, Object value) {
        return new WebJson(() -> List.of(by))
                .writerOf(value.getClass())
                .apply(value)
                .replace('"', '\'');
    }

    @Test
    void serializersFiltersAndModulesHideAtAnyDepth() {
        record Wallet(
                Map<String, Set<Card>> cards,
                Optional<URI> link,
                @JsonFormat(pattern = "yyyy") LocalDate born) {}
        Card card = new Card("ann", "4000", "1234", false, 0, List.of());

        assertThat(shown(
                        mapper,
                        new Wallet(
                                Map.of("a", Set.of(card)),
                                Optional.of(URI.create("urn:secret")),
                                LocalDate.of(1990, 5, 6))))
                .isEqualTo(
                        "{'born':'1990','cards':{'a':[{'number':'****','ownerName':'ann','places':[],'uses':0}]},'link':'****'}");
    }

    @Test
    void whatOnlyLooksDifferentKeepsTheFormOfTheService() {
        record Order(
                long bigId,
                Size size,
                Map<Size, Double> prices,
                @JsonUnwrapped(prefix = "to_") Address to,
                LocalDate day,
                Instant at) {}
        Order order = new Order(
                Long.MAX_VALUE,
                Size.SMALL,
                Map.of(Size.SMALL, 1e10),
                new Address("Rome"),
                LocalDate.of(2030, 1, 2),
                Instant.ofEpochSecond(5, 6));

        assertThat(shown(mapper, order))
                .isEqualTo(
                        new WebJson(List::of).writerOf(Order.class).apply(order).replace('"', '\''));
    }

    @Test
    void formatThatHidesNothingStillGivesTheFormOfTheMapper() {
        record Order(
                @JsonFormat(pattern = "dd.MM.yyyy") LocalDate day,
                @JsonFormat(shape = JsonFormat.Shape.NUMBER) Instant at) {}

        assertThat(shown(mapper, new Order(LocalDate.of(2030, 1, 2), Instant.ofEpochSecond(5, 6))))
                .isEqualTo("{'at':5.000000006,'day':'02.01.2030'}");
    }

    @Test
    void emptyFieldOfAGenericRecordIsShown() {
        record Page<T>(List<T> items, int count) {}
        record Shelf(Page<Address> page) {}

        assertThat(shown(mapper, new Shelf(new Page<>(List.of(), 0)))).isEqualTo("{'page':{'count':0,'items':[]}}");
    }

    @Test
    void valueThatTheMapperCannotWriteIsRefused() {
        assertThatThrownBy(() -> shown(new JsonMapper(), new Card("ann", "4000", "1234", false, 0, List.of())))
                .hasMessageContaining("Card")
                .hasMessageContaining("'public'");
    }

    sealed interface Illness {
        record Flu() implements Illness {}
    }

    @Test
    void viewAppliesAndAMaskHidesTheSubtype() {
        record Patient(
                @JsonView(String.class) @JsonSerialize(using = Mask.class)
                Illness illness,

                @JsonView(Long.class) String name) {}

        assertThat(new WebJson(() -> List.of(mapper))
                        .writerOf(Patient.class, Optional.of(String.class))
                        .apply(new Patient(new Illness.Flu(), "ann")))
                .isEqualTo("{\"illness\":\"****\"}");
    }
}
