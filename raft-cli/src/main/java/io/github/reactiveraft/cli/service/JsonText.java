package io.github.reactiveraft.cli.service;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.json.JsonFactory;

/**
 * A JSON value as it was written. Its parts are cut out and never converted, so that numbers keep all their digits.
 * Methods throw {@link IllegalArgumentException} if the value is malformed or of another kind.
 */
public record JsonText(String text) {

    /** The service has its own limits, and words their violations better. */
    private static final JsonFactory FACTORY = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNumberLength(Integer.MAX_VALUE)
                    .build())
            .build();

    /** The fields of an object, in their order. */
    public Map<String, JsonText> fields() {
        Map<String, JsonText> fields = new LinkedHashMap<>();
        forEachField(fields::put);
        return fields;
    }

    /** Passes on the fields of an object in their order, also those whose name is repeated. */
    public void forEachField(BiConsumer<String, JsonText> action) {
        forEachPart(JsonToken.START_OBJECT, "an object, as in {\"name\": 1}", action);
    }

    public JsonText field(String name) {
        return Optional.ofNullable(fields().get(name))
                .orElseThrow(() -> new IllegalArgumentException("The JSON has no field '" + name + "'"));
    }

    public List<JsonText> elements() {
        List<JsonText> elements = new ArrayList<>();
        forEachPart(JsonToken.START_ARRAY, "an array, as in [1, 2]", (none, element) -> elements.add(element));
        return elements;
    }

    /** The content of a string, or the text of another scalar. */
    public String string() {
        try (JsonParser in = FACTORY.createParser(ObjectReadContext.empty(), text)) {
            in.nextToken();
            return in.getString();
        } catch (JacksonException malformed) {
            throw failure(malformed);
        }
    }

    private void forEachPart(JsonToken start, String expected, BiConsumer<String, JsonText> action) {
        try (JsonParser in = FACTORY.createParser(ObjectReadContext.empty(), text)) {
            if (in.nextToken() != start) {
                throw new IllegalArgumentException("The JSON must be " + expected);
            }
            while (!in.nextValue().isStructEnd()) {
                String name = start == JsonToken.START_OBJECT ? in.currentName() : "";
                int from = (int) in.currentTokenLocation().getCharOffset();
                in.skipChildren().finishToken();
                action.accept(name, new JsonText(text.substring(from, (int)
                        in.currentLocation().getCharOffset())));
            }
            if (in.nextToken() != null) {
                throw new IllegalArgumentException("More text follows the JSON value" + at(in.currentTokenLocation()));
            }
        } catch (JacksonException malformed) {
            throw failure(malformed);
        }
    }

    private static IllegalArgumentException failure(JacksonException malformed) {
        // The parser's advice about its own features is of no use on the command line.
        String why = malformed
                .getOriginalMessage()
                .replaceFirst("(?s) \\((start marker|for \\w+ starting|not recognized).*", "")
                .replaceFirst("(?s): enable `.*", "");
        TokenStreamLocation location = malformed.getLocation();
        return new IllegalArgumentException(
                "The JSON is malformed" + (location == null ? "" : at(location)) + ": " + why, malformed);
    }

    private static String at(TokenStreamLocation location) {
        return " at line " + location.getLineNr() + ", column " + location.getColumnNr();
    }
}
