package io.github.reactiveraft.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.tables.ServiceClient;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.http.ResponseEntity;
import org.springframework.web.ErrorResponse;
import org.springframework.web.ErrorResponseException;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.bind.annotation.RestControllerAdvice;
import org.springframework.web.context.request.async.AsyncRequestTimeoutException;
import org.springframework.web.context.request.async.DeferredResult;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.servlet.mvc.method.annotation.ResponseEntityExceptionHandler;
import reactor.core.publisher.Mono;

/** An answer is its status, its {@code May-Have-Changed}, its {@code Retry-After} and its body. */
@Timeout(300)
@Tag("slow")
class WholeRequestTest extends ApplicationFixture {

    private static final String FIELD = "\"mayHaveChanged\":true";
    private static final String KEY = "8e03978e-40d5-43e8-bc93-6894a57f9324";

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private String base = "";

    static final class OwnException extends RuntimeException {

        final String form;

        OwnException(String form) {
            this.form = form;
        }
    }

    record OwnBody(String code) {}

    @RestController
    static class Routes {

        /** All requests share it, so none may change it. */
        private final ProblemDetail busy = ProblemDetail.forStatusAndDetail(HttpStatus.SERVICE_UNAVAILABLE, "Busy");

        /** The command is refused if the count is very low. */
        private static Mono<Integer> add(ServiceClient once, int count) {
            return once.submit(new Stock.Add("tea", count, 1)).onErrorReturn(0);
        }

        @PostMapping("/fail/{form}/{count}")
        Mono<Integer> fail(@PathVariable String form, @PathVariable int count, @Idempotent ServiceClient once) {
            return add(once, count)
                    .then(Mono.error(
                            switch (form) {
                                case "status" -> new ResponseStatusException(HttpStatus.SERVICE_UNAVAILABLE);
                                case "unhandled" -> new IllegalStateException("planned");
                                case "rejected" -> new RaftException.Rejected("planned", null);
                                case "outage" -> new RaftException.Unavailable("planned");
                                default -> new OwnException(form);
                            }));
        }

        @PostMapping("/mono/{count}")
        Mono<ResponseEntity<ProblemDetail>> mono(@PathVariable int count, @Idempotent ServiceClient once) {
            return add(once, count).thenReturn(ResponseEntity.of(busy).build());
        }

        @PostMapping("/future/{count}")
        CompletableFuture<ProblemDetail> future(@PathVariable int count, @Idempotent ServiceClient once) {
            return add(once, count).thenReturn(busy).toFuture();
        }

        @PostMapping("/success")
        Mono<Integer> success(@Idempotent ServiceClient once) {
            return add(once, 1);
        }

        @PostMapping("/timeout/{count}")
        DeferredResult<Integer> timeout(@PathVariable int count, @Idempotent ServiceClient once) {
            add(once, count).block(LIMIT);
            return new DeferredResult<>(1L);
        }

        @ExceptionHandler
        Object answer(OwnException own) {
            return switch (own.form) {
                case "problem" -> busy;
                case "entity" -> ResponseEntity.of(busy).build();
                case "empty" -> ResponseEntity.status(503).build();
                case "response" -> new ErrorResponseException(HttpStatus.SERVICE_UNAVAILABLE, busy, null);
                default -> ResponseEntity.status(503).body(new OwnBody("busy"));
            };
        }

        @PostMapping("/declared/{count}")
        Mono<Integer> declared(@PathVariable int count, @Idempotent ServiceClient once) {
            return add(once, count).then(Mono.error(new UnsupportedOperationException()));
        }

        @ExceptionHandler(UnsupportedOperationException.class)
        ErrorResponse declared() {
            return new ErrorResponseException(HttpStatus.SERVICE_UNAVAILABLE, busy, null);
        }
    }

    @RestControllerAdvice
    static class InheritedAdvice extends ResponseEntityExceptionHandler {}

    @RestControllerAdvice
    @Order(0)
    static class OwnTimeoutAdvice {

