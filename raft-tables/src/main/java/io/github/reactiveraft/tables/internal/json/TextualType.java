package io.github.reactiveraft.tables.internal.json;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/** A type whose values have a form as text, so that they can be the keys of a JSON object, and defaults. */
abstract class TextualType extends JsonType {

    TextualType(String name) {
        super(name);
    }

    abstract String format(Object value, Scope scope);

    abstract Object parse(String text, Scope scope);

    /** Its form in the keys of tables; null if it has none. */
    abstract @Nullable KeyFormat keyFormat();

    @Override
    void writeValue(Object value, JsonGenerator out, Scope scope) {
        out.writeString(format(value, scope));
    }

    @Override
    Object readValue(JsonParser in, Scope scope) {
        if (!in.hasToken(JsonToken.VALUE_STRING)) {
            throw Json.expected(name().equals("String") ? "a string" : "a string with a " + name(), in);
        }
        return parse(in.getString(), scope);
    }

    @Override
    boolean writePlain(Object value, PlainWriter out) {
        return out.text(format(value, Scope.LENIENT));
    }

    @Override
    @Nullable
    Object readPlain(PlainReader in) {
        String text = in.text();
        return text == null ? null : parse(text, Scope.EXACT);
    }

    @Override
    Object parseDefault(String text) {
        return parse(text, Scope.STRICT);
    }
}
