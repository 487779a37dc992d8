package io.github.reactiveraft.core.replicated;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class SessionRemoverTest {

    private static ByteBuffer snapshot(String... blocks) {
        ByteBuffer all = ByteBuffer.allocate(200).order(ByteOrder.LITTLE_ENDIAN);
        all.putLong(SessionSnapshotFormat.MAGIC);
        for (String block : blocks) {
            all.putInt(block.length()).put(block.getBytes(StandardCharsets.UTF_8));
        }
        return all.putInt(0).putLong(42).flip();
    }

    private static void becomes(ByteBuffer input, ByteBuffer expected) {
        for (int size = 1; size <= input.limit(); size++) {
            ByteBuffer output = ByteBuffer.allocate(200);
            SessionRemover remover = new SessionRemover(output::put);
            for (int at = 0; at < input.limit(); at += size) {
                remover.accept(input.slice(at, Math.min(size, input.limit() - at)));
            }
            assertThat(remover.finish()).isTrue();
            assertThat(output.flip()).isEqualTo(expected);
        }
    }

    @Test
    void firstBlockAndStateStayHoweverTheyAreCut() {
        for (String first : List.of("8 bytes.", "a first block of a later release")) {
            becomes(snapshot(first, "one", "two"), snapshot(first));
        }
    }

    @Test
    void snapshotWithoutSessionsStays() {
        for (int length = 1; length < 20; length++) {
            ByteBuffer state = StandardCharsets.UTF_8.encode("abcdefghijklmnopqrst".substring(0, length));
            becomes(state, state);
        }
    }

    @Test
    void endWithinTheSessionsIsNoticed() {
        SessionRemover remover = new SessionRemover(chunk -> {});
        remover.accept(snapshot("8 bytes.", "one").limit(25));
        assertThat(remover.finish()).isFalse();
    }
}