        @ExceptionHandler(AsyncRequestTimeoutException.class)
        ResponseEntity<String> answer() {
            return ResponseEntity.status(503).body("slow");
        }
    }

    @ParameterizedTest
    @CsvSource({"reactive,false", "reactive,true", "servlet,false", "servlet,true"})
    void everyErrorSaysWhetherCommandsRan(String kind, boolean hasBootAdvice) throws Exception {
        serve(
                kind,
                "spring.mvc.problemdetails.enabled=" + hasBootAdvice + " spring.webflux.problemdetails.enabled="
                        + hasBootAdvice,
                Stock.class);

        for (String path : List.of(
                "/fail/problem", "/fail/entity", "/fail/response", "/fail/status", "/declared", "/mono", "/future")) {
            assertDescribed(path, 503);
        }
        assertDescribed("/fail/unhandled", 500);
        assertDescribed("/fail/rejected", 400);
        assertThat(post("/fail/problem/1", "")).contains("\"detail\":\"Busy\"").doesNotContain("urn:raft");
        assertThat(post("/fail/body/1", "")).isEqualTo("503 true - {\"code\":\"busy\"}");
        assertThat(post("/fail/empty/1", "")).isEqualTo("503 true - ");
        assertThat(post("/success", "")).startsWith("200 - -");
    }

    @ParameterizedTest
    @ValueSource(strings = {"starter", "boot", "inherited"})
    void timeoutInvitesOnlyASafeRepetition(String advice) throws Exception {
        serve(
                "servlet",
                "spring.mvc.problemdetails.enabled=" + advice.equals("boot"),
                advice.equals("inherited") ? InheritedAdvice.class : Stock.class);

        assertThat(post("/timeout/1", "")).startsWith("500 true -").contains("urn:raft:incomplete", FIELD);
        assertThat(post("/timeout/1", KEY)).startsWith("503 true 1").contains("urn:raft:incomplete", FIELD);
        assertThat(post("/timeout/-1000", "")).startsWith("503 - -").doesNotContain("urn:raft", FIELD);
    }

    @Test
    void applicationKeepsItsOwnAnswerToATimeout() throws Exception {
        serve("servlet", "spring.mvc.problemdetails.enabled=false", OwnTimeoutAdvice.class);

        assertThat(post("/timeout/1", "")).isEqualTo("503 true - slow");
    }

    @ParameterizedTest
    @ValueSource(strings = {"reactive", "servlet"})
    void errorsAreLeftAloneWithoutProblemDetails(String kind) throws Exception {
        serve(kind, "raft.web.problem-details=false", Stock.class);

        assertThat(post("/fail/problem/1", "")).startsWith("503 - -").doesNotContain(FIELD);
        assertThat(post("/fail/outage/1", "")).startsWith("500 - -").doesNotContain("urn:raft", FIELD);
    }

    private void assertDescribed(String path, int status) throws Exception {
        assertThat(post(path + "/1", "")).as(path).startsWith(status + " true").containsOnlyOnce(FIELD);
        assertThat(post(path + "/-1000", "")).as(path).startsWith(status + " -").doesNotContain("mayHaveChanged");
    }

    private void serve(String kind, String properties, Class<?> bean) {
        var application = start(
                node(1, 1) + " raft.warm-up=false spring.main.web-application-type=" + kind + " " + properties,
                Everything.class,
                Stock.class,
                Routes.class,
                bean);
        base = "http://127.0.0.1:" + application.getEnvironment().getProperty("local.server.port");
    }

    private String post(String path, String key) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create(base + path))
                .header(key.isEmpty() ? "Other" : "Idempotency-Key", key)
                .POST(HttpRequest.BodyPublishers.noBody())
                .build();
        HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
        return response.statusCode() + " "
                + response.headers().firstValue("May-Have-Changed").orElse("-") + " "
                + response.headers().firstValue("Retry-After").orElse("-") + " " + response.body();
    }
}
