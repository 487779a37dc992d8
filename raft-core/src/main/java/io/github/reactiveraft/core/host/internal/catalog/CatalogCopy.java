package io.github.reactiveraft.core.host.internal.catalog;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.core.storage.Disk;
import io.github.reactiveraft.core.storage.internal.file.AtomicFile;
import io.github.reactiveraft.core.storage.internal.file.ChecksummedBlock;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file with the catalog as this host saw it last. The catalog's own log is applied only when it has a leader, and
 * the other groups must not wait for that. The copy lets existing replicas start, so its loss costs time only. A forced
 * recovery also takes from it what a damaged log has lost. Its methods block.
 */
public record CatalogCopy(Disk disk) {
    private static final Logger LOG = LoggerFactory.getLogger(CatalogCopy.class);
    private static final String NAME = "catalog";
    private static final long MAGIC = 0x3154_4143_5446_4152L;
    private static final int MAX_BYTES = 32 << 20;

    public Catalog read() {
        try {
            return disk.list("").contains(NAME)
                    ? Catalog.decode(Codec.utf8()
                            .decode(ChecksummedBlock.body(
                                    AtomicFile.read(disk, NAME, MAX_BYTES), MAGIC, disk.locate(NAME), 0)))
                    : Catalog.EMPTY;
        } catch (IOException | StorageException | IllegalArgumentException unreadable) {
            LOG.warn(
                    "{} cannot be read ({}). Nothing is lost: the replicas start when the catalog has a leader",
                    disk.locate(NAME),
                    unreadable.getClass().getSimpleName());
            return Catalog.EMPTY;
        }
    }

    public void write(Catalog catalog) {
        byte[] text = Codec.utf8().encode(catalog.encode());
        ByteBuffer block =
                ChecksummedBlock.finish(ChecksummedBlock.start(text.length).put(text), MAGIC);
        try {
            disk.createDirectories("");
            AtomicFile.create(disk, NAME, block, block.remaining());
            disk.forceDirectory("");
        } catch (IOException failed) {
            LOG.warn(
                    "{} cannot be written. After a restart, new replicas wait until the catalog has a leader: {}",
                    disk.locate(NAME),
                    failed.toString());
        }
    }
}
