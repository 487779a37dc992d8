package io.github.reactiveraft.benchmarks.results;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import tools.jackson.databind.json.JsonMapper;

/** The figures of one result by their names, which end with their units. */
public final class Result {

    private static final JsonMapper JSON = JsonMapper.shared();
    private static final MathContext DIGITS = new MathContext(4);

    private final Map<String, Object> figures = new LinkedHashMap<>();

    private Result() {}

    /** A result with a first figure. */
    public static Result of(String name, Object value) {
        return new Result().with(name, value);
    }

    /** Adds a figure, and rounds it. Leaves out a number that is not finite, which stands for an unknown one. */
    public Result with(String name, Object value) {
        if (!(value instanceof Double number) || Double.isFinite(number)) {
            figures.put(name, rounded(value));
        }
        return this;
    }

    /** Adds the figures of another result. */
    public Result with(Result other) {
        figures.putAll(other.figures);
        return this;
    }

    private static Object rounded(Object value) {
        if (value instanceof List<?> list) {
            return list.stream().map(Result::rounded).toList();
        }
        if (value instanceof Result nested) {
            return nested.figures;
        }
        if (value instanceof Double number) {
            return Math.abs(number) >= 1_000
                    ? Math.rint(number)
                    : BigDecimal.valueOf(number).round(DIGITS).doubleValue();
        }
        return value;
    }

    /** A figure; NaN if it is unknown. */
    public double number(String name) {
        return figures.get(name) instanceof Number number ? number.doubleValue() : Double.NaN;
    }

    /** One line of JSON. */
    public String json() {
        return JSON.writeValueAsString(figures);
    }

    /** A line for each figure. */
    public String text() {
        StringBuilder lines = new StringBuilder();
        figures.forEach((name, value) -> lines.append(String.format(Locale.ROOT, "%-22s %s%n", name, value)));
        return lines.toString();
    }
}
