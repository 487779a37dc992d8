package io.github.reactiveraft.core.storage.internal.file;

import io.github.reactiveraft.core.storage.Disk;
import io.github.reactiveraft.core.storage.DiskFile;
import io.github.reactiveraft.core.storage.ForwardingDisk;
import io.github.reactiveraft.core.storage.ForwardingFile;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Wraps a disk and refuses all changes, to protect inspected directories from mistakes. Locking still works, but
 * creates a missing lock file: callers must lock only an existing one.
 */
public final class ReadOnlyDisk extends ForwardingDisk {

    public ReadOnlyDisk(Disk disk) {
        super(disk);
    }

    @Override
    protected DiskFile around(DiskFile file) {
        return new ReadOnlyFile(file);
    }

    @Override
    public void createDirectories(String directory) {
        throw refused();
    }

    @Override
    public DiskFile open(String name, boolean create) throws IOException {
        if (create) {
            throw refused();
        }
        return super.open(name, false);
    }

    @Override
    public void rename(String from, String to) {
        throw refused();
    }

    @Override
    public void delete(String name) {
        throw refused();
    }

    @Override
    public void forceDirectory(String directory) {
        throw refused();
    }

    private static IllegalStateException refused() {
        return new IllegalStateException("An inspection must not change files");
    }

    private static final class ReadOnlyFile extends ForwardingFile {

        ReadOnlyFile(DiskFile file) {
            super(file);
        }

        @Override
        public void write(long position, ByteBuffer source) {
            throw refused();
        }

        @Override
        public void truncate(long size) {
            throw refused();
        }

        @Override
        public void force() {
            throw refused();
        }
    }
}
