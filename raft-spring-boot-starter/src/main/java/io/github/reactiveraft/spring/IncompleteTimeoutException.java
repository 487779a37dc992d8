package io.github.reactiveraft.spring;

import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.ProblemDetail;
import org.springframework.web.context.request.async.AsyncRequestTimeoutException;

/**
 * The timeout of a request whose commands may have run. It replaces Spring's exception, which gives a plain 503 that
 * callers repeat. Spring's handlers take the status, headers and body from this exception, while a handler of the
 * application can still choose its own response.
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
