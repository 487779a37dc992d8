package io.github.reactiveraft.tables.internal.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamWriteConstraints;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.core.TokenStreamFactory;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.core.util.JsonRecyclerPools;

/** Reads and writes JSON. Replicas compare the bytes, so every option that affects them is set here. */
public final class Json {

    /** How deep objects and arrays may be nested in one value. */
    public static final int MAX_DEPTH = 64;

    /** The most chars in the key of a map. */
    static final int MAX_NAME_LENGTH = 512;

    /** Messages wrap values in a few more levels. */
    private static final int ENVELOPE_DEPTH = 8;

    private static final byte[] BEFORE_TAG = {'{', '"'};
    private static final byte[] AFTER_TAG = {'"', ':'};
    private static final byte[] END_OF_OBJECT = {'}'};

    /** Jackson's note on where an unclosed object began, which names only its own settings. */
    private static final Pattern SOURCE = Pattern.compile(" \\([^(]*\\[Source: .*", Pattern.DOTALL);

    private static final JsonFactory FACTORY = JsonFactory.builder()
            .streamWriteConstraints(
                    StreamWriteConstraints.builder().maxNestingDepth(MAX_DEPTH).build())
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(MAX_DEPTH + ENVELOPE_DEPTH)
                    .maxNameLength(8 * MAX_NAME_LENGTH)
                    .maxNumberLength(2 * Scalars.MAX_DIGITS)
                    .maxStringLength(Integer.MAX_VALUE)
                    .build())
            // A command uses several parsers and generators, and the default pool is shared by all threads.
            .recyclerPool(JsonRecyclerPools.threadLocalPool())
            .disable(TokenStreamFactory.Feature.CHARSET_DETECTION)
            .disable(TokenStreamFactory.Feature.INTERN_PROPERTY_NAMES)
            // That failure depends on a random seed, so only some replicas would have it.
            .disable(TokenStreamFactory.Feature.FAIL_ON_SYMBOL_HASH_OVERFLOW)
            // The JDK's own text for a double changed in Java 19.
            .enable(StreamWriteFeature.USE_FAST_DOUBLE_WRITER)
            .enable(JsonWriteFeature.WRITE_HEX_UPPER_CASE)
            .disable(JsonWriteFeature.ESCAPE_FORWARD_SLASHES, JsonWriteFeature.COMBINE_UNICODE_SURROGATES_IN_UTF8)
            .build();

    /** Jackson 3.0 cannot read a name with an emoji in the escaped form that it writes, but can read it as UTF-8. */
    private static final boolean READS_ESCAPED_PAIRS =
            FACTORY.version().getMajorVersion() > 3 || FACTORY.version().getMinorVersion() > 0;

    private Json() {}

    /** The bytes that the writer produces. Throws {@link InvalidValueException}. */
    public static byte[] write(Consumer<JsonGenerator> writer) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(0);
        try (JsonGenerator out = FACTORY.createGenerator(ObjectWriteContext.empty(), bytes)) {
            writer.accept(out);
        } catch (StreamConstraintsException tooDeep) {
            throw failure(tooDeep).beyondLimit();
        } catch (JacksonException invalid) {
            throw failure(invalid);
        }
        return bytes.toByteArray();
    }

    /** Like {@link #write}, for a value that will be put inside so many objects and arrays. */
    static byte[] writeAt(int depth, Consumer<JsonGenerator> writer) {
        byte[] wrapped = write(out -> {
            IntStream.range(0, depth).forEach(level -> out.writeStartArray());
            writer.accept(out);
            IntStream.range(0, depth).forEach(level -> out.writeEndArray());
        });
        return Arrays.copyOfRange(wrapped, depth, wrapped.length - depth);
    }

    /**
     * Reads one whole document. Throws {@link InvalidValueException}.
     *
     * @param reader starts at the first token, and must end at the last one
     */
    public static <T extends @Nullable Object> T read(byte[] json, Function<JsonParser, T> reader) {
        return readStart(json, in -> {
            T value = reader.apply(in);
            if (in.nextToken() != null) {
                throw new InvalidValueException("more text follows the JSON value");
            }
            return value;
        });
    }

    /** Like {@link #read}, but the reader may stop early. */
    public static <T extends @Nullable Object> T readStart(byte[] json, Function<JsonParser, T> reader) {
        try (JsonParser in = FACTORY.createParser(
                ObjectReadContext.empty(), READS_ESCAPED_PAIRS ? json : SurrogatePairs.unescaped(json))) {
            in.nextToken();
            return reader.apply(in);
        } catch (JacksonException malformed) {
            throw failure(malformed);
        }
    }

    private static InvalidValueException failure(JacksonException cause) {
        return new InvalidValueException(
                InvalidValueException.Kind.MALFORMED,
                "invalid JSON: "
                        + SOURCE.matcher(String.valueOf(cause.getOriginalMessage()))
                                .replaceFirst(""),
                cause);
    }

    /** The name in <code>{"name": value}</code>. Throws {@link InvalidValueException}. */
    public static String tagOf(byte[] json) {
        String plain = new PlainReader(json).tag();
        return plain == null ? readStart(json, Json::openTagged) : plain;
    }

    /** Whether {@link #tagOf} is this name, which must be ASCII. */
    public static boolean hasTag(byte[] json, String name) {
        PlainReader plain = new PlainReader(json);
        return plain.skipTag()
                ? plain.hasReadTag(name)
                : readStart(json, Json::openTagged).equals(name);
    }

    /** Reads the name in <code>{"name": value}</code>, and moves to the value. */
    public static String openTagged(JsonParser in) {
        String name = in.hasToken(JsonToken.START_OBJECT) ? in.nextName() : null;
        if (name == null) {
            throw new InvalidValueException("expected an object with the name of a type, as in {\"Name\": {...}}");
        }
        in.nextToken();
        return name;
    }

    /** Reads the end of what {@link #openTagged} has begun. */
    public static void closeTagged(JsonParser in) {
        if (in.nextToken() != JsonToken.END_OBJECT) {
            throw new InvalidValueException("expected the name of only one type, as in {\"Name\": {...}}");
        }
    }

    /** <code>{"name": value}</code>, for a name that needs no escapes. */
    public static byte[] tagged(String name, byte[] value) {
        return concat(BEFORE_TAG, utf8(name), AFTER_TAG, value, END_OF_OBJECT);
    }

    public static byte[] concat(byte[]... parts) {
        int length = 0;
        for (byte[] part : parts) {
            length += part.length;
        }
        byte[] whole = new byte[length];
        int end = 0;
        for (byte[] part : parts) {
            System.arraycopy(part, 0, whole, end, part.length);
            end += part.length;
        }
        return whole;
    }

    public static byte[] utf8(String text) {
        return text.getBytes(UTF_8);
    }

    public static String text(byte[] json) {
        return new String(json, UTF_8);
    }

    static InvalidValueException expected(String what, JsonParser in) {
        JsonToken token = in.currentToken();
        String found = token == null ? "nothing" : InvalidValueException.quoted(in.getString());
        return new InvalidValueException("expected " + what + ", but found " + found);
    }
}
