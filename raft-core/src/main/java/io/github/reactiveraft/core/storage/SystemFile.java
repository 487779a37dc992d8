package io.github.reactiveraft.core.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;

/** An open file of a {@link SystemDisk}. */
record SystemFile(FileChannel channel, Path directory) implements DiskFile {

    @Override
    public int read(long position, ByteBuffer target) throws IOException {
        int total = 0;
        while (target.hasRemaining()) {
            int count = channel.read(target, position + total);
            if (count < 0) {
                break;
            }
            total += count;
        }
        return total;
    }

    @Override
    public void write(long position, ByteBuffer source) throws IOException {
        long at = position;
        try {
            while (source.hasRemaining()) {
                at += channel.write(source, at);
            }
        } catch (IOException e) {
            boolean wasToGrow = at + source.remaining() > channel.size();
            throw wasToGrow ? DiskFullDetector.notGrown(e, channel, source.remaining(), directory) : e;
        }
    }

    @Override
    public long size() throws IOException {
        return channel.size();
    }

    @Override
    public void truncate(long size) throws IOException {
        channel.truncate(size);
    }

    @Override
    public void force() throws IOException {
        // fdatasync: writes the length, but not the timestamps, which recovery does not need.
        try {
            channel.force(false);
        } catch (IOException e) {
            throw DiskFullDetector.notForced(e, directory);
        }
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
