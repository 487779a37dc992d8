package io.github.reactiveraft.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.internal.store.KeyRange;
import io.github.reactiveraft.tables.internal.store.KeyValues;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import reactor.core.publisher.Mono;

class DatabaseTest {

    private static final int COUNT = 3_000;

    @TempDir
    Path directory;

    @Test
    void aFrozenReaderScansItsMomentAcrossPagesInBothDirections() throws IOException {
        Database database = filled();
        DatabaseReader frozen = database.freeze();
        database.remove(key(100));
        KeyRange range = KeyRange.ALL.from(key(5)).before(key(2_900));

        assertThat(keys(frozen, range, false))
                .isEqualTo(IntStream.range(5, 2_900).boxed().toList());
        assertThat(keys(frozen, range, true))
                .isEqualTo(IntStream.range(5, 2_900).mapToObj(n -> 2_904 - n).toList());
        assertThat(keys(database, KeyRange.ALL, true)).hasSize(COUNT - 1).doesNotContain(100);
        assertThat(keys(database, range.before(key(2)), false)).isEmpty();
        frozen.close();
        database.close();
    }

    @Test
    void aFrozenReaderAndTheWriterEachGetTheirOwnValues() throws IOException {
        Database database = filled();
        DatabaseReader frozen = database.freeze();
        database.put(key(1), key(-1));
        database.remove(key(2));
        database.put(key(COUNT), key(-2));

        assertThat(Stream.of(1, 2, 3, COUNT).map(n -> frozen.get(key(n))))
                .containsExactly(key(1), key(2), key(3), null);
        assertThat(Stream.of(1, 2, 3, COUNT).map(n -> database.get(key(n))))
                .containsExactly(key(-1), null, key(3), key(-2));
        frozen.close();
        database.close();
    }

    @Test
    void aScanThatOutlivesItsDatabaseFailsWithoutCrashing() throws IOException {
        Database database = filled();
        var scan = database.scan(KeyRange.ALL, false);

        database.close();

        assertThatThrownBy(scan::next).hasMessageContaining("only during the call of their handler");
    }

    @Test
    void damageDoesNotLookLikeTheEndOfAScanAndIsRemembered() throws IOException {
        Database written = filled();
        written.flush();
        written.close();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "*.sst")) {
            for (Path file : files) {
                byte[] bytes = Files.readAllBytes(file);
                bytes[bytes.length / 3] ^= 1;
                Files.write(file, bytes);
            }
        }
        Database database = open();

        assertThatThrownBy(() -> keys(database, KeyRange.ALL, false))
                .isInstanceOfSatisfying(
                        StorageException.class,
                        failure -> assertThat(failure.reason()).isEqualTo(StorageException.Reason.CORRUPT));
        assertThatThrownBy(() -> database.ifSound("result")).hasMessageContaining("restart the node");
        database.close();
    }

    @Test
    void filesOfAnotherStoreAreNoEmptyState() throws IOException {
        Files.writeString(directory.resolve("shop.db"), "rows");

        assertThatThrownBy(this::open).hasMessageContaining("another state machine");
    }

    @Test
    void keysOfAnotherStateMachineAreNoEmptyState() throws IOException {
        Database other = filled();
        other.flush();
        other.close();
        var machine =
                RocksDbStore.defaults().onDisk(Service.named("shop").build().machine());

        assertThatThrownBy(() -> machine.open(directory)).hasMessageContaining("another state machine");
    }

    @Test
    void aLibraryThatCannotBeLoadedIsATypedErrorWithTheNextStep() throws IOException {
        Process child = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Dos.arch=s390x",
                        "-cp",
                        System.getProperty("java.class.path"),
                        DatabaseTest.class.getName())
                .redirectErrorStream(true)
                .start();

        assertThat(new String(child.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .contains("StorageException: The native library of RocksDB cannot be loaded", "for this platform");
    }

    public static void main(String[] arguments) {
        NativeLibrary.load();
    }

    private Database open() throws IOException {
        NativeLibrary.load();
        return Database.open(directory, new StoreMemory(32 << 20, false), false);
    }

    @Test
    void erasingWaitsForEarlierReadersAndLeavesNoKeyInTheManifest() throws IOException {
        String secret = "zQx7Zk2Vw9Jh4Tb6Ym1Rc";
        byte[] lastKey = secret.getBytes(StandardCharsets.UTF_8);
        Database database = filled();
        database.put(lastKey, lastKey);
        database.flush();
        DatabaseReader earlier = database.freeze();
        database.remove(lastKey);
        assertThat(holders(secret)).anyMatch(name -> name.startsWith("MANIFEST"));

        Mono<Void> erased = database.eraseRemoved();
        assertThat(earlier.get(lastKey)).isEqualTo(lastKey);
        earlier.close();
        erased.block(Duration.ofMinutes(1));

        assertThat(holders(secret)).isEmpty();
        assertThat(keys(database, KeyRange.ALL, false)).hasSize(COUNT);
        database.close();
    }

    @Test
    void closingEndsAnErasure() throws IOException {
        Database database = filled();
        DatabaseReader earlier = database.freeze();
        Mono<Void> erased = database.eraseRemoved();

        database.close();

        assertThat(earlier.isClosed()).isTrue();
        assertThat(erased.materialize().blockOptional(Duration.ofMinutes(1))).isPresent();
    }

    private List<String> holders(String text) throws IOException {
        List<String> names = new ArrayList<>();
        for (String name : Objects.requireNonNull(directory.toFile().list())) {
            if (Files.readString(directory.resolve(name), StandardCharsets.ISO_8859_1)
                    .contains(text)) {
                names.add(name);
            }
        }
        return names;
    }

    private Database filled() throws IOException {
        Database database = open();
        IntStream.range(0, COUNT).forEach(n -> database.put(key(n), key(n)));
        return database;
    }

    private static byte[] key(int number) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(number).array();
    }

    private static List<Integer> keys(KeyValues rows, KeyRange range, boolean isDescending) {
        List<Integer> keys = new ArrayList<>();
        rows.scan(range, isDescending)
                .forEachRemaining(
                        entry -> keys.add(ByteBuffer.wrap(entry.getKey()).getInt()));
        return keys;
    }

    @ParameterizedTest
    @CsvSource({"*.sst, 3", "MANIFEST-*, 2"})
    void aDamagedCheckpointIsNoSnapshot(String glob, int part, @TempDir Path checkpoint) throws IOException {
        Database database = filled();
        database.checkpoint(checkpoint);
        database.close();
        List<String> names = List.of(checkpoint.toFile().list());
        CheckpointVerifier.verify(checkpoint, names);

        try (DirectoryStream<Path> files = Files.newDirectoryStream(checkpoint, glob)) {
            Path file = files.iterator().next();
            byte[] bytes = Files.readAllBytes(file);
            bytes[bytes.length / part] ^= 1;
            Files.write(file, bytes);
        }

        assertThatThrownBy(() -> CheckpointVerifier.verify(checkpoint, names)).hasMessageContaining("is damaged");
    }
}
