package io.github.reactiveraft.test.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.core.RaftServer;
import io.github.reactiveraft.core.storage.RaftStorage;
import io.github.reactiveraft.core.storage.StorageSettings;
import io.github.reactiveraft.test.Sum;
import io.github.reactiveraft.transport.rsocket.RSocketRaftTransport;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** A simulated storage records its last sync on the loop, so only a real node shows that the io thread does it. */
@Tag("slow")
class RealLastSyncTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    @Test
    void recordFollowsTheWritesOfARunningNode(@TempDir Path directory) {
        RaftNode<Long, String, Long> node = Objects.requireNonNull(RaftServer.of(
                        new Sum(),
                        RaftSettings.of(spec -> spec.cluster("c").node("n1").members("n1")))
                .transport(RSocketRaftTransport.listening("127.0.0.1:0"))
                .storage(RaftStorage.in(directory)
                        .with(new StorageSettings(4_096))
                        .log())
                .warmUp(false)
                .start()
                .block(LIMIT));
        Mono<String> record = Mono.fromCallable(() -> Files.readAllBytes(directory.resolve("last-sync")))
                .map(HexFormat.of()::formatHex)
                .onErrorComplete(NoSuchFileException.class);
        try {
            Flux<String> records = Flux.interval(Duration.ofMillis(100))
                    .onBackpressureDrop()
                    .concatMap(tick -> node.submit(1L).then(record));

            assertThat(records.distinct().take(3).count().block(LIMIT)).isEqualTo(3);
        } finally {
            node.close().block(LIMIT);
        }
    }
}
