package io.github.reactiveraft.spring;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ProblemDetail;
import org.springframework.objenesis.Objenesis;
import org.springframework.objenesis.SpringObjenesis;
import org.springframework.util.ReflectionUtils;

/**
 * Adds a header and a field to an error response, whoever has made it, if commands of the request may have run. The
 * {@code request} parameters are the attribute {@link KeyedRequest#NAME}, which is null if no controller was reached.
 */
final class WholeRequest {

    static final String FIELD = "mayHaveChanged";
    private static final String HEADER = "May-Have-Changed";
    private static final Objenesis WITHOUT_CONSTRUCTOR = new SpringObjenesis();

    private WholeRequest() {}

    /**
     * Whether an error response must say that commands of its request may have run. Commands that cannot be traced to a
     * request count only for a status of 500 or more, because callers tend to repeat such requests.
     */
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
     * Returns a copy of the problem, of the same class, with {@link #FIELD}. The application may reuse the original.
     */
    static ProblemDetail withField(ProblemDetail problem) {
        List<Field> fields = new ArrayList<>();
        ReflectionUtils.doWithFields(
                problem.getClass(), fields::add, field -> !Modifier.isStatic(field.getModifiers()));
        if (!fields.stream().allMatch(Field::trySetAccessible)) {
            // The module of the problem's class forbids copying its fields, so the response gets only the header.
            return problem;
        }
        ProblemDetail whole = WITHOUT_CONSTRUCTOR.newInstance(problem.getClass());
        fields.forEach(field -> ReflectionUtils.setField(field, whole, ReflectionUtils.getField(field, problem)));
        Map<String, Object> properties = new LinkedHashMap<>();
        if (problem.getProperties() != null) {
            properties.putAll(problem.getProperties());
        }
        properties.put(FIELD, true);
        whole.setProperties(properties);
        return whole;
    }
}
