package io.github.reactiveraft.tables.internal.records;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.Query;
import io.github.reactiveraft.tables.internal.json.InvalidValueException;
import io.github.reactiveraft.tables.internal.json.Json;
import io.github.reactiveraft.tables.internal.json.Scope;
import io.github.reactiveraft.tables.internal.protocol.JsonMessage;
import io.github.reactiveraft.tables.internal.protocol.Signature;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collection;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Encodes commands or queries as <code>{"Bid":{...}}</code>. Decoding refuses a field that this release does not know,
 * so none is ever dropped silently.
 *
 * @param <T> commands or queries
 */
final class RequestCodec<T> implements Codec<T> {

    private final Class<? super T> kind;
    private final SortedMap<String, Signature> signatures = new TreeMap<>();

    /**
     * A request that was sent in other bytes than this release would write, for example with a field that has its
     * default. The log gets the bytes that were sent, so it is those that all members must be able to read.
     */
    record Verbatim(Object request, JsonMessage json) implements Command<Object>, Query<Object> {
        @Override
        public String toString() {
            return request.toString();
        }
    }

    RequestCodec(Class<? super T> kind, Collection<Signature> known) {
        this.kind = kind;
        known.forEach(signature -> signatures.put(signature.name(), signature));
    }

    /** The user's record in a decoded request. */
    static Object recordOf(Object request) {
        return request instanceof Verbatim verbatim ? verbatim.request() : request;
    }

    @Override
    public byte[] encode(T request) {
        return request instanceof Verbatim verbatim
                ? verbatim.json().copy()
                : Signature.message(request).bytes();
    }

    @Override
    @SuppressWarnings("unchecked") // T is the kind with a wildcard.
    public T decode(ByteBuffer buffer) {
        byte[] json = Codec.bytes().decode(buffer);
        Object request = read(json, Scope.STRICT);
        boolean isCanonical = Arrays.equals(Signature.message(request).bytes(), json);
        return (T) kind.cast(isCanonical ? request : new Verbatim(request, new JsonMessage(json)));
    }

    /** Throws {@link InvalidValueException}. */
    Object read(byte[] json, Scope scope) {
        String name = Json.tagOf(json);
        Signature signature = signatures.get(name);
        if (signature == null) {
            throw new InvalidValueException("This release declares no " + kind.getSimpleName() + " "
                    + InvalidValueException.quoted(name) + ", only "
                    + signatures.keySet().stream()
                            .filter(known -> !known.startsWith("raft-"))
                            .toList());
        }
        return signature.read(json, scope);
    }
}
