package io.github.reactiveraft.spring;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/**
 * Thrown when the node or client of an application cannot start. Spring Boot reports the cause and how to fix it,
 * without a stack trace.
 */
public final class RaftStartException extends RuntimeException {

    private final String problem;
    private final String action;

    RaftStartException(String problem, String action, @Nullable Throwable cause) {
        super(problem + ". " + action, cause);
        this.problem = problem;
        this.action = action;
    }

    static final class Analyzer extends AbstractFailureAnalyzer<RaftStartException> {

        @Override
        protected FailureAnalysis analyze(Throwable root, RaftStartException failure) {
            return new FailureAnalysis(failure.problem, failure.action, failure);
        }
    }
}
