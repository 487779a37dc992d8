package io.github.reactiveraft.cli.json;

import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.json.JsonMapper;

/** JSON on one line: the components of a record, in their order, nulls included. */
public final class Json {

    private static final JsonMapper MAPPER = JsonMapper.builder()
            .disable(MapperFeature.SORT_PROPERTIES_ALPHABETICALLY)
            .build();

    private Json() {}

    public static String line(Object body) {
        return MAPPER.writeValueAsString(body);
    }
}
