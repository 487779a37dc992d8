package io.github.reactiveraft.transport.rsocket.compat;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.transport.rsocket.internal.wire.ClientErrors;
import io.github.reactiveraft.transport.rsocket.internal.wire.ClientRequest;
import io.github.reactiveraft.transport.rsocket.internal.wire.WireFormat;
import io.netty.buffer.ByteBuf;
import io.rsocket.Payload;
import io.rsocket.RSocket;
import io.rsocket.exceptions.RejectedException;
import io.rsocket.util.RSocketProxy;
import reactor.core.publisher.Mono;

/**
 * Serves a connection with the metadata type that members of release 0.1 name. That is also RSocket's default, so the
 * caller may be a client that has forgotten to set one. It would take a refusal in the members' format for its result.
 * Such a member accepts only what its own limits allow.
 */
public final class LegacyCaller extends RSocketProxy {

    public static final String MIME = "application/binary";

    public LegacyCaller(RSocket members) {
        super(members);
    }

    /** What to tell a caller whose setup frame names the wrong type. */
    public static String advice() {
        return ClientErrors.text(new RaftException.Rejected(
                "Unknown metadata type: the SETUP frame of a client must name " + ClientRequest.SETUP_MIME, null));
    }

    @Override
    public Mono<Payload> requestResponse(Payload payload) {
        ByteBuf data = payload.sliceData();
        if (!payload.hasMetadata() && data.isReadable() && data.readUnsignedByte() == WireFormat.MAGIC) {
            return source.requestResponse(payload);
        }
        payload.release();
        return Mono.error(new RejectedException(advice()));
    }
}
