package io.github.reactiveraft.test.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.core.internal.backup.BackupEncoder;
import io.github.reactiveraft.core.internal.backup.BackupHeader;
import io.github.reactiveraft.core.replicated.SnapshotHeaderCollector;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Backups that no cluster had to run for. */
final class Samples {

    static final Instant NOW = Instant.parse("2026-03-01T00:00:00Z");

    private Samples() {}

    static byte[] backup(String cluster, String state) {
        return backup(
                new BackupHeader(100, new EntryId(3, 40), 5, cluster, "g", false),
                Bytes.of(state.getBytes(StandardCharsets.UTF_8)));
    }

    /** A backup of cluster {@code c} up to this index. */
    static byte[] backup(@Nullable ClusterId id, long index) {
        ByteBuffer state = ByteBuffer.wrap("the state".getBytes(StandardCharsets.UTF_8));
        if (id != null) {
            SnapshotHeaderCollector start = new SnapshotHeaderCollector();
            start.take(state);
            state = start.with(ClusterIdentity.of(id), 1);
        }
        return backup(new BackupHeader(100, new EntryId(3, index), 5, "c", "g", false), Bytes.copyOf(state));
    }

    private static byte[] backup(BackupHeader described, Bytes state) {
        BackupEncoder encoder = new BackupEncoder();
        Bytes head = encoder.header(described);
        Bytes chunk = encoder.chunk(state);
        Bytes end = encoder.end();
        return ByteBuffer.allocate(head.length() + chunk.length() + end.length())
                .put(head.buffer())
                .put(chunk.buffer())
                .put(end.buffer())
                .array();
    }

    static Flux<ByteBuffer> source(byte[] bytes) {
        return Flux.range(0, bytes.length).map(at -> ByteBuffer.wrap(bytes, at, 1));
    }

    static void fails(StorageException.Reason reason, Runnable work) {
        assertThatThrownBy(work::run)
                .isInstanceOfSatisfying(
                        StorageException.class,
                        failure -> assertThat(failure.reason()).isEqualTo(reason));
    }

    static <T> T await(Mono<T> work) {
        return Objects.requireNonNull(work.block(Duration.ofSeconds(60)));
    }
}
