package io.github.reactiveraft.transport.rsocket.internal.wire;

import io.github.reactiveraft.api.TraceContext;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.rsocket.metadata.CompositeMetadata;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.util.context.Context;
import reactor.util.context.ContextView;

/** Carries a command's trace from one subscriber's context to another's. */
public final class TraceMetadata {

    /** Its type in a client's composite metadata. Between members, it is the whole metadata. */
    static final String MIME = "application/x.reactive-raft.trace.v1";

    private TraceMetadata() {}

    /** Null if there is no trace. */
    public static @Nullable ByteBuf encode(ContextView context) {
        return context.hasKey(TraceContext.class)
                ? Unpooled.wrappedBuffer(
                        context.get(TraceContext.class).toString().getBytes(StandardCharsets.US_ASCII))
                : null;
    }

    /** Empty if there is no trace, or too long a one. */
    public static Context decode(ByteBuf text) {
        return text.isReadable() && text.readableBytes() <= TraceContext.MAX_LENGTH
                ? Context.of(TraceContext.class, TraceContext.parse(text.toString(StandardCharsets.US_ASCII)))
                : Context.empty();
    }

    /** The trace in composite metadata that is known to be well-formed. */
    public static Context find(ByteBuf composite) {
        for (CompositeMetadata.Entry entry : new CompositeMetadata(composite, false)) {
            if (MIME.equals(entry.getMimeType())) {
                return decode(entry.getContent());
            }
        }
        return Context.empty();
    }

    /** Passes a trace to some work; costs nothing if it is empty. */
    public static <T> Mono<T> within(Context trace, Mono<T> work) {
        return trace.isEmpty() ? work : work.contextWrite(trace);
    }
}
