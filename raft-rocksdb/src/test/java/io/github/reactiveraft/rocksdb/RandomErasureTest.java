package io.github.reactiveraft.rocksdb;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import reactor.core.publisher.Mono;

/** Rows come and go at random in a real database, whose files are searched after each erasure. */
@Tag("sweep")
class RandomErasureTest {

    private static final int ERASURE_COUNT = 4;

    /** A file may store the start of a key only once for several keys, so the search leaves it out. */
    private static final int SHARED_LENGTH = 4;

    private final Map<String, String> rows = new TreeMap<>();
    private final List<String> removed = new ArrayList<>();
    private final List<DatabaseReader> readers = new ArrayList<>();

    @TempDir
    Path directory;

    static LongStream seeds() {
        return LongStream.rangeClosed(1, 10);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void noFileHasWhatWasRemovedBeforeAnErasure(long seed) throws IOException {
        Random random = new Random(seed);
        NativeLibrary.load();
        Database database = Database.open(directory, new StoreMemory(32 << 20, false), false);
        try {
            for (int round = 0; round < ERASURE_COUNT; round++) {
                change(database, random, 50 + random.nextInt(300));
                List<String> secrets = List.copyOf(removed);

                Mono<Void> erased = database.eraseRemoved();
                change(database, random, random.nextInt(50));
                readers.forEach(DatabaseReader::close);
                readers.clear();
                erased.block(Duration.ofMinutes(1));

                String files = files();
                assertThat(secrets).isNotEmpty().noneMatch(files::contains);
                assertThat(rows.values()).as("the search finds rows").anyMatch(files::contains);
                rows.forEach(
                        (key, value) -> assertThat(database.get(bytes(key))).isEqualTo(bytes(value)));
            }
        } finally {
            database.close();
        }
    }

    private void change(Database database, Random random, int count) {
        for (int step = 0; step < count; step++) {
            int choice = rows.isEmpty() ? 0 : random.nextInt(100);
            String key = choice < 50 ? text(random) : List.copyOf(rows.keySet()).get(random.nextInt(rows.size()));
            if (choice < 70) {
                String value = text(random);
                database.put(bytes(key), bytes(value));
                String former = rows.put(key, value);
                if (former != null) {
                    removed.add(former);
                }
            } else if (choice < 96) {
                database.remove(bytes(key));
                removed.add(key.substring(SHARED_LENGTH));
                removed.add(Objects.requireNonNull(rows.remove(key)));
            } else if (choice < 98) {
                database.flush();
            } else {
                readers.add(database.freeze());
            }
        }
    }

    /** Compression finds nothing to shorten in it. */
    private static String text(Random random) {
        byte[] bytes = new byte[15];
        random.nextBytes(bytes);
        return Base64.getEncoder().encodeToString(bytes);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(ISO_8859_1);
    }

    private String files() throws IOException {
        StringBuilder all = new StringBuilder();
        for (String name : Objects.requireNonNull(directory.toFile().list())) {
            all.append(content(directory.resolve(name)));
        }
        return all.toString();
    }

    private static String content(Path file) throws IOException {
        try {
            return Files.readString(file, ISO_8859_1);
        } catch (NoSuchFileException compacted) {
            return "";
        }
    }
}
