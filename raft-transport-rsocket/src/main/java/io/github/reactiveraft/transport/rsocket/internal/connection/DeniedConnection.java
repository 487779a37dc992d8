package io.github.reactiveraft.transport.rsocket.internal.connection;

import io.github.reactiveraft.api.RaftException.Denied;
import io.github.reactiveraft.api.RaftException.Denied.Reason;
import io.github.reactiveraft.transport.rsocket.internal.wire.ClientErrors;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Why a connection was refused. It is an {@link SSLException}, by which a node's diagnosis recognizes a problem with
 * TLS.
 */
public final class DeniedConnection extends SSLException {

    private static final long serialVersionUID = 1L;

    private final Reason reason;
    private final boolean isByThisSide;

    public DeniedConnection(Denied denied, boolean isByThisSide) {
        super(denied.getMessage(), denied);
        this.reason = denied.reason();
        this.isByThisSide = isByThisSide;
    }

    /** The refusal that the other side has sent in this error; null if it is none. */
    public static @Nullable DeniedConnection in(@Nullable Throwable error) {
        return error != null && ClientErrors.decode("Refused", error) instanceof Denied denied
                ? new DeniedConnection(denied, false)
                : null;
    }

    public boolean isByThisSide() {
        return isByThisSide;
    }

    /** Each call gets its own exception, because {@code block()} changes it. */
    public Denied denied(Endpoint member) {
        return new Denied(reason, member + ": " + getMessage());
    }
}
