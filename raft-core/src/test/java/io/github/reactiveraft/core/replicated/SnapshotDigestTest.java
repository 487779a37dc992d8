package io.github.reactiveraft.core.replicated;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.ForwardingStateMachine;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.core.replicated.SnapshotDigest.Check;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;

class SnapshotDigestTest {

    private static final SessionSnapshotFormat<Long> FORMAT = new SessionSnapshotFormat<>(Codec.int64());

    /** It has a session without replies, whose block is as long as that of a digest. */
    private static byte[] snapshot(long digest) {
        SessionTable<Long> sessions = new SessionTable<>();
        sessions.open(5, 1_000, 7);
        return Replicas.joined(FORMAT.chunks(sessions, 1, null, digest));
    }

    private static SessionSnapshotReader<Long> read(byte[] snapshot) {
        SessionSnapshotReader<Long> reader = new SessionSnapshotReader<>(FORMAT);
        for (int at = 0; at < snapshot.length; at++) {
            reader.read(ByteBuffer.wrap(snapshot, at, 1));
        }
        return reader;
    }

    @ParameterizedTest
    @ValueSource(longs = {Long.MIN_VALUE, -1, 1, Long.MAX_VALUE})
    void digestIsReadBackAndIsNoSession(long value) {
        SessionSnapshotReader<Long> reader = read(snapshot(value));

        assertThat(reader.digest()).isEqualTo(new SnapshotDigest(value, Check.REQUIRED));
        assertThat(reader.table().oldestFirst()).map(Session::id).containsExactly(5L);
    }

    @ParameterizedTest
    @ValueSource(longs = {Long.MIN_VALUE, -1, 1, Long.MAX_VALUE})
    void readerThatTakesItForASessionEndsThatAtTheNextEntry(long value) {
        for (Check check : Check.values()) {
            ByteBuffer block = new SnapshotDigest(value, check).block().order(ByteOrder.LITTLE_ENDIAN);
            block.getInt();
            Session<Long> session = new Session<>(block.getLong(), block.getLong());
            session.replies().forgetBefore(block.getLong());
            SessionTable<Long> table = new SessionTable<>();
            table.restoreTimeout(Duration.ofDays(365).toMillis());
            table.restore(session);

            table.expire(0);

            assertThat(table.count()).isZero();
        }
    }

    @Test
    void zeroIsNotStoredAndNothingIsVoided() {
        byte[] snapshot = snapshot(0);

        assertThat(read(snapshot).digest()).isNull();
        for (int length = 0; length <= snapshot.length; length++) {
            assertThat(SnapshotDigest.voidIn(ByteBuffer.wrap(snapshot, 0, length)))
                    .isFalse();
        }
        assertThat(snapshot).isEqualTo(snapshot(0));
    }

    @Test
    void digestIsVoidedOnceAndInPlace() {
        byte[] snapshot = snapshot(9);

        assertThat(SnapshotDigest.voidIn(ByteBuffer.wrap(snapshot))).isTrue();

        assertThat(SnapshotDigest.voidIn(ByteBuffer.wrap(snapshot))).isFalse();
        assertThat(read(snapshot).digest()).isEqualTo(new SnapshotDigest(9, Check.VOID));
        assertThat(read(snapshot).table().count()).isOne();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void digestOutlivesTheSessionsHoweverTheyAreCut(boolean isBackup) {
        byte[] snapshot = snapshot(9);
        for (int size = 1; size <= snapshot.length; size++) {
            ByteBuffer output = ByteBuffer.allocate(snapshot.length);
            SessionRemover remover = new SessionRemover(output::put, output::put, isBackup);
            for (int at = 0; at < snapshot.length; at += size) {
                remover.accept(ByteBuffer.wrap(snapshot, at, Math.min(size, snapshot.length - at)));
            }

            SessionSnapshotReader<Long> reader = read(Arrays.copyOf(output.array(), output.position()));
            assertThat(remover.finish()).isTrue();
            assertThat(reader.table().count()).isZero();
            assertThat(reader.digest()).isEqualTo(new SnapshotDigest(9, isBackup ? Check.ADVISORY : Check.REQUIRED));
        }
    }

    @Test
    void onlyAReleaseThatHasADigestIsCompared() {
        StateMachine<Long, String, Long> none = new Stateless();
        StateMachine<Long, String, Long> zero = new Stateless() {
            @Override
            public long digest() {
                return 0;
            }
        };

        assertThat(digestAfterRestore(none)).isEmpty();
        assertThat(digestAfterRestore(new ForwardingStateMachine<>(none) {})).isEmpty();
        assertThat(digestAfterRestore(new ForwardingStateMachine<>(zero) {}))
                .contains(new SnapshotDigest(9, Check.REQUIRED));
    }

    private static Optional<SnapshotDigest> digestAfterRestore(StateMachine<Long, String, Long> machine) {
        Replica<Long, Long> replica = new Replica<>(machine, () -> {}, true);
        StepVerifier.create(replica.restore(Flux.just(ByteBuffer.wrap(snapshot(9)))))
                .verifyComplete();
        return replica.restoredDigest();
    }

    private static class Stateless implements StateMachine<Long, String, Long> {

        @Override
        public Long apply(Long command, ApplyContext<Long> context) {
            return command;
        }

        @Override
        public Long query(String query) {
            return 0L;
        }

        @Override
        public Flux<ByteBuffer> snapshot() {
            return Flux.empty();
        }

        @Override
        public Mono<Void> restore(Flux<ByteBuffer> chunks) {
            return chunks.then();
        }

        @Override
        public Codec<Long> commandCodec() {
            return Codec.int64();
        }

        @Override
        public Codec<String> queryCodec() {
            return Codec.utf8();
        }

        @Override
        public Codec<Long> resultCodec() {
            return Codec.int64();
        }
    }
}
