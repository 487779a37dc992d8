package io.github.reactiveraft.spring;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.github.reactiveraft.tables.ServiceClient;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.models.Components;
import io.swagger.v3.oas.models.OpenAPI;
import io.swagger.v3.oas.models.parameters.HeaderParameter;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springdoc.core.models.GroupedOpenApi;
import org.springframework.context.annotation.Bean;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.bind.annotation.RestControllerAdvice;

@Timeout(300)
@Tag("slow")
class OpenApiTest extends ApplicationFixture {

    interface Api {

        @PostMapping("/inherited")
        void inherited(@Idempotent ServiceClient once);
    }

    @RestController
    static class Routes implements Api {

        @Override
        public void inherited(ServiceClient once) {}

        @PostMapping("/client")
        void client(@RequestBody Stock.Add add, @Idempotent ServiceClient once) {}

        @PostMapping("/source")
        void source(@Idempotent ServiceClient.KeySource once) {}

        @PostMapping("/declared")
        void declared(@RequestHeader("idempotency-key") String key, @Idempotent ServiceClient once) {}

        @PostMapping("/referred")
        @Parameter(ref = "#/components/parameters/Key")
        void referred(@Idempotent ServiceClient once) {}

        @PostMapping("/plain")
        void plain() {}
    }

    @RestControllerAdvice
    static class Documents {

        @Bean
        GroupedOpenApi group() {
            return GroupedOpenApi.builder().group("all").pathsToMatch("/**").build();
        }

        @Bean
        OpenAPI api() {
            return new OpenAPI()
                    .components(new Components().addParameters("Key", new HeaderParameter().name("Idempotency-Key")));
        }

        /** All operations get this response. */
        @ExceptionHandler(IllegalStateException.class)
        @ResponseStatus(HttpStatus.CONFLICT)
        String conflict() {
            return "conflict";
        }
    }

    @ParameterizedTest
    @CsvSource({"reactive,false", "servlet,true"})
    void documentShowsTheHeaderAndNotTheClient(String kind, boolean isFlat) throws Exception {
        var application = start(
                node(1, 1) + " raft.warm-up=false springdoc.api-docs.enabled=true spring.main.web-application-type="
                        + kind + " springdoc.default-flat-param-object=" + isFlat,
                Everything.class,
                Stock.class,
                Routes.class,
                Documents.class);

        for (String path : List.of("/v3/api-docs/all", "/v3/api-docs")) {
            String document = get(application, path).substring("200 ".length());
            JsonNode paths = new ObjectMapper().readTree(document).path("paths");

            assertThat(document).doesNotContain("\"once\"", "ServiceClient", "KeySource", "x-raft");
            for (String route : List.of("/client", "/source", "/inherited")) {
                JsonNode operation = paths.path(route).path("post");
                assertThat(operation.path("parameters")).as(route).hasSize(1);
                assertThat(operation.at("/parameters/0").toString())
                        .contains("\"name\":\"Idempotency-Key\"", "\"in\":\"header\"", "\"type\":\"string\"")
                        .doesNotContain("\"required\":true");
                assertThat(operation.at("/responses/200/headers").has("Idempotency-Protected"))
                        .isTrue();
                assertThat(operation.has("requestBody")).isEqualTo(route.equals("/client"));
            }
            assertThat(paths.path("/declared").at("/post/parameters")).hasSize(1);
            assertThat(paths.path("/referred").at("/post/parameters")).hasSize(1);
            assertThat(paths.path("/plain").toString()).contains("409").doesNotContain("Idempotency");
        }
    }
}
