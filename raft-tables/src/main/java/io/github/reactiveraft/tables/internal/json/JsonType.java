package io.github.reactiveraft.tables.internal.json;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/** How the values of one Java type are written as JSON, and read. Equal values give equal bytes. For any thread. */
public abstract class JsonType {

    private final String name;

    JsonType(String name) {
        this.name = name;
    }

    /** The name in the schema, such as {@code List<Seat>}. */
    public final String name() {
        return name;
    }

    abstract void writeValue(Object value, JsonGenerator out, Scope scope);

    /** Starts at the first token of the value, and ends at its last one. */
    abstract Object readValue(JsonParser in, Scope scope);

    /** Like {@link #writeValue} while nothing is hidden, but it may give up and return false. */
    boolean writePlain(Object value, PlainWriter out) {
        return false;
    }

    /** Like {@link #readValue} while nothing is hidden, but it may give up and return null. */
    @Nullable
    Object readPlain(PlainReader in) {
        return null;
    }

    /** Whether all that it writes can be read. That is not so if a constructor or a parser could refuse it. */
    public boolean isAlwaysReadable() {
        return false;
    }

    /** Adds this type, and those in it, to a schema. */
    public void describe(Elements elements) {}

    /** The value that JSON's {@code null} stands for; null if the type has none. */
    @Nullable
    Object absent() {
        return null;
    }

    /** Reads the text of a {@code @Default}. */
    Object parseDefault(String text) {
        throw new InvalidValueException("a " + name + " cannot have a @Default; make the field an Optional");
    }

    final void write(@Nullable Object value, JsonGenerator out, Scope scope) {
        if (value == null) {
            throw new InvalidValueException("a " + name + " is required, but the value is null");
        }
        try {
            Shown shown = scope.shown();
            if (shown == null) {
                writeValue(value, out, scope);
                return;
            }
            Shown matched = shown.match(value);
            if (matched == null) {
                HiddenFields.remove(shown.tree(), this, scope, shown);
                JsonTrees.write(shown.tree(), out);
            } else {
                writeValue(value, out, scope.showing(matched));
            }
        } catch (ClassCastException wrongType) {
            throw new InvalidValueException(
                    InvalidValueException.Kind.MALFORMED, "the value is not a " + name, wrongType);
        }
    }

    /** Reads the value at the parser's token. Throws {@link InvalidValueException}. */
    public final Object read(JsonParser in, Scope scope) {
        Object absent = in.hasToken(JsonToken.VALUE_NULL) ? absent() : null;
        return absent == null ? readValue(in, scope) : absent;
    }

    /** Throws {@link InvalidValueException}. */
    public final byte[] encode(@Nullable Object value, Scope scope) {
        byte[] plain =
                value != null && scope.hidesNothing() && scope.form() != Scope.Form.WEB ? encodePlain(value) : null;
        return plain == null ? encodeAny(value, scope) : plain;
    }

    /** <code>{"Name": value}</code>, with nothing hidden. Throws {@link InvalidValueException}. */
    public final byte[] encodeTagged(Object value) {
        PlainWriter out = new PlainWriter();
        if (out.open('{') && out.text(name)) {
            out.put(':');
            if (tryPlain(value, out)) {
                out.close('}');
                return out.toArray();
            }
        }
        return Json.tagged(name, encodeAny(value, Scope.LENIENT));
    }

    final byte @Nullable [] encodePlain(Object value) {
        PlainWriter out = new PlainWriter();
        return tryPlain(value, out) ? out.toArray() : null;
    }

    private boolean tryPlain(Object value, PlainWriter out) {
        try {
            return writePlain(value, out);
        } catch (InvalidValueException | ClassCastException thrownAgainWithItsPath) {
            return false;
        }
    }

    final byte[] encodeAny(@Nullable Object value, Scope scope) {
        try {
            return Json.write(out -> write(value, out, scope));
        } catch (InvalidValueException invalid) {
            throw invalid.within(name);
        }
    }

    /** Reads stored data. Throws {@link InvalidValueException}. */
    public final Object decode(byte[] json) {
        return decode(json, Scope.LENIENT);
    }

    public final Object decode(byte[] json, Scope scope) {
        Object plain = scope.allowsPlainReading() ? decodePlain(json, false) : null;
        return plain == null ? Json.read(json, in -> readNamed(in, scope)) : plain;
    }

    /** Reads the value in <code>{"name": value}</code>. Throws {@link InvalidValueException}. */
    public final Object decodeTagged(byte[] json, Scope scope) {
        Object plain = scope.allowsPlainReading() ? decodePlain(json, true) : null;
        return plain == null ? decodeAnyTagged(json, scope) : plain;
    }

    final Object decodeAnyTagged(byte[] json, Scope scope) {
        return Json.read(json, in -> {
            Json.openTagged(in);
            Object value = readNamed(in, scope);
            Json.closeTagged(in);
            return value;
        });
    }

    final @Nullable Object decodePlain(byte[] json, boolean isTagged) {
        PlainReader in = new PlainReader(json);
        try {
            Object value = isTagged && !in.skipTag() ? null : readPlain(in);
            return (!isTagged || in.close('}')) && in.isAtEnd() ? value : null;
        } catch (InvalidValueException thrownAgainWithItsPath) {
            return null;
        }
    }

    /** Reads <code>{"result": value}</code>. The result of a handler may be null, whatever its type. */
    public final @Nullable Object decodeResult(byte[] json) {
        Object plain = decodePlain(json, true);
        return plain != null
                ? plain
                : Json.<@Nullable Object>readStart(json, in -> {
                    Json.openTagged(in);
                    return in.hasToken(JsonToken.VALUE_NULL) ? absent() : readNamed(in, Scope.LENIENT);
                });
    }

    /** Like {@link #read}, for the outermost value: the path in an error begins with this type. */
    public final Object readNamed(JsonParser in, Scope scope) {
        try {
            return read(in, scope);
        } catch (InvalidValueException invalid) {
            throw invalid.within(name);
        }
    }
}
