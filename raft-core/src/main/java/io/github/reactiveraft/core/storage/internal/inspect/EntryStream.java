package io.github.reactiveraft.core.storage.internal.inspect;

import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.LogEntry;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.core.storage.Disk;
import io.github.reactiveraft.core.storage.internal.file.StorageErrors;
import io.github.reactiveraft.core.storage.internal.log.FrameRun;
import io.github.reactiveraft.core.storage.internal.log.LogReader;
import java.io.IOException;
import java.util.List;
import reactor.core.publisher.Flux;
import reactor.core.publisher.SynchronousSink;

/** Emits the readable entries of a directory, with one chunk of them in memory at a time. */
public final class EntryStream {

    private static final int CHUNK_BYTES = 1024 * 1024;

    private final Disk disk;
    private final DirectoryInspector inspector;
    private final List<FrameRun> extents;
    private final long upTo;
    private EntryBatch chunk = EntryBatch.empty();
    private long next;
    private int extent;

    private EntryStream(Disk disk, DirectoryInspector inspector, long from, long upTo) {
        this.disk = disk;
        this.inspector = inspector;
        this.extents = inspector.extents();
        this.next = Math.max(from, inspector.index().baseIndex() + 1);
        this.upTo = upTo;
    }

    public static Flux<LogEntry> of(Disk disk, long from, long upTo) {
        return Flux.generate(() -> open(disk, from, upTo), EntryStream::emit, EntryStream::close);
    }

    private static EntryStream open(Disk disk, long from, long upTo) {
        try {
            return new EntryStream(disk, DirectoryInspector.open(disk), from, upTo);
        } catch (IOException e) {
            throw StorageErrors.unreadable(disk.locate(""), e);
        }
    }

    private EntryStream emit(SynchronousSink<LogEntry> sink) {
        try {
            if (chunk.isEmpty()) {
                chunk = read();
            }
            if (!chunk.isEmpty()) {
                sink.next(chunk.entry(chunk.firstIndex()));
                chunk = chunk.from(chunk.firstIndex() + 1);
                return this;
            }
            inspector.requireUndisturbed();
        } catch (IOException e) {
            throw StorageErrors.unreadable(disk.locate(""), e);
        }
        StorageException refusal = inspector.refusal();
        if (refusal == null) {
            sink.complete();
        } else {
            sink.error(refusal);
        }
        return this;
    }

    /** The next chunk; empty at the end. */
    private EntryBatch read() throws IOException {
        while (extent < extents.size() && next <= upTo) {
            FrameRun at = extents.get(extent);
            next = Math.max(next, at.firstIndex());
            if (next <= at.lastIndex() && next <= upTo) {
                LogReader reader = new LogReader(at.segment(), Integer.MAX_VALUE);
                EntryBatch found = reader.read(at, next, CHUNK_BYTES).upTo(upTo);
                next = found.lastIndex() + 1;
                return found;
            }
            extent++;
        }
        return EntryBatch.empty();
    }

    private void close() {
        try {
            inspector.close();
        } catch (IOException e) {
            throw StorageErrors.unreadable(disk.locate(""), e);
        }
    }
}
