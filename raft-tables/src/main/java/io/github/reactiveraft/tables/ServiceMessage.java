package io.github.reactiveraft.tables;

import io.github.reactiveraft.api.Codecs;
import io.github.reactiveraft.tables.internal.json.Json;
import io.github.reactiveraft.tables.internal.protocol.JsonMessage;

/**
 * The JSON of a command, query, result or change, as nodes and clients carry it. Use a {@link ServiceClient} to work
 * with records instead. Applications do not implement this interface.
 */
public interface ServiceMessage {

    /** The text is not checked here. */
    static ServiceMessage of(String json) {
        return new JsonMessage(Json.utf8(json));
    }

    /** The codecs for a remote client, which are the same for every service. */
    static Codecs<ServiceMessage, ServiceMessage, ServiceMessage> codecs() {
        return JsonMessage.CODECS;
    }

    String json();
}
