package io.github.reactiveraft.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.reactiveraft.tables.Refusal;
import io.github.reactiveraft.tables.ServiceClient;
import io.micrometer.core.instrument.MeterRegistry;
import jakarta.servlet.Filter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.Principal;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.annotation.Order;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.WebFilter;
import reactor.core.publisher.Mono;

/** Each route adds to the count of an item, and answers with that count. */
@Timeout(300)
@ExtendWith(OutputCaptureExtension.class)
@Tag("slow")
class IdempotencyKeyTest extends ApplicationFixture {

    private static final String RANDOM = "8e03978e-40d5-43e8-bc93-6894a57f9324";
    private static final String HASHED = "8e03978e-40d5-53e8-bc93-6894a57f9324";
    private static final String[] ANN = {"Login", "ann"};

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private String base = "";

    @RestController
    record Routes(ServiceClient stock) {

        @PostMapping("/add/{item}")
        Mono<Integer> add(@PathVariable String item) {
            return stock.submit(new Stock.Add(item, 1, 1));
        }

        @PostMapping("/twice/{item}")
        Mono<Integer> twice(@PathVariable String item) {
            return add(item).flatMap(first -> add(item));
        }

        @PostMapping("/resubscribed/{item}")
        Mono<Integer> resubscribed(@PathVariable String item) {
            return add(item).repeat(1).last();
        }

        @PostMapping("/impatient/{item}")
        Mono<Integer> impatient(@PathVariable String item) {
            // Without demand, the first call cannot end before it is cancelled.
            return Mono.deferContextual(context -> {
                add(item)
                        .contextWrite(context)
                        .subscribe(null, null, null, subscription -> {})
                        .dispose();
                return add(item);
            });
        }

        @PostMapping("/stubborn/{item}")
        Mono<Integer> stubborn(@PathVariable String item) {
            return add(item).onErrorResume(Refusal.class, refusal -> add(item));
        }

        @PostMapping("/future/{item}")
        CompletableFuture<Integer> future(@PathVariable String item) {
            return add(item).toFuture();
        }

        @PostMapping("/own/{item}")
        Mono<Integer> own(@PathVariable String item, @RequestHeader("idempotency-key") String key) {
            return add(item);
        }
    }

    static class Login {

        @Bean
        @Order(0)
        WebFilter reactiveLogin() {
            return (exchange, chain) -> chain.filter(exchange.mutate()
                    .principal(Mono.justOrEmpty(
                            user(exchange.getRequest().getHeaders().getFirst("Login"))))
                    .build());
        }

        @Bean
        Filter servletLogin() {
            return (request, response, chain) -> chain.doFilter(
                    new HttpServletRequestWrapper((HttpServletRequest) request) {
                        @Override
                        public @Nullable Principal getUserPrincipal() {
                            return user(getHeader("Login"));
                        }
                    },
                    response);
        }

