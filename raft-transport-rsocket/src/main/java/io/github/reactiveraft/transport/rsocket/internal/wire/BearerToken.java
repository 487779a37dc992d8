package io.github.reactiveraft.transport.rsocket.internal.wire;

import io.github.reactiveraft.api.RaftException.Denied;
import io.github.reactiveraft.api.RaftException.Denied.Reason;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.CompositeByteBuf;
import io.netty.buffer.Unpooled;
import io.rsocket.Payload;
import io.rsocket.metadata.AuthMetadataCodec;
import io.rsocket.metadata.CompositeMetadata;
import io.rsocket.metadata.CompositeMetadataCodec;
import io.rsocket.metadata.WellKnownAuthType;
import io.rsocket.metadata.WellKnownMimeType;
import io.rsocket.util.DefaultPayload;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** A token in the composite metadata of a setup frame, by RSocket's authentication extension. */
public final class BearerToken {

    private static final WellKnownMimeType MIME = WellKnownMimeType.MESSAGE_RSOCKET_AUTHENTICATION;
    private static final int MAX_LENGTH = 16 * 1024;

    private BearerToken() {}

    public static String checked(String token) {
        if (token.isEmpty() || token.length() > MAX_LENGTH) {
            throw new IllegalArgumentException(
                    "A token takes 1 to " + MAX_LENGTH + " characters, but has " + token.length());
        }
        return token;
    }

    public static Payload setup(String token) {
        ByteBufAllocator allocator = WireFormat.BUFFERS;
        ByteBuf bearer =
                AuthMetadataCodec.encodeBearerMetadata(allocator, checked(token).toCharArray());
        CompositeByteBuf metadata = allocator.compositeBuffer();
        CompositeMetadataCodec.encodeAndAddMetadata(metadata, allocator, MIME, bearer);
        // Copies and releases the buffers.
        return DefaultPayload.create(
                Unpooled.copiedBuffer(ClientErrors.WITH_REASONS, StandardCharsets.UTF_8), metadata);
    }

    /** Null if there is none; throws {@link Denied} if there is something else. */
    public static @Nullable String read(Payload setup) {
        try {
            for (CompositeMetadata.Entry entry : new CompositeMetadata(setup.sliceMetadata(), false)) {
                if (MIME.getString().equals(entry.getMimeType())) {
                    return bearer(entry.getContent());
                }
            }
            return null;
        } catch (IllegalArgumentException | IllegalStateException | IndexOutOfBoundsException malformed) {
            throw new Denied(Reason.INVALID_TOKEN, "Malformed metadata in the setup frame: " + malformed.getMessage());
        }
    }

    private static String bearer(ByteBuf content) {
        if (AuthMetadataCodec.readWellKnownAuthType(content) != WellKnownAuthType.BEARER) {
            throw new Denied(Reason.INVALID_TOKEN, "Unknown type of authentication: send a bearer token");
        }
        return checked(content.toString(StandardCharsets.UTF_8));
    }
}
