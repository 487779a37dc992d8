package io.github.reactiveraft.rocksdb;

import io.github.reactiveraft.api.spi.StorageException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.rocksdb.Options;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;

/** Checks a checkpoint by RocksDB's own checksums, which it has computed before the bytes reached the disk. */
final class CheckpointVerifier {

    private CheckpointVerifier() {}

    /** Throws a {@link StorageException} if another member could not open or read it. */
    static void verify(Path checkpoint, List<String> newFiles) throws IOException {
        Database opened = Database.read(checkpoint);
        try (Options options = new Options()) {
            // A damaged length makes the manifest seem to end early, which RocksDB takes for a crash.
            Set<String> listed = opened.db().getLiveFilesMetaData().stream()
                    .map(file -> file.fileName().replaceFirst("^[/\\\\]", ""))
                    .collect(Collectors.toSet());
            for (String name : newFiles) {
                if (name.endsWith(".sst")) {
                    verify(checkpoint.resolve(name), listed.contains(name), options);
                }
            }
        } catch (RocksDBException e) {
            throw DatabaseReader.typed(checkpoint, e);
        } finally {
            opened.close();
        }
    }

    private static void verify(Path table, boolean isListed, Options options) throws RocksDBException {
        if (!isListed) {
            throw new RocksDBException("Corruption: the manifest does not list " + table);
        }
        try (SstFileReader reader = new SstFileReader(options)) {
            reader.open(table.toString());
            reader.verifyChecksum();
        }
    }
}
