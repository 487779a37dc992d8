package io.github.reactiveraft.recipes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import io.github.reactiveraft.api.Chunks;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Flux;
import reactor.test.StepVerifier;

class RestoreTest {

    @Test
    void aSnapshotIsReadInChunksOfAnySize() {
        HandFedMachine state = new HandFedMachine();
        RandomGenerator random = new SplittableRandom(1);
        for (int size : new int[] {0, 1, 65_535, 65_536, 65_537, 300_000, Limits.VALUE_BYTES}) {
            byte[] value = new byte[size];
            random.nextBytes(value);
            state.apply(new MapRules.Put("m", "ü" + size, MapRules.ANY, new EncodedValue(value), 0));
            assertThat(state.ask(new MapRules.Get("m", "ü" + size))
                            .entries()
                            .get(0)
                            .value()
                            .buffer())
                    .isEqualTo(ByteBuffer.wrap(value));
        }
        ByteBuffer whole = bytesOf(state.machine);

        for (int size : new int[] {97, 4_096, 65_537, whole.remaining()}) {
            RecipeMachine restored = new RecipeMachine();
            restored.restore(Flux.range(0, (whole.remaining() + size - 1) / size)
                            .map(n -> whole.slice(n * size, Math.min(size, whole.remaining() - n * size))))
                    .block();
            assertThat(bytesOf(restored)).isEqualTo(whole);
            assertThat(restored.usage()).isEqualTo(state.machine.usage());
        }
        StepVerifier.create(new RecipeMachine().restore(Flux.just(whole.slice(0, whole.remaining() - 1))))
                .verifyErrorMessage("The snapshot of the recipes ends within a record");
    }

    @Test
    void aSnapshotHasTheStateOfItsMomentWhateverIsAppliedWhileItIsRead() {
        HandFedMachine state = new HandFedMachine();
        for (int key = 0; key < 500; key++) {
            state.apply(new MapRules.Put("m", "k" + key, MapRules.ANY, new EncodedValue(new byte[1_000]), 0));
            state.apply(new CounterRules.Add("c" + key, 1));
        }
        ByteBuffer before = bytesOf(state.machine);

        Flux<ByteBuffer> chunks = Flux.from(state.machine.snapshot()).doOnNext(chunk -> {
            state.apply(new MapRules.Remove("m", "k99", MapRules.ANY));
            state.apply(new CounterRules.Add("c99", 1));
        });
        state.apply(new MapRules.Remove("m", "k0", MapRules.ANY));

        assertThat(Chunks.join(chunks).block()).isEqualTo(before).isNotEqualTo(bytesOf(state.machine));
    }

    @Test
    void aHeapThatIsTooSmallIsNamedWithTheQuotaThatFits() {
        assertThat(RecipeQuota.defaults().heapProblem(480L << 20)).isEmpty();
        assertThat(RecipeQuota.defaults().heapProblem(256L << 20).orElseThrow())
                .contains("needs a heap of 480 MiB", "this JVM has 256 MiB", "lower the quota to 112 MiB");
    }

    @Test
    void aFullStateIsRestoredWithinTheStatedHeap(@TempDir Path directory) throws Exception {
        fillAndRestore(directory, 64, "G1", 1 << 19);
    }

    @Test
    @Tag("sweep")
    void soIsOneWithTheDefaultQuotaAndEntriesOfAnySize(@TempDir Path directory) throws Exception {
        for (String collector : List.of("G1", "Serial")) {
            for (int valueBytes : new int[] {1, 1 << 19, Limits.VALUE_BYTES}) {
                fillAndRestore(directory, 256, collector, valueBytes);
            }
        }
    }

    /** The process has no node, so it gets 64 MiB less than is stated. */
    private static void fillAndRestore(Path directory, long quotaMib, String collector, int valueBytes)
            throws Exception {
        Path output = directory.resolve("output");
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx" + (RecipeQuota.ofBytes(quotaMib << 20).heapBytes() - (64 << 20)),
                        "-XX:+Use" + collector + "GC",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        FullState.class.getName(),
                        directory.resolve("snapshot").toString(),
                        String.valueOf(quotaMib << 20),
                        String.valueOf(valueBytes))
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(process.waitFor())
                    .as(() -> collector + ", " + valueBytes + ": " + contentOf(output.toFile()))
                    .isZero();
        } finally {
            process.destroyForcibly();
        }
    }

    private static ByteBuffer bytesOf(RecipeMachine machine) {
        return Chunks.join(Flux.from(machine.snapshot())).blockOptional().orElseThrow();
    }
}
