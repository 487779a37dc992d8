package io.github.reactiveraft.spring;

import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.Ordered;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.ProblemDetail;
import org.springframework.http.ResponseEntity;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.web.ErrorResponse;
import org.springframework.web.reactive.HandlerResult;
import org.springframework.web.reactive.HandlerResultHandler;
import org.springframework.web.reactive.function.server.ServerRequest;
import org.springframework.web.reactive.result.method.annotation.ResponseEntityResultHandler;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;
import reactor.core.publisher.Mono;

/**
 * Describes the {@link WholeRequest} on each error that leaves WebFlux. WebFlux has no advice for bodies, so this takes
 * the results that may be problem details just before Spring's handler for them would, and passes them on.
 */
final class WebFluxErrors implements WebFilter, HandlerResultHandler, Ordered {

    private final Supplier<List<ResponseEntityResultHandler>> entities;

    WebFluxErrors(ObjectProvider<ResponseEntityResultHandler> entities) {
        this.entities = SingletonSupplier.of(() -> entities.orderedStream().toList());
    }

    static BeanPostProcessor errorPage() {
        return ErrorPageEditor.addingField(
                ErrorPageEditor.OF_WEBFLUX,
                request -> request instanceof ServerRequest server
                        ? server.attributes().get(KeyedRequest.NAME)
                        : null);
    }

    /** Just before Spring's result handler, which has the order 0, so that earlier handlers keep their precedence. */
    @Override
    public int getOrder() {
        return -1;
    }

    @Override
    public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
        ServerHttpResponse response = exchange.getResponse();
        response.beforeCommit(() -> Mono.fromRunnable(() -> {
            HttpStatusCode status = response.getStatusCode();
            if (status != null) {
                WholeRequest.writeHeader(
                        exchange.getAttribute(KeyedRequest.NAME), status.value(), response.getHeaders()::set);
            }
        }));
        return chain.filter(exchange);
    }

    @Override
    public boolean supports(HandlerResult result) {
        return entities.get().stream().anyMatch(handler -> handler.supports(result));
    }

    @Override
    public Mono<Void> handleResult(ServerWebExchange exchange, HandlerResult result) {
        HandlerResult whole = new HandlerResult(
                result.getHandler(),
                described(result.getReturnValue(), exchange.getAttribute(KeyedRequest.NAME)),
                result.getReturnTypeSource(),
                result.getBindingContext());
        return entities.get().stream()
                .filter(handler -> handler.supports(result))
                .findFirst()
                .orElseThrow()
                .handleResult(exchange, whole);
    }

    private static @Nullable Object described(@Nullable Object value, @Nullable Object request) {
        if (value instanceof Mono<?> later) {
            return later.mapNotNull(one -> described(one, request));
        } else if (value instanceof CompletionStage<?> later) {
            return described(Mono.fromCompletionStage(later), request);
        } else if (value instanceof ProblemDetail problem
                && WholeRequest.mayHaveChanged(request, problem.getStatus())) {
            return WholeRequest.withField(problem);
        } else if (value instanceof ErrorResponse error
                && WholeRequest.mayHaveChanged(request, error.getStatusCode().value())) {
            return ResponseEntity.status(error.getStatusCode())
                    .headers(error.getHeaders())
                    .body(WholeRequest.withField(error.getBody()));
        } else if (value instanceof ResponseEntity<?> entity
                && entity.getBody() instanceof ProblemDetail problem
                && WholeRequest.mayHaveChanged(request, entity.getStatusCode().value())) {
            return ResponseEntity.status(entity.getStatusCode())
                    .headers(entity.getHeaders())
                    .body(WholeRequest.withField(problem));
        }
        return value;
    }
}
