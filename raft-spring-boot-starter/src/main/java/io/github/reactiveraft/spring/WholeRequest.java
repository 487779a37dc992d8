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
 * What an error says about the other commands of its request, whoever has made that error. It only adds to an answer.
 * Each method takes the attribute {@link KeyedRequest#NAME}, which a request lacks if it has reached no controller.
 */
final class WholeRequest {

    static final String FIELD = "mayHaveChanged";
    private static final String HEADER = "May-Have-Changed";
    private static final Objenesis WITHOUT_CONSTRUCTOR = new SpringObjenesis();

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
     * Adds the field to a copy, because an application may answer many requests with one object, also of a subclass.
     */
    static ProblemDetail withField(ProblemDetail problem) {
        List<Field> fields = new ArrayList<>();
        ReflectionUtils.doWithFields(
                problem.getClass(), fields::add, field -> !Modifier.isStatic(field.getModifiers()));
        if (!fields.stream().allMatch(Field::trySetAccessible)) {
            // Its module does not open it, so the answer has only the header.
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
