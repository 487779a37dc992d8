package io.github.reactiveraft.tables.internal.json;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;

/** An {@link Optional}, which is {@code null} in JSON if it is empty. */
final class OptionalType extends JsonType {

    private final JsonType present;

    OptionalType(JsonType present) {
        super("Optional<" + present.name() + ">");
        if (present instanceof OptionalType) {
            throw new IllegalArgumentException("an Optional of an Optional has no form in JSON");
        }
        this.present = present;
    }

    JsonType present() {
        return present;
    }

    @Override
    Object absent() {
        return Optional.empty();
    }

    @Override
    void writeValue(Object value, JsonGenerator out, Scope scope) {
        ((Optional<?>) value).ifPresentOrElse(inner -> present.write(inner, out, scope), out::writeNull);
    }

    @Override
    Object readValue(JsonParser in, Scope scope) {
        return Optional.of(present.read(in, scope));
    }

    @Override
    boolean writePlain(Object value, PlainWriter out) {
        Optional<?> optional = (Optional<?>) value;
        return optional.isPresent() && present.writePlain(optional.get(), out);
    }

    @Override
    @Nullable
    Object readPlain(PlainReader in) {
        Object value = present.readPlain(in);
        return value == null ? null : Optional.of(value);
    }

    @Override
    public void describe(Elements elements) {
        present.describe(elements);
    }
}
