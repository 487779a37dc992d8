package io.github.reactiveraft.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonIgnoreType;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.annotation.JsonView;
import io.github.reactiveraft.tables.Default;
import io.github.reactiveraft.tables.StoredAs;
import io.github.reactiveraft.tables.internal.json.Json;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/** The rules of the application's Jackson, in both of its versions. */
class WebJsonTest {

    @JsonIgnoreProperties(value = "score", allowGetters = true)
    record Account(
            String name,
            @JsonIgnore String hash,

            @JsonProperty(access = JsonProperty.Access.READ_ONLY)
            long credit,

            @JsonProperty(value = "pin_code", access = JsonProperty.Access.WRITE_ONLY) @StoredAs("pin")
            String code,

            @Default("5") int score,
            @JsonIgnoreProperties("email") List<Friend> friends,
            Optional<Secret> secret,
            @Nullable Secret key,
            boolean isActive) {}

    record Friend(
            String name,
            @Default("") String email,
            @Default("") String phone) {}

    @JsonIgnoreType
    record Secret(String text) {}

    @JsonIgnoreProperties("phone")
    interface FriendRules {}

    static Stream<Object> mappers() {
        return Stream.of(
                tools.jackson.databind.json.JsonMapper.builder()
                        .addMixIn(Friend.class, FriendRules.class)
                        .build(),
                com.fasterxml.jackson.databind.json.JsonMapper.builder()
                        .addMixIn(Friend.class, FriendRules.class)
                        .build());
    }

    @ParameterizedTest
    @MethodSource("mappers")
    void ruleOfAComponentHoldsOnlyWithinIt(Object mapper) {
        record Masked(@JsonValue String shown, String whole) {}
        record Pair(
                @JsonIgnoreProperties("email") Friend one,
                Friend other,
                @JsonIgnoreProperties("token") Map<String, Integer> more,
                Masked card) {}
        Friend friend = new Friend("bob", "b@", "");
        Pair pair = new Pair(friend, friend, Map.of("token", 1, "age", 2), new Masked("42", "4242"));

        assertThat(new WebJson(() -> List.of(mapper))
                        .writerOf(Pair.class)
                        .apply(pair)
                        .replace('"', '\''))
                .isEqualTo(
                        "{'card':{'shown':'42'},'more':{'age':2},'one':{'name':'bob'},'other':{'email':'b@','name':'bob'}}");
    }

    @Test
    void viewOnACommandIsRefused() {
        @RestController
        record Routes() {
            @PostMapping("/add")
            @SuppressWarnings("unused") // Only its annotations are read.
            void add(@JsonView(Object.class) @RequestBody Stock.Add add) {}
        }

        assertThatThrownBy(() -> new JsonViewCheck(true).postProcessBeforeInitialization(new Routes(), "routes"))
                .hasMessageContaining("Routes.add has @JsonView");
    }

    @ParameterizedTest
    @MethodSource("mappers")
    void whatIsNotWrittenIsNotShown(Object mapper) {
        Secret secret = new Secret("hidden");
        Account account = new Account(
                "ann",
                "hidden",
                7,
                "hidden",
                5,
                List.of(new Friend("bob", "hidden", "hidden")),
                Optional.of(secret),
                secret,
                true);

        String json = new WebJson(() -> List.of(mapper)).writerOf(Account.class).apply(account);

        assertThat(json.replace('"', '\''))
                .isEqualTo("{'credit':7,'friends':[{'name':'bob'}],'isActive':true,'name':'ann','score':5}");
    }

    @ParameterizedTest
    @MethodSource("mappers")
    @SuppressWarnings("NullAway") // An ignored field is null, as it is with Jackson.
    void whatIsNotReadIsNotSet(Object mapper) {
        String json =
                "{'name':'ann','hash':'x','credit':9,'pin':'1','score':9,'isActive':true,'key':{'text':'x'},'friends':[{'name':'bob','email':'x','phone':'x'}]}";

        Object read = Json.read(
                Json.utf8(json.replace('\'', '"')), in -> new WebJson(() -> List.of(mapper)).read(Account.class, in));

        assertThat(read)
                .isEqualTo(new Account(
                        "ann", null, 0, "1", 5, List.of(new Friend("bob", "", "")), Optional.empty(), null, true));
    }
}
