package io.github.reactiveraft.core.storage.internal.journal;

import io.github.reactiveraft.core.storage.Disk;
import io.github.reactiveraft.core.storage.internal.file.TolerantFile;
import io.github.reactiveraft.core.storage.internal.log.EncodedFrames;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * A segment as it is with the frames from its journal. A start and an inspection both judge it like this, before
 * anything is written.
 */
public final class ReplayedFile extends TolerantFile {

    private static final int PAGE_BYTES = 4096;

    private final NavigableMap<Long, EncodedFrames> frames = new TreeMap<>();

    ReplayedFile(Disk disk, String name, List<EncodedFrames> replayed) throws IOException {
        super(disk.open(name, false), disk.locate(name));
        replayed.forEach(each -> frames.put(each.position(), each));
    }

    @Override
    public int read(long position, ByteBuffer target) throws IOException {
        if (frames.isEmpty()) {
            return super.read(position, target);
        }
        int start = target.position();
        int count = (int) Math.max(0, Math.min(target.remaining(), size() - position));
        int missing = count - super.read(position, target);
        target.put(new byte[missing]);
        for (EncodedFrames each : framesIn(position, position + count)) {
            long from = Math.max(position, each.position());
            int length = (int) (Math.min(position + count, each.end()) - from);
            target.put(start + (int) (from - position), each.bytes(), (int) (from - each.position()), length);
        }
        return count;
    }

    /** The size includes all frames from the journal, even if the file was cut off before them. */
    @Override
    public long size() throws IOException {
        return frames.isEmpty()
                ? super.size()
                : Math.max(super.size(), frames.lastEntry().getValue().end());
    }

    /** Bytes that the journal has count as readable, even if their sector in the file is bad. */
    @Override
    public OptionalLong firstUnreadable(long from, long before) {
        OptionalLong first = super.firstUnreadable(from, before);
        while (first.isPresent()) {
            List<EncodedFrames> copy = framesIn(first.getAsLong(), first.getAsLong() + 1);
            if (copy.isEmpty()) {
                break;
            }
            first = super.firstUnreadable(copy.get(0).end(), before);
        }
        return first;
    }

    /**
     * Makes the frames durable in the file. Only a whole page can replace a bad sector, so what was unreadable beside
     * the frames becomes zeros. Any loss that those bytes show must be recorded durably before.
     */
    public void persist() throws IOException {
        if (frames.isEmpty()) {
            return;
        }
        long size = size();
        for (long page = 0; page < size; page += PAGE_BYTES) {
            List<EncodedFrames> inPage = framesIn(page, Math.min(size, page + PAGE_BYTES));
            if (!inPage.isEmpty()) {
                persist(
                        page,
                        inPage.get(0).position(),
                        inPage.get(inPage.size() - 1).end());
            }
        }
        force();
        // With bad sectors, the frames stay in memory, because the disk may not give back what was just written.
        if (!hasBadSectors()) {
            frames.clear();
        }
    }

    private void persist(long page, long from, long before) throws IOException {
        boolean wasBad = touchesBadSector(page, page + PAGE_BYTES);
        ByteBuffer bytes = ByteBuffer.allocate(PAGE_BYTES);
        int length = read(page, bytes);
        if (!wasBad && touchesBadSector(page, page + PAGE_BYTES)) {
            throw new IOException("Byte " + page + " of the last log file has become unreadable since it was checked");
        }
        int start = wasBad ? 0 : (int) Math.max(0, from - page);
        int end = wasBad ? length : (int) Math.min(length, before - page);
        write(page + start, bytes.slice(start, end - start));
    }

    private List<EncodedFrames> framesIn(long from, long before) {
        if (frames.isEmpty() || from >= before) {
            return List.of();
        }
        return frames.subMap(Objects.requireNonNullElse(frames.floorKey(from), from), before).values().stream()
                .filter(each -> each.end() > from)
                .toList();
    }
}