        private static @Nullable Principal user(@Nullable String name) {
            return name == null ? null : () -> name;
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"reactive", "servlet"})
    void repeatedRequestRunsOnceForEachCaller(String kind, CapturedOutput log) throws Exception {
        ConfigurableApplicationContext application = serve("spring.main.web-application-type=" + kind);

        assertThat(post("/add/a", "k", ANN)).isEqualTo("200 1");
        assertThat(post("/add/a", "\"k\"", ANN)).isEqualTo("200 1");
        assertThat(post("/add/a", "k", "Login", "bob")).isEqualTo("200 2");
        assertThat(post("/add/a", "other", ANN)).isEqualTo("200 3");
        assertThat(post("/add/b", "k", ANN)).startsWith("422").contains("urn:raft:key-reused");
        assertThat(post("/stubborn/b", "k", ANN)).startsWith("422");
        for (String invalid : List.of("", "\"\"", "k".repeat(256))) {
            assertThat(post("/add/b", invalid, ANN)).startsWith("400").contains("1 to 255");
        }
        assertThat(post("/add/b", "k".repeat(255), ANN)).isEqualTo("200 1");

        assertThat(twice("/twice/c", "c", ANN)).containsExactly("200 2", "200 2");
        assertThat(twice("/resubscribed/d", "d", ANN)).containsExactly("200 1", "200 1");
        assertThat(twice("/impatient/e", "e", ANN)).containsExactly("200 1", "200 1");
        assertThat(twice("/own/f", "f", ANN)).containsExactly("200 1", "200 2");
        assertThat(twice("/add/g", RANDOM, "Accept", "*/*")).containsExactly("200 1", "200 1");
        assertThat(log).doesNotContain("Idempotency-Key");

        assertThat(post("/add/g", RANDOM, "Authorization", "ann")).startsWith("422");
        assertThat(twice("/add/g", HASHED, "Authorization", "ann")).containsExactly("200 2", "200 2");
        assertThat(twice("/add/g", HASHED, "X-Api-Key", "bob")).containsExactly("200 3", "200 3");
        assertThat(twice("/add/h", "short", "Accept", "*/*")).containsExactly("200 1", "200 2");
        assertThat(log).containsOnlyOnce("but no Principal").containsOnlyOnce("its key is not a UUID");

        assertThat(twice("/future/i", "i", ANN)).containsExactly("200 1", "200 1");
        await().until(() -> application
                        .getBean(MeterRegistry.class)
                        .find("raft.failed.work")
                        .tags("raft_service", "stock", "raft_cluster", "stock")
                        .gauge()
                != null);
    }

    @Test
    void clusterAtLevelOneRunsTheCommandAndWarns(CapturedOutput log) throws Exception {
        serve("raft.max-feature-level=1");

        assertThat(twice("/add/a", "k", ANN)).containsExactly("200 1", "200 2");
        assertThat(log).containsOnlyOnce("runs again: the cluster is not at feature level 2");
    }

    @Test
    void strictModeRefusesKeysThatItCannotUse() throws Exception {
        serve("raft.max-feature-level=1 raft.web.idempotency-keys=strict");

        assertThat(post("/add/a", "k", ANN)).startsWith("503");
        assertThat(post("/own/a", "k", ANN)).startsWith("503");
        assertThat(post("/add/a", "k", "Accept", "*/*")).startsWith("400").contains("random UUID");
        assertThat(post("/add/a", HASHED, "Authorization", "ann"))
                .startsWith("400")
                .contains("name no user");
    }

    @Test
    void headerCanBeLeftToTheApplication() throws Exception {
        serve("raft.web.idempotency-keys=off");

        assertThat(twice("/add/a", "k", ANN)).containsExactly("200 1", "200 2");
    }

    @Test
    void hostsTakeKeysAndHaveTheMeters() throws Exception {
        MeterRegistry meters = serve("raft.hosting.enabled=true").getBean(MeterRegistry.class);

        assertThat(twice("/add/a", "k", ANN)).containsExactly("200 1", "200 1");
        await().until(() ->
                meters.find("raft.failed.work").tag("raft_service", "stock").gauge() != null);
    }

    private ConfigurableApplicationContext serve(String properties) {
        ConfigurableApplicationContext application = start(
                node(1, 1) + " raft.warm-up=false " + properties,
                Everything.class,
                Stock.class,
                Routes.class,
                Login.class);
        base = "http://127.0.0.1:" + application.getEnvironment().getProperty("local.server.port");
        return application;
    }

    private List<String> twice(String path, String key, String... header) throws Exception {
        return List.of(post(path, key, header), post(path, key, header));
    }

    private String post(String path, String key, String... header) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create(base + path))
                .header("Idempotency-Key", key)
                .headers(header)
                .POST(HttpRequest.BodyPublishers.noBody())
                .build();
        HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
        return response.statusCode() + " " + response.body();
    }
}
