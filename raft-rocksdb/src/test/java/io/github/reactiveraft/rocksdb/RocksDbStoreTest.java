package io.github.reactiveraft.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.FileStateMachine;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.Table;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RocksDbStoreTest {

    private static final Service SERVICE = Service.named("counts")
            .table(Table.of("counts", Long.class, Long.class))
            .build();

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(longs = {32L << 20, 1L << 40})
    void memoryMayBeAtEitherEndOfItsRange(long bytes) {
        assertThatCode(() -> RocksDbStore.defaults().memory(bytes)).doesNotThrowAnyException();
    }

    @Test
    void aDirectoryWithAnEmojiIsRefused() throws IOException {
        // In the C locale, the default file system has no such paths.
        try (FileSystem zip = FileSystems.newFileSystem(directory.resolve("a.zip"), Map.of("create", "true"))) {
            assertRefused(
                    RocksDbStore.defaults().onDisk(SERVICE.machine()),
                    zip.getPath("data-" + Character.toString(0x1F600)),
                    "rename the directory");
        }
    }

    @Test
    void aMissingDependencyIsNamed() throws IOException, ReflectiveOperationException {
        URL[] module = {RocksDbStore.class.getProtectionDomain().getCodeSource().getLocation()};
        try (URLClassLoader loader = new URLClassLoader(module, new WithoutRocksDb())) {
            Class<?> type = loader.loadClass(RocksDbStore.class.getName());
            Object store = type.getMethod("defaults").invoke(null);
            Object machine = type.getMethod("onDisk", StateMachine.class).invoke(store, SERVICE.machine());

            assertRefused((FileStateMachine<?, ?, ?>) machine, directory, "rocksdbjni is among the dependencies");
        }
    }

    private static void assertRefused(FileStateMachine<?, ?, ?> machine, Path in, String remedy) {
        assertThatThrownBy(() -> machine.open(in))
                .isInstanceOfSatisfying(
                        StorageException.class,
                        failure -> assertThat(failure.reason()).isEqualTo(StorageException.Reason.IO))
                .hasMessageContaining(remedy);
    }

    /** Also hides this module, so that a child loads it anew. */
    private static final class WithoutRocksDb extends ClassLoader {
        WithoutRocksDb() {
            super(RocksDbStoreTest.class.getClassLoader());
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (name.contains(".rocksdb.")) {
                throw new ClassNotFoundException(name);
            }
            return super.loadClass(name, resolve);
        }
    }
}
