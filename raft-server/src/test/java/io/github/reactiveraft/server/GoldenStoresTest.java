package io.github.reactiveraft.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.core.storage.RaftStorage;
import io.github.reactiveraft.recipes.RecipeMachine;
import io.github.reactiveraft.recipes.Recipes;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.ServiceMessage;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A snapshot of files that was written once is read for ever, with either store. */
class GoldenStoresTest {

    private static final Path GOLDEN = Path.of("src/test/resources/golden");
    private static final int VERSION_AT = 8;

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"rocksdb", "heap"})
    void serviceOfVersion3IsReadBack(String store) throws IOException {
        var machine = GoldenStores.SERVICE.machine();
        var expected = new GoldenStores.Content(
                3, List.of("item 99", "item 50", "tea"), List.of(50L, 1L, 51L), GoldenStores.EXPIRY);

        GoldenStores.run(machine, copyOf("storage-v3-service"), store, node -> {
            var content = ServiceClient.of(node).read(new GoldenStores.Read()).block();
            assertThat(content).isEqualTo(expected);
            // Until the switch to logged writes is over, a wakeup is due for that.
            node.read(ServiceMessage.of("{\"raft-status\":{}}"))
                    .filter(status -> status.json().contains("handlersMayChangeFrom"))
                    .repeatWhenEmpty(early -> early.delayElements(Duration.ofMillis(20)))
                    .block();
        });
        assertThat(machine.nextWakeup().orElseThrow().at())
                .isBetween(GoldenStores.EXPIRY, GoldenStores.EXPIRY.plusSeconds(1));
        assertThat(directory).isDirectoryNotContaining("glob:**.damaged");
    }

    @ParameterizedTest
    @ValueSource(strings = {"rocksdb", "heap"})
    void recipesOfVersion3AreReadBack(String store) throws IOException {
        GoldenStores.run(new RecipeMachine(), copyOf("storage-v3-recipes"), store, node -> {
            Recipes recipes = Recipes.over(node);
            var map = recipes.map("colours", Codec.utf8());
            var queue = recipes.queue("jobs", Codec.utf8());

            assertThat(recipes.counter("visits").get().block()).isEqualTo(42);
            assertThat(map.size().block()).isEqualTo(2);
            assertThat(map.entries()
                            .map(entry ->
                                    entry.getKey() + "=" + entry.getValue().value())
                            .collectList()
                            .block())
                    .containsExactly("leaf=green", "sky=blue");
            assertThat(recipes.counter("first-job").get().flatMap(queue::cancel).block())
                    .isTrue();
            assertThat(queue.clear().block()).isEqualTo(1);
            recipes.close().block();
        });

        assertThat(directory).isDirectoryNotContaining("glob:**.damaged");
    }

    /** Checks the snapshots, because the log would replace one that is missing or unreadable. */
    private Path copyOf(String name) throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(GOLDEN.resolve(name))) {
            for (Path file : files) {
                Files.copy(file, directory.resolve(file.getFileName()));
                if (file.toString().endsWith(".snap")) {
                    assertThat(Files.readAllBytes(file)[VERSION_AT]).isEqualTo((byte) 3);
                }
            }
        }
        assertThat(directory).isDirectoryContaining("glob:**.snap");
        assertThat(RaftStorage.in(directory).inspect().findings()).isEmpty();
        return directory;
    }
}
