package io.github.reactiveraft.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.Table;
import io.github.reactiveraft.tables.internal.json.Hashes;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;
import reactor.core.publisher.Mono;

/** An answer is its status, its {@code Idempotency-Protected}, and for a success its body. */
@Timeout(300)
@Tag("slow")
class RepeatedRequestTest extends ApplicationFixture {

    private static final String KEY = "8e03978e-40d5-43e8-bc93-6894a57f9324";
    private static final String OTHER_KEY = "01JGZ3Q8V4W6X9K2M5N7P0R1ST";

    record Place(String order) implements Command<String> {}

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private String base = "";

    @RestController
    static class Orders {

        private static final Table<String, Integer> ORDERS = Table.of("orders", String.class, Integer.class);

        @Bean
        static Service service(@Value("${shards:1}") int shards, @Value("${keys-hold:false}") boolean keysHold) {
            return Service.named("orders")
                    .shards(shards)
                    .idempotencyKeysAcrossShards(keysHold)
                    .shardKey(ORDERS)
                    .command(
                            Place.class,
                            (place, tx) -> place.order() + "#"
                                    + tx.put(
                                            ORDERS,
                                            place.order(),
                                            tx.get(ORDERS, place.order()).orElse(0) + 1))
                    .shardKey(Place.class, "order")
                    .build();
        }

        @PostMapping("/derived")
        Mono<String> derived(@Idempotent ServiceClient once) {
            assertThat(once.idFor("order")).isEqualTo(once.idFor("order"));
            return once.submit(new Place(once.idFor("order").toString()));
        }

        @PostMapping("/place/{order}")
        Mono<String> place(@PathVariable String order, @Idempotent ServiceClient once) {
            return once.submit(new Place(order));
        }
    }

    private ConfigurableApplicationContext serve(String properties) {
        ConfigurableApplicationContext application = start(
                node(1, 1) + " raft.warm-up=false spring.main.web-application-type=reactive " + properties,
                Everything.class,
                Orders.class);
        base = "http://127.0.0.1:" + application.getEnvironment().getProperty("local.server.port");
        return application;
    }

    @ParameterizedTest
    @CsvSource({"false, unknown, 200", "true, true, 422"})
    void shardsClaimProtectionOnlyIfKeysHoldAcrossThem(boolean keysHold, String protection, String elsewhere)
            throws Exception {
        Service service = serve("raft.hosting.enabled=true raft.hosting.recipes=false shards=2 keys-hold=" + keysHold)
                .getBean(Service.class);
        List<String> orders = IntStream.range(0, 2)
                .mapToObj(shard -> IntStream.range(0, 100)
                        .mapToObj(n -> "o" + n)
                        .filter(order -> service.shardOf(order) == shard)
                        .findFirst()
                        .orElseThrow())
                .toList();

        assertThat(post("/derived", KEY, ""))
                .startsWith("200 " + protection)
                .endsWith("#1")
                .isEqualTo(post("/derived", KEY, ""));
        assertThat(post("/derived", "", "")).endsWith("#1").isNotEqualTo(post("/derived", "", ""));
        assertThat(post("/place/" + orders.get(0), OTHER_KEY, "")).startsWith("200 " + protection);
        assertThat(post("/place/" + orders.get(1), OTHER_KEY, "")).startsWith(elsewhere);
    }

    @ParameterizedTest
    @CsvSource({
        "raft.web.idempotency-keys=strict, true, a#2",
        "raft.web.write-legacy-keys=true, unknown, a#1",
        "raft.max-feature-level=3, unknown, a#1"
    })
    void randomKeyAloneIdentifiesTheRequestOfAGuest(String setting, String protection, String ofOlderInstance)
            throws Exception {
        ServiceClient olderInstance =
                serve(setting).getBean(ServiceClient.class).detached();

        assertThat(List.of(post("/place/a", KEY, "first"), post("/place/a", KEY, "first")))
                .containsOnly("200 " + protection + " a#1");
        assertThat(List.of(post("/place/a", KEY, "second"), post("/place/a", KEY, "")))
                .allMatch(answer -> answer.startsWith("422"));
        assertThat(olderInstance.submit(new Place("a"), keyOfOlderInstance(KEY)).block())
                .isEqualTo(ofOlderInstance);

        olderInstance.submit(new Place("b"), keyOfOlderInstance(OTHER_KEY)).block();
        assertThat(post("/place/b", OTHER_KEY, "first")).endsWith("b#1");
        assertThat(post("/place/b", OTHER_KEY, "second")).startsWith("422");
    }

    private static String keyOfOlderInstance(String key) {
        byte[] caller = (key + "\nanonymous\nx-captcha-token: [first]").getBytes(StandardCharsets.UTF_8);
        return "http/" + Base64.getUrlEncoder().withoutPadding().encodeToString(Hashes.sha256(caller)) + "/1";
    }

    private String post(String path, String key, String captcha) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create(base + path))
                .header(key.isEmpty() ? "Other" : "Idempotency-Key", key)
                .header(captcha.isEmpty() ? "Other" : "X-Captcha-Token", captcha)
                .POST(HttpRequest.BodyPublishers.noBody())
                .build();
        HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
        return response.statusCode() + " "
                + response.headers().firstValue("Idempotency-Protected").orElse("-") + " " + response.body();
    }
}
