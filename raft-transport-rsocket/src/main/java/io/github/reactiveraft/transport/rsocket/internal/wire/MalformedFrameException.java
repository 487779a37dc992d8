package io.github.reactiveraft.transport.rsocket.internal.wire;

import io.github.reactiveraft.api.model.RaftResponse.Refused;
import org.jspecify.annotations.Nullable;

/** A frame that is not a message of this protocol version. Nothing in it was used. */
public final class MalformedFrameException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final Refused.Reason reason;

    public MalformedFrameException(String message) {
        this(Refused.Reason.MALFORMED, message, null);
    }

    MalformedFrameException(Refused.Reason reason, String message, @Nullable Throwable cause) {
        // No stack trace: a hostile peer must not make this node walk the stack for each frame.
        super(message, cause, false, false);
        this.reason = reason;
    }

    /** The reason for the refusal: an unknown version, or broken content. */
    Refused.Reason reason() {
        return reason;
    }
}
