package io.github.reactiveraft.tables.internal.records;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.tables.internal.json.InvalidValueException;
import io.github.reactiveraft.tables.internal.json.Json;
import io.github.reactiveraft.tables.internal.json.Scope;
import io.github.reactiveraft.tables.internal.protocol.Signature;
import java.nio.ByteBuffer;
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
    private final Scope scope;

    RequestCodec(Class<? super T> kind, Collection<Signature> known, Scope scope) {
        this.kind = kind;
        this.scope = scope;
        known.forEach(signature -> signatures.put(signature.name(), signature));
    }

    @Override
    public byte[] encode(T request) {
        return Signature.message(request).bytes();
    }

    @Override
    @SuppressWarnings("unchecked") // T is the kind with a wildcard.
    public T decode(ByteBuffer buffer) {
        return (T) kind.cast(read(Codec.bytes().decode(buffer), scope));
    }

    /** Throws {@link InvalidValueException}. */
    Object read(byte[] json, Scope allowed) {
        String name = Json.tagOf(json);
        Signature signature = signatures.get(name);
        if (signature == null) {
            throw new InvalidValueException("This release declares no " + kind.getSimpleName() + " "
                    + InvalidValueException.quoted(name) + ", only "
                    + signatures.keySet().stream()
                            .filter(known -> !known.startsWith("raft-"))
                            .toList());
        }
        return signature.read(json, allowed);
    }
}
