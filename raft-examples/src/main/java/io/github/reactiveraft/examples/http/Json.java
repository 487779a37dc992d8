package io.github.reactiveraft.examples.http;

import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.json.JsonMapper;

/** Writes records as JSON bodies: their components in order, nulls included. */
public final class Json {

    private static final JsonMapper MAPPER = JsonMapper.builder()
            .disable(MapperFeature.SORT_PROPERTIES_ALPHABETICALLY)
            .build();

    private Json() {}

    public record Problem(String error, String message) {}

    record Outcome(String outcome) {}

    public static byte[] bytes(Object body) {
        return MAPPER.writeValueAsBytes(body);
    }
}
