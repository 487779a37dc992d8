package io.github.reactiveraft.tables.internal.json;

import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import tools.jackson.core.JsonParser;

/** Takes JSON objects apart and joins them, without knowing their types. The JSON must be well-formed. */
public final class RawJson {

    private final byte[] json;
    private int position;

    private RawJson(byte[] json) {
        this.json = json;
    }

    /** The JSON of each field of an object, in the order of the names; none if it is another value. */
    public static SortedMap<String, byte[]> fields(byte[] json) {
        SortedMap<String, byte[]> fields = new TreeMap<>();
        RawJson in = new RawJson(json);
        if (in.next() == '{') {
            in.position++;
            while (in.next() == '"') {
                String name = text(in.value());
                in.skipSeparator();
                fields.put(name, in.value());
                in.skipSeparator();
            }
        }
        return fields;
    }

    /** An object with these fields, whose names need no escapes. */
    public static byte[] object(SortedMap<String, byte[]> fields) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write('{');
        fields.forEach((name, value) -> {
            out.writeBytes(Json.utf8((out.size() == 1 ? "\"" : ",\"") + name + "\":"));
            out.writeBytes(value);
        });
        out.write('}');
        return out.toByteArray();
    }

    /** An array or an object in which each value is replaced. The names and the order stay. */
    static byte[] withEach(byte[] json, UnaryOperator<byte[]> replacement) {
        RawJson in = new RawJson(json);
        boolean isObject = in.next() == '{';
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(json[in.position++]);
        while (in.next() != '}' && in.next() != ']') {
            if (out.size() > 1) {
                out.write(',');
            }
            if (isObject) {
                out.writeBytes(in.value());
                out.write(':');
                in.skipSeparator();
            }
            out.writeBytes(replacement.apply(in.value()));
            in.skipSeparator();
        }
        out.write(in.next());
        return out.toByteArray();
    }

    /** What a JSON string says. */
    public static String text(byte[] string) {
        String plain = new PlainReader(string).text();
        return plain == null ? Json.read(string, JsonParser::getString) : plain;
    }

    static boolean isNull(byte[] value) {
        return value[0] == 'n';
    }

    /** The next byte that is not white space; 0 at the end. */
    private int next() {
        while (position < json.length && json[position] >= 0 && json[position] <= ' ') {
            position++;
        }
        return position < json.length ? json[position] : 0;
    }

    private void skipSeparator() {
        if (next() == ':' || next() == ',') {
            position++;
        }
    }

    private byte[] value() {
        next();
        int start = position;
        int depth = 0;
        do {
            byte first = json[position++];
            if (first == '"') {
                skipString();
            } else if (first == '{' || first == '[') {
                depth++;
            } else if (first == '}' || first == ']') {
                depth--;
            }
        } while (depth > 0 || !isAtEndOfValue());
        return Arrays.copyOfRange(json, start, position);
    }

    private boolean isAtEndOfValue() {
        return position == json.length || ",:}] \t\r\n".indexOf(json[position]) >= 0;
    }

    private void skipString() {
        while (json[position] != '"') {
            position += json[position] == '\\' ? 2 : 1;
        }
        position++;
    }
}
