package io.github.reactiveraft.rocksdb;

import io.github.reactiveraft.api.spi.StorageException;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.rocksdb.NativeLibraryLoader;
import org.rocksdb.RocksDB;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads the native part of RocksDB. Its own way leaves a copy in the temporary directory after each {@code kill -9}.
 */
final class NativeLibrary {

    private static final Logger LOG = LoggerFactory.getLogger(NativeLibrary.class);

    private static final String DIRECTORY_VARIABLE = "ROCKSDB_SHAREDLIB_DIR";

    private NativeLibrary() {}

    /** Does nothing if it is loaded already. */
    static synchronized void load() {
        try {
            if (RocksDB.rocksdbVersion() == null) {
                String parent = System.getenv(DIRECTORY_VARIABLE);
                Path directory = parent == null || parent.isBlank()
                        ? Files.createTempDirectory("raft-rocksdb-")
                        : Files.createTempDirectory(Path.of(parent), "raft-rocksdb-");
                try {
                    NativeLibraryLoader.getInstance().loadLibrary(directory.toString());
                } finally {
                    delete(directory);
                }
                RocksDB.loadLibrary();
            }
        } catch (IOException | RuntimeException | LinkageError e) {
            throw new StorageException(
                    StorageException.Reason.IO,
                    "The native library of RocksDB cannot be loaded: " + e
                            + ". Check that rocksdbjni is among the dependencies and has it for this platform,"
                            + " that libstdc++ is installed, and that"
                            + " " + DIRECTORY_VARIABLE
                            + ", or else -Djava.io.tmpdir, names a writable directory that is not mounted noexec. The data is unharmed",
                    e);
        }
    }

    private static void delete(Path directory) {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
            for (Path file : files) {
                Files.delete(file);
            }
            Files.delete(directory);
        } catch (IOException inUse) {
            LOG.debug("{} stays, as on Windows, where a loaded library cannot be deleted", directory, inUse);
        }
    }
}
