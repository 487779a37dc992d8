package io.github.reactiveraft.api;

import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Objects;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.Logger;
import reactor.util.Loggers;

/**
 * A state machine whose whole state is one value with a {@link Codec}. The snapshot is that value, encoded at once, and
 * the digest is a checksum of the same bytes. So a subclass writes only {@link #apply} and {@link #query}, and keeps no
 * state in fields of its own:
 *
 * <pre>{@code
 * final class Counter extends SimpleStateMachine<Long, Long, String, Long> {
 *     Counter() {
 *         super(0L, Codec.int64(), Codecs.of(Codec.int64(), Codec.utf8(), Codec.int64()));
 *     }
 *
 *     public Long apply(Long delta, ApplyContext<Long> context) {
 *         return update(state() + delta);
 *     }
 *
 *     public Long query(String query) {
 *         return state();
 *     }
 * }
 * }</pre>
 *
 * <p>The node's event loop encodes the whole state for each snapshot and each digest. That suits a state of up to
 * {@link #LARGE_STATE_BYTES}. A larger one still works, but is a warning in the log and in the cluster's report.
 *
 * <p>If the state, commands and queries are records, {@code RecordMachine} in {@code raft-tables} also provides the
 * codecs.
 *
 * @param <S> the state
 * @param <C> commands, which change the state
 * @param <Q> queries, which only read it
 * @param <R> results of commands, answers to queries, and change events
 */
public abstract class SimpleStateMachine<S, C, Q, R> implements StateMachine<C, Q, R> {

    /** The encoded size above which a state delays the node's heartbeats noticeably: 4 MiB. */
    public static final int LARGE_STATE_BYTES = 4 << 20;

    private static final Logger LOG = Loggers.getLogger(SimpleStateMachine.class);

    private final Codec<S> stateCodec;
    private final Codecs<C, Q, R> codecs;
    private volatile S state;

    /** The state size that causes the next warning. It doubles each time, so further growth is reported again. */
    private transient long warningBytes = LARGE_STATE_BYTES;

    /** The size of the state when it was last encoded or restored. */
    private transient volatile long stateBytes;

    /**
     * Creates a state machine with the state of a new cluster.
     *
     * @param initial must be the same on every member and in every release; if it is mutable, create it anew for each
     *     instance
     * @param stateCodec must give equal states equal bytes, so it has to sort what comes from a {@code HashMap}. A
     *     release that encodes the same state differently changes the {@link #digest}
     * @param codecs for commands, queries and results; see {@link Codecs#of}
     */
    protected SimpleStateMachine(S initial, Codec<S> stateCodec, Codecs<C, Q, R> codecs) {
        this.state = Objects.requireNonNull(initial, "initial");
        this.stateCodec = Objects.requireNonNull(stateCodec, "stateCodec");
        this.codecs = Objects.requireNonNull(codecs, "codecs");
    }

    /** Returns the present state. {@link #validate} may call this too, if the state is immutable. */
    protected final S state() {
        return state;
    }

    /** Replaces the state, and returns the new one. Call it only within {@link #apply}. */
    protected final S update(S next) {
        state = Objects.requireNonNull(next, "The state must not be null");
        return next;
    }

    @Override
    public final Flux<ByteBuffer> snapshot() {
        return Flux.from(Chunks.of(encoded()));
    }

    @Override
    public final Mono<Void> restore(Flux<ByteBuffer> chunks) {
        return Chunks.join(chunks)
                .doOnNext(whole -> stateBytes = whole.remaining())
                .map(stateCodec::decode)
                .doOnNext(this::update)
                .then();
    }

    /** Returns the length and the CRC-32C of the encoded state. */
    @Override
    public long digest() {
        byte[] encoded = encoded();
        CRC32C checksum = new CRC32C();
        checksum.update(encoded);
        // The 1 keeps the digest of an empty encoding from being 0, which means that there is none.
        return (encoded.length + 1L) << Integer.SIZE | checksum.getValue();
    }

    /** Reports the size of a state beyond {@link #LARGE_STATE_BYTES}. A subclass should add its figures to these. */
    @Override
    public Map<String, Long> figures() {
        long byteCount = stateBytes;
        return byteCount > LARGE_STATE_BYTES ? Map.of("large-state-bytes", byteCount) : Map.of();
    }

    private byte[] encoded() {
        byte[] encoded = stateCodec.encode(state);
        stateBytes = encoded.length;
        if (encoded.length > warningBytes) {
            warningBytes = 2L * encoded.length;
            LOG.warn(
                    "The state of {} takes {} bytes, and its node pauses to encode it for each snapshot and digest."
                            + " Keep it below {} bytes, or see 'Move to a service' in docs/operate/rows.md",
                    this,
                    encoded.length,
                    LARGE_STATE_BYTES);
        }
        return encoded;
    }

    @Override
    public final Codec<C> commandCodec() {
        return codecs.commandCodec();
    }

    @Override
    public final Codec<Q> queryCodec() {
        return codecs.queryCodec();
    }

    @Override
    public final Codec<R> resultCodec() {
        return codecs.resultCodec();
    }

    @Override
    public int commandVersionOf(C command) {
        return codecs.commandVersionOf(command);
    }

    @Override
    public String topicOf(R change) {
        return codecs.topicOf(change);
    }

    @Override
    public byte @Nullable [] keyOf(R change) {
        return codecs.keyOf(change);
    }
}
