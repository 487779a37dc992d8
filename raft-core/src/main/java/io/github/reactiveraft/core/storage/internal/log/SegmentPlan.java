package io.github.reactiveraft.core.storage.internal.log;

import io.github.reactiveraft.api.model.EntryBatch;
import java.util.ArrayList;
import java.util.List;

/** Computes which segments a group of writes will need. Must split writes exactly like {@link LogAppender}. */
public final class SegmentPlan {

    private final FrameSizes sizes;
    private final List<Long> files = new ArrayList<>();
    private long current;
    private long left;

    /** @param left the room in the current segment */
    SegmentPlan(FrameSizes sizes, long current, long left) {
        this.current = current;
        this.sizes = sizes;
        this.left = left;
    }

    public void append(EntryBatch entries) {
        EntryBatch rest = entries;
        while (!rest.isEmpty()) {
            EntryBatch part = sizes.first(rest);
            reserve(part.byteCount());
            rest = rest.from(part.lastIndex() + 1);
        }
    }

    public void truncate() {
        reserve(0);
    }

    public void startNewLog() {
        switchTo(sizes.segments().first());
    }

    /** The lengths of the segments that will be needed, in order. */
    List<Long> files() {
        return files;
    }

    private void reserve(int payloadBytes) {
        long needed = FrameSizes.needed(payloadBytes);
        if (left < needed) {
            switchTo(sizes.fileFor(needed, current));
        }
        left -= needed;
    }

    private void switchTo(long fileBytes) {
        files.add(fileBytes);
        current = fileBytes;
        left = fileBytes - sizes.dataStart();
    }
}
