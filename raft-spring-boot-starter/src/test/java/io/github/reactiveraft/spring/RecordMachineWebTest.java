package io.github.reactiveraft.spring;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.recipes.Recipes;
import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.Query;
import io.github.reactiveraft.tables.RecordClient;
import io.github.reactiveraft.tables.RecordMachine;
import io.github.reactiveraft.tables.Refusal;
import io.github.reactiveraft.tables.ServiceMessage;
import jakarta.servlet.Filter;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletResponse;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.WebFilter;
import org.springframework.web.servlet.HandlerExceptionResolver;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;
import reactor.core.publisher.Mono;

/** A record machine as a bean, behind a real web server. */
class RecordMachineWebTest extends ApplicationFixture {

    record Take(String item, long count) implements Command<Long> {}

    record SoldOut(long left, @JsonIgnore String supplier) {}

    static class Definition {

        @Bean
        RecordMachine stock() {
            return RecordMachine.of(Long.class, 5L)
                    .command(Take.class, (take, context) -> {
                        if (take.count() > context.state()) {
                            throw new Refusal(new SoldOut(context.state(), "secret"));
                        }
                        context.update(context.state() - take.count());
                        return context.state();
                    })
                    .refusal(SoldOut.class)
                    .build();
        }
    }

    /** As an application had to do before. */
    static class OwnMachine {

        @Bean
        StateMachine<Command<?>, Query<?>, ServiceMessage> machine(RecordMachine stock) {
            return stock.machine();
        }
    }

    /** Runs the machine elsewhere, and only injects a client if there is one. */
    static class OptionalClient {

        @Autowired(required = false)
        @Nullable
        RecordClient stock;
    }

    static class InField {

        @Autowired
        @SuppressWarnings("NullAway.Init") // Spring sets it.
        RecordClient stock;
    }

    static class InFactoryMethod {

        @Bean
        Routes routes(RecordClient stock) {
            return new Routes(stock);
        }
    }

    static class OwnErrors {

        @Bean
        WebFilter errors() {
            return (exchange, chain) -> chain.filter(exchange).onErrorResume(Refusal.class, refusal -> {
                exchange.getResponse().setRawStatusCode(402);
                return exchange.getResponse().setComplete();
            });
        }
    }

    static class OwnResolver implements WebMvcConfigurer {

        @Override
        public void extendHandlerExceptionResolvers(List<HandlerExceptionResolver> resolvers) {
            resolvers.add((request, response, handler, failure) -> {
                response.setStatus(402);
                return new ModelAndView();
            });
        }
    }

    static class OwnServletFilter {

        @Bean
        Filter errors() {
            return (request, response, chain) -> {
                try {
                    chain.doFilter(request, response);
                } catch (ServletException refused) {
                    ((HttpServletResponse) response).sendError(402);
                }
            };
        }
    }

    @RestController
    record Routes(RecordClient stock) {

        @PostMapping("/take")
        Mono<Long> take(@RequestBody Take take) {
            return stock.submit(take);
        }

        @PostMapping("/block")
        @Nullable
        Long block(@RequestBody Take take) {
            return stock.submit(take).block(LIMIT);
        }

        @PostMapping("/twice")
        Mono<Long> twice(@RequestBody Take take) {
            return stock.submit(take).then(stock.submit(take));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"spring.main.web-application-type=servlet", "raft.hosting.enabled=true"})
    void beanGetsAClientAndTheErrorsOfAService(String property) {
        var application = start(node(1, 1) + " " + property, Everything.class, Definition.class, Routes.class);

        assertErrorsOfAService(application);
        assertThat(post(application, "/take", "{\"item\":\"a\"}"))
                .startsWith("400")
                .contains("count");
    }

    @ParameterizedTest
    @ValueSource(strings = {"servlet", "reactive"})
    void stateMachineBeanGetsAStatusForWhatNobodyHasAnswered(String stack) {
        var application = start(
                node(1, 1) + " spring.main.web-application-type=" + stack,
                Everything.class,
                Definition.class,
                OwnMachine.class,
                Routes.class);

        assertThat(post(application, "/take", "{\"item\":\"a\",\"count\":9}"))
                .startsWith("409")
                .contains("Conflict")
                .doesNotContain("secret");
        assertThat(post(application, "/take", "{\"count\":1}")).startsWith("400");
    }

    @ParameterizedTest
    @ValueSource(classes = {OwnResolver.class, OwnServletFilter.class})
    void servletApplicationKeepsItsOwnAnswers(Class<?> errors) {
        var application = start(
                node(1, 1) + " spring.main.web-application-type=servlet",
                Everything.class,
                Definition.class,
                OwnMachine.class,
                errors,
                Routes.class);

        assertThat(post(application, "/block", "{\"item\":\"a\",\"count\":9}")).startsWith("402");
    }

    @Test
    void stateMachineBeanMayAskForThemAndStillTakesUnknownFields() {
        var application = start(
                node(1, 1) + " raft.web.problem-details=true",
                Everything.class,
                Definition.class,
                OwnMachine.class,
                Routes.class);

        assertErrorsOfAService(application);
        assertThat(post(application, "/take", "{\"item\":\"a\",\"count\":1,\"more\":1}"))
                .isEqualTo("200 0");
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void beanWhoseClientNobodyNeedsLeavesTheNodeToTheRecipes(CapturedOutput log) {
        var application = start(node(1, 1), Definition.class, OptionalClient.class);

        assertThat(application.getBean(Recipes.class).counter("all").add(1).block(LIMIT))
                .isEqualTo(1);
        assertThat(application.getBean(OptionalClient.class).stock).isNull();
        assertThat(log).contains("runs the recipes, and not the RecordMachine");
    }

    @ParameterizedTest
    @ValueSource(classes = {InField.class, InFactoryMethod.class})
    void beanRunsWhereverItsClientIsInjected(Class<?> user) {
        var application = start(node(1, 1), Definition.class, user);

        assertThat(application
                        .getBean(RecordClient.class)
                        .submit(new Take("a", 1))
                        .block(LIMIT))
                .isEqualTo(4);
    }

    @ParameterizedTest
    @CsvSource({"'', 402", "true, 409"})
    void applicationKeepsItsOwnAnswersUnlessItAsksForThoseOfAService(String asks, String status) {
        var application = start(
                node(1, 1) + " raft.web.problem-details=" + asks,
                Everything.class,
                Definition.class,
                OwnMachine.class,
                OwnErrors.class,
                Routes.class);

        assertThat(post(application, "/take", "{\"item\":\"a\",\"count\":9}")).startsWith(status);
    }

    private static void assertErrorsOfAService(ConfigurableApplicationContext application) {
        assertThat(post(application, "/take", "{\"item\":\"a\",\"count\":1}")).isEqualTo("200 4");
        assertThat(post(application, "/take", "{\"item\":\"a\",\"count\":9}"))
                .startsWith("409")
                .contains("SoldOut", "\"left\":4")
                .doesNotContain("secret", "mayHaveChanged");
        assertThat(post(application, "/take", "{\"count\":1}")).startsWith("400");
        assertThat(post(application, "/twice", "{\"item\":\"a\",\"count\":3}"))
                .startsWith("409")
                .contains("mayHaveChanged");
    }

    private static String post(ConfigurableApplicationContext application, String path, String body) {
        String port = application.getEnvironment().getProperty("local.server.port");
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        HttpResponse<String> response = HttpClient.newHttpClient()
                .sendAsync(request, HttpResponse.BodyHandlers.ofString())
                .join();
        return response.statusCode() + " " + response.body();
    }
}
