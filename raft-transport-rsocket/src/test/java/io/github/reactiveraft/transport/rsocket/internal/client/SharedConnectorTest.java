package io.github.reactiveraft.transport.rsocket.internal.client;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.Codecs;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.host.HostClient;
import io.github.reactiveraft.transport.rsocket.RSocketRaftClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.test.StepVerifier;

class SharedConnectorTest {

    private static final int MIB = 1 << 20;
    private static final AnyBytes CODECS = new AnyBytes(Codec.bytes(), Codec.bytes(), Codec.bytes());

    private record AnyBytes(Codec<byte[]> commandCodec, Codec<byte[]> queryCodec, Codec<byte[]> resultCodec)
            implements Codecs<byte[], byte[], byte[]> {}

    @Test
    void callsOfManyGroupsAreRefusedBeforeTheyFillTheHeap() throws IOException {
        int callCount = (int) (Runtime.getRuntime().maxMemory() / 3 / MIB);
        int groupCount = callCount / 16;
        byte[] command = new byte[MIB];
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            HostClient hosts = requireNonNull(RSocketRaftClient.ofHosts("shop")
                    .seeds("127.0.0.1:" + silent.getLocalPort())
                    .timeout(Duration.ofMinutes(1))
                    .connectToHosts()
                    .block());
            Flux<byte[]> calls = Flux.range(0, groupCount)
                    .map(number -> hosts.group("g" + number, CODECS))
                    .cache()
                    .repeat(15)
                    .flatMap(group -> group.submit(command), callCount);

            try {
                StepVerifier.create(calls)
                        .expectErrorSatisfies(failure -> assertThat(failure)
                                .isInstanceOf(RaftException.Overloaded.class)
                                .hasMessageContaining("for all its groups"))
                        .verify(Duration.ofSeconds(30));
            } finally {
                hosts.close().block();
            }
        }
    }
}
