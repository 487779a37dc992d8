package io.github.reactiveraft.cli;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.Codecs;
import io.github.reactiveraft.api.RaftClient;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** Works with a running cluster, whatever its state machine is. */
abstract class ClusterCommand extends ConnectedCommand {

    static final Codecs<byte[], byte[], byte[]> ANY_BYTES = new AnyBytes(Codec.bytes(), Codec.bytes(), Codec.bytes());

    /** Leaves the bytes of any state machine as they are. */
    private record AnyBytes(Codec<byte[]> commandCodec, Codec<byte[]> queryCodec, Codec<byte[]> resultCodec)
            implements Codecs<byte[], byte[], byte[]> {}

    /** Does the work, and returns the exit code. */
    abstract int run(RaftClient<?, ?, byte[]> client);

    @Override
    protected final int run() {
        return connected(ANY_BYTES, this::run);
    }

    /** The id of the cluster that has answered the client; null if it has none, or no member has answered. */
    static @Nullable String clusterIdOf(RaftClient<?, ?, ?> client) {
        return await(client.clusterIds()
                        .map(id -> Optional.of(id.toString()))
                        .mergeWith(Mono.just(Optional.empty()))
                        .next())
                .orElse(null);
    }

    /** The id comes last, so that the lines before it stay where scripts expect them. */
    static String withClusterId(String text, @Nullable String id) {
        return id == null ? text : text + System.lineSeparator() + "Cluster id: " + id;
    }
}
