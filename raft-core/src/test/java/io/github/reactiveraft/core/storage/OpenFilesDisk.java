package io.github.reactiveraft.core.storage;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A disk that tells which of its files are open, and cannot read one of them. */
final class OpenFilesDisk implements Disk {

    final List<String> opened = new ArrayList<>();
    final List<String> stillOpen = new ArrayList<>();

    private final Disk disk;
    private final String unreadable;

    OpenFilesDisk(Disk disk, String unreadable) {
        this.disk = disk;
        this.unreadable = unreadable;
    }

    @Override
    public DiskFile open(String name, boolean create) throws IOException {
        DiskFile file = disk.open(name, create);
        opened.add(name);
        stillOpen.add(name);
        return new ForwardingFile(file) {
            @Override
            public int read(long position, ByteBuffer target) throws IOException {
                if (name.equals(unreadable)) {
                    throw new IOException("Input/output error");
                }
                return super.read(position, target);
            }

            @Override
            public void close() throws IOException {
                stillOpen.remove(name);
                super.close();
            }
        };
    }

    @Override
    public String locate(String name) {
        return disk.locate(name);
    }

    @Override
    public List<String> list(String directory) throws IOException {
        return disk.list(directory);
    }

    @Override
    public void createDirectories(String directory) throws IOException {
        disk.createDirectories(directory);
    }

    @Override
    public void rename(String from, String to) throws IOException {
        disk.rename(from, to);
    }

    @Override
    public void delete(String name) throws IOException {
        disk.delete(name);
    }

    @Override
    public void forceDirectory(String directory) throws IOException {
        disk.forceDirectory(directory);
    }

    @Override
    public Optional<Closeable> lock(String name) throws IOException {
        return disk.lock(name);
    }
}
