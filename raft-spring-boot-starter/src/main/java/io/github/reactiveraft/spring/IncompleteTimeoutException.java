package io.github.reactiveraft.spring;

import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.ProblemDetail;
import org.springframework.web.context.request.async.AsyncRequestTimeoutException;

/**
 * The timeout of a request whose commands may have run. Spring's own exception stands for a plain 503, which callers
 * repeat. All of Spring's handlers ask the exception for their answer, and a handler that chooses its own keeps it.
 */
final class IncompleteTimeoutException extends AsyncRequestTimeoutException {

    private static final long serialVersionUID = 1L;

    private final boolean isRepeatable;

    IncompleteTimeoutException(boolean isRepeatable) {
        this.isRepeatable = isRepeatable;
    }

    @Override
    public HttpStatusCode getStatusCode() {
        return HttpStatusCode.valueOf(getBody().getStatus());
    }

    @Override
    public HttpHeaders getHeaders() {
        return ProblemAdvice.headersOf(getBody());
    }

    @Override
    public ProblemDetail getBody() {
        return ProblemAdvice.incomplete(isRepeatable);
    }
}
