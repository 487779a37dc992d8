package io.github.reactiveraft.spring;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ProblemDetail;

/**
 * What an error says about the other commands of its request, whoever has made that error. It only adds to an answer.
 * Each method takes the attribute {@link KeyedRequest#NAME}, which a request lacks if it has reached no controller.
 */
final class WholeRequest {

    static final String FIELD = "mayHaveChanged";
    private static final String HEADER = "May-Have-Changed";

    private WholeRequest() {}

    /** Commands that belong to no known request count only for errors of the server, which callers tend to repeat. */
    static boolean mayHaveChanged(@Nullable Object request, int status) {
        return request instanceof KeyedRequest keyed
                && status >= 400
                && (keyed.hasRunCommands() || (status >= 500 && keyed.mayHaveUnseenCommands()));
    }

    static void writeHeader(@Nullable Object request, int status, BiConsumer<String, String> response) {
        if (mayHaveChanged(request, status)) {
            response.accept(HEADER, "true");
        }
    }

    /**
     * Adds the field to a copy, because an application may answer many requests with one object. A subclass cannot be
     * copied, so it gets the field itself.
     */
    static ProblemDetail withField(ProblemDetail problem) {
        ProblemDetail whole = problem.getClass() == ProblemDetail.class ? copyOf(problem) : problem;
        Map<String, Object> properties = new LinkedHashMap<>();
        if (problem.getProperties() != null) {
            properties.putAll(problem.getProperties());
        }
        properties.put(FIELD, true);
        whole.setProperties(properties);
        return whole;
    }

    private static ProblemDetail copyOf(ProblemDetail problem) {
        ProblemDetail copy = ProblemDetail.forStatus(problem.getStatus());
        copy.setType(problem.getType());
        copy.setTitle(problem.getTitle());
        copy.setDetail(problem.getDetail());
        copy.setInstance(problem.getInstance());
        return copy;
    }
}
