package io.github.reactiveraft.core.runtime.internal.state;

import io.github.reactiveraft.api.SnapshotPolicy;
import java.util.ArrayDeque;
import java.util.Deque;

/** Decides how much of the log stays before a snapshot, for members that are slightly behind. On the loop only. */
final class TrailingLog {

    /** A large state keeps this share of its files, or a member would need all of them after being away for seconds. */
    private static final int SHARE_OF_FILES = 10;

    /** The most that is kept for files, because a start reads all of it. */
    private static final long MAX_BYTES_FOR_FILES = 256 << 20;

    private static final int MARK_COUNT = 64;

    private final SnapshotPolicy policy;

    /** The oldest first. Without those that are too far back. */
    private final Deque<Mark> marks = new ArrayDeque<>();

    // All entries since the start.
    private long totalCount;
    private long totalBytes;

    private long tooFarBack;
    private volatile long bytesForFiles;

    private record Mark(long index, long totalBytes) {}

    TrailingLog(SnapshotPolicy policy) {
        this.policy = policy;
    }

    void applied(long lastIndex, long count, long byteCount) {
        totalCount += count;
        totalBytes += byteCount;
        long maxBytes = Math.max(
                bytesForFiles,
                Math.max(policy.byteCount(), SnapshotPolicy.defaults().byteCount()));
        if (marks.isEmpty() || totalBytes - marks.getLast().totalBytes() >= maxBytes / MARK_COUNT) {
            marks.add(new Mark(lastIndex, totalBytes));
        }
        while (totalBytes - marks.getFirst().totalBytes() > maxBytes) {
            tooFarBack = marks.remove().index();
        }
    }

    /** The latest snapshot has files of this size; from any thread. */
    void hasFiles(long byteCount) {
        bytesForFiles = Math.min(MAX_BYTES_FOR_FILES, byteCount / SHARE_OF_FILES);
    }

    /** The last entry that is not kept before a snapshot at this index; it may be negative. */
    long lastDropped(long index) {
        long forFiles = bytesForFiles / Math.max(1, totalBytes / totalCount);
        return Math.max(Math.min(index, tooFarBack), index - Math.max(forFiles, policy.trailingCount()));
    }
}
