package io.github.reactiveraft.tables;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.Codecs;
import io.github.reactiveraft.api.session.PayloadCodec;

/**
 * The JSON of a command, query, result or change, as nodes and clients carry it. Use a {@link ServiceClient} to work
 * with records instead. Applications do not implement this interface.
 */
public interface ServiceMessage {

    /**
     * Creates a message from JSON text, without checking that it is valid JSON.
     *
     * @throws IllegalArgumentException if the text has an unpaired surrogate that is not written as an escape
     */
    static ServiceMessage of(String json) {
        return new MessageCodecs.Received(PayloadCodec.encodeForRequest(Codec.utf8(), json));
    }

    /** The codecs for a remote client, which are the same for every service. */
    static Codecs<ServiceMessage, ServiceMessage, ServiceMessage> codecs() {
        return MessageCodecs.INSTANCE;
    }

    /** The message as JSON text. */
    String json();
}
