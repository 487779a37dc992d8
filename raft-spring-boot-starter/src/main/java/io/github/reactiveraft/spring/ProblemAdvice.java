package io.github.reactiveraft.spring;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.tables.HandlerException;
import io.github.reactiveraft.tables.Refusal;
import io.github.reactiveraft.tables.internal.json.JsonTrees;
import io.github.reactiveraft.tables.internal.protocol.RangeKeys;
import java.net.URI;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.MediaType;
import org.springframework.http.ProblemDetail;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RequestAttribute;
import org.springframework.web.bind.annotation.RestControllerAdvice;

/**
 * Answers the errors of a service with problem details (RFC 9457). It has the lowest precedence, and is registered
 * after the beans of the application, so their handlers win. {@link WholeRequest} adds to every answer.
 *
 * <p>Only a refusal and a rejection are meant for the caller. The messages of other errors name members, addresses or
 * code, so they go to the log.
 */
@RestControllerAdvice
final class ProblemAdvice {

    private static final Logger LOG = LoggerFactory.getLogger(ProblemAdvice.class);
    private static final String RETRY_SECONDS = "1";
    private static final URI FAILED = URI.create("urn:raft:failed");
    private static final String PART_TEXT = "Some or all of the request may have been executed.";
    private static final String SAME_KEY_TEXT = " Send the request again later, with the same Idempotency-Key.";

    private final ShownRefusals refusals;

    ProblemAdvice(ShownRefusals refusals) {
        this.refusals = refusals;
    }

    /** Spring also calls this for an exception that has one of these as its cause. */
    @ExceptionHandler({
        Refusal.class,
        RaftException.class,
        HandlerException.class,
        RequestBodies.UnreadableException.class,
        IncompleteTimeoutException.class
    })
    ResponseEntity<ProblemDetail> answer(
            Exception thrown,
            @RequestAttribute(name = KeyedRequest.NAME, required = false) @Nullable KeyedRequest request)
            throws Exception {
        boolean isOfFuture = thrown instanceof CompletionException || thrown instanceof ExecutionException;
        ProblemDetail problem = describe(isOfFuture ? thrown.getCause() : thrown, request);
        if (problem == null) {
            // The application has wrapped the error to give it another meaning.
            throw thrown;
        }
        problem = request == null ? problem : ofWholeRequest(problem, request);
        return ResponseEntity.status(problem.getStatus())
                .headers(headersOf(problem))
                .contentType(MediaType.APPLICATION_PROBLEM_JSON)
                .body(problem);
    }

    static HttpHeaders headersOf(ProblemDetail problem) {
        HttpHeaders headers = new HttpHeaders();
        if (problem.getStatus() == 503) {
            headers.set(HttpHeaders.RETRY_AFTER, RETRY_SECONDS);
        }
        return headers;
    }

    /** The answer to a request that may be partly done. It is repeatable if a retry with its key can finish it. */
    static ProblemDetail incomplete(boolean isRepeatable) {
        return isRepeatable
                ? problem(503, "incomplete", PART_TEXT + SAME_KEY_TEXT)
                : problem(500, "incomplete", PART_TEXT + " Check its effects before you send it again.");
    }

    /** The error is that of one call, but the caller decides about repeating all of them. */
    private static ProblemDetail ofWholeRequest(ProblemDetail ofCall, KeyedRequest request) {
        boolean isTemporary = ofCall.getStatus() == 503;
        if (!WholeRequest.mayHaveChanged(request, ofCall.getStatus())) {
            // An earlier attempt with this key may have run.
            return isTemporary && request.hasKey()
                    ? problem(503, "unavailable", "The service is unavailable." + SAME_KEY_TEXT)
                    : ofCall;
        }
        if (isTemporary || FAILED.equals(ofCall.getType())) {
            return incomplete(isTemporary && request.protection() == KeyedRequest.Protection.TRUE);
        }
        if (ofCall.getStatus() == 422) {
            ofCall.setDetail("The idempotency key was used for a request that began in the same way. " + PART_TEXT);
        }
        return ofCall;
    }

    private @Nullable ProblemDetail describe(@Nullable Throwable failure, @Nullable KeyedRequest request) {
        if (failure instanceof IncompleteTimeoutException timeout) {
            return timeout.getBody();
        }
        if (failure instanceof Refusal page && RangeKeys.isBadPage(page)) {
            return problem(400, "rejected", page.getMessage());
        }
        if (failure instanceof Refusal whole) {
            Refusal refusal = refusals.shown(whole, Optional.ofNullable(request).flatMap(KeyedRequest::view));
            ProblemDetail problem = refusal.reason(Refusal.KeyReused.class).isPresent()
                    ? problem(
                            422,
                            "key-reused",
                            "The idempotency key was used for another request. If this is a new one, send a new key.")
                    : problem(409, "refused", refusal.getMessage());
            problem.setProperty("reason", refusal.type());
            problem.setProperty("fields", JsonTrees.parse(refusal.json()));
            return problem;
        }
        if (failure instanceof RequestBodies.UnreadableException unreadable) {
            return problem(unreadable.getStatusCode().value(), "rejected", unreadable.getReason());
        }
        // Denied is about the credentials of this application, which its caller cannot correct.
        if (failure instanceof HandlerException
                || (failure instanceof RaftException.Denied denied && denied.isDefinitelyNotDone())) {
            LOG.error("A request has failed", failure);
            return problem(500, "failed", "The service has failed, and has changed nothing.");
        }
        return failure instanceof RaftException raft ? describe(raft) : null;
    }

    private static ProblemDetail describe(RaftException failure) {
        if (failure instanceof RaftException.ResultLost) {
            LOG.error("The result of a request is lost", failure);
            return problem(500, "result-lost", "The request was executed, but its result is lost. Do not repeat it.");
        }
        if (!failure.isDefinitelyNotDone()) {
            LOG.warn("The outcome of a request is unknown: {}", failure.getMessage());
            return problem(504, "outcome-unknown", "The request may have been executed, or may be executed later.");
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
}
