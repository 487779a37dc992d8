package io.github.reactiveraft.spring;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.tables.HandlerException;
import io.github.reactiveraft.tables.Refusal;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.internal.json.Json;
import io.github.reactiveraft.tables.internal.machine.ServiceMachine;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import io.github.reactiveraft.tables.internal.protocol.RangeKeys;
import java.net.URI;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.MediaType;
import org.springframework.http.ProblemDetail;
import org.springframework.http.ResponseEntity;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/**
 * Answers the errors of a service with problem details (RFC 9457). It has the lowest precedence, and is registered
 * after the beans of the application, so their handlers win.
 *
 * <p>Only a refusal and a rejection are meant for the caller. The messages of other errors name members, addresses or
 * code, so they go to the log.
 */
@RestControllerAdvice
final class ProblemAdvice {

    private static final Logger LOG = LoggerFactory.getLogger(ProblemAdvice.class);
    private static final String RETRY_SECONDS = "1";

    private final WebJson web;
    private final Supplier<List<ServiceMachine>> services;

    ProblemAdvice(WebJson web, ObjectProvider<Service> services) {
        this.web = web;
        this.services = SingletonSupplier.of(() -> services.stream()
                .map(service -> (ServiceMachine) service.machine())
                .toList());
    }

    /** Spring also calls this for an exception that has one of these as its cause. */
    @ExceptionHandler({
        Refusal.class,
        RaftException.class,
        HandlerException.class,
        RequestBodies.UnreadableException.class
    })
    ResponseEntity<ProblemDetail> answer(Exception thrown) throws Exception {
        boolean isOfFuture = thrown instanceof CompletionException || thrown instanceof ExecutionException;
        ProblemDetail problem = describe(isOfFuture ? thrown.getCause() : thrown);
        if (problem == null) {
            // The application has wrapped the error to give it another meaning.
            throw thrown;
        }
        var response = ResponseEntity.status(problem.getStatus()).contentType(MediaType.APPLICATION_PROBLEM_JSON);
        if (problem.getStatus() == 503) {
            response.header(HttpHeaders.RETRY_AFTER, RETRY_SECONDS);
        }
        return response.body(problem);
    }

    /** Without the fields that the application's Jackson would not write. */
    private Refusal shown(Refusal refusal) {
        return services.get().stream()
                .flatMap(service -> Stream.ofNullable(service.refusal(refusal.type())))
                .findFirst()
                .filter(type -> !type.name().startsWith(BuiltIn.PREFIX))
                .map(type -> Refusal.of(
                        refusal.type(), web.writerOf(type.javaType()).apply(type.decode(Json.utf8(refusal.json())))))
                .orElse(refusal);
    }

    private @Nullable ProblemDetail describe(@Nullable Throwable failure) {
        if (failure instanceof Refusal page && RangeKeys.isBadPage(page)) {
            return problem(400, "rejected", page.getMessage());
        }
        if (failure instanceof Refusal whole) {
            Refusal refusal = shown(whole);
            ProblemDetail problem = refusal.reason(Refusal.KeyReused.class).isPresent()
                    ? problem(422, "key-reused", "The idempotency key was used for another request. Send a new key.")
                    : problem(409, "refused", refusal.getMessage());
            problem.setProperty("reason", refusal.type());
            problem.setProperty("fields", Json.<@Nullable Object>read(Json.utf8(refusal.json()), ProblemAdvice::plain));
            return problem;
        }
        if (failure instanceof RequestBodies.UnreadableException unreadable) {
            return problem(unreadable.getStatusCode().value(), "rejected", unreadable.getReason());
        }
        // Denied is about the credentials of this application, which its caller cannot correct.
        if (failure instanceof HandlerException || failure instanceof RaftException.Denied) {
            LOG.error("A request has failed", failure);
            return problem(500, "failed", "The service has failed, and has changed nothing.");
        }
        return failure instanceof RaftException raft ? describe(raft) : null;
    }

    private static ProblemDetail describe(RaftException failure) {
        if (failure instanceof RaftException.OutcomeUnknown) {
            LOG.warn("The outcome of a request is unknown: {}", failure.getMessage());
            return problem(504, "outcome-unknown", "The request may have been executed, or may be executed later.");
        }
        if (failure instanceof RaftException.ResultLost) {
            LOG.error("The result of a request is lost", failure);
            return problem(500, "result-lost", "The request was executed, but its result is lost. Do not repeat it.");
        }
        if (failure instanceof RaftException.Compacted || failure instanceof RaftException.ForeignPosition) {
            return problem(410, "position-lost", "The stream cannot continue from this position.");
        }
        if (failure instanceof RaftException.NewerVersion) {
            return problem(503, "unavailable", "The request needs an upgrade that is not finished. Try again later.");
        }
        if (failure instanceof RaftException.Rejected) {
            return problem(400, "rejected", failure.getMessage());
        }
        // An outage would log this for every request. The node and the health indicators report its cause.
        LOG.debug("A request was not executed: {}", failure.toString());
        return problem(503, "unavailable", "The service is unavailable, and has changed nothing. Try again later.");
    }

    private static ProblemDetail problem(int status, String type, @Nullable String detail) {
        ProblemDetail problem = ProblemDetail.forStatus(HttpStatusCode.valueOf(status));
        problem.setType(URI.create("urn:raft:" + type));
        problem.setDetail(detail);
        return problem;
    }

    /** Maps, lists and scalars, which any JSON library of the application can write. */
    private static @Nullable Object plain(JsonParser in) {
        if (in.hasToken(JsonToken.START_OBJECT)) {
            Map<String, @Nullable Object> fields = new LinkedHashMap<>();
            for (String name = in.nextName(); name != null; name = in.nextName()) {
                in.nextToken();
                fields.put(name, plain(in));
            }
            return fields;
        }
        if (in.hasToken(JsonToken.START_ARRAY)) {
            List<@Nullable Object> items = new ArrayList<>();
            while (in.nextToken() != JsonToken.END_ARRAY) {
                items.add(plain(in));
            }
            return items;
        }
        return switch (in.currentToken()) {
            case VALUE_NULL -> null;
            case VALUE_TRUE, VALUE_FALSE -> in.getBooleanValue();
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> in.getNumberValueExact();
            default -> in.getString();
        };
    }
}
