package io.github.reactiveraft.core.storage.internal.log;

/**
 * A place in the files of a log.
 *
 * @param segment the number of the segment
 */
public record LogPosition(long segment, long position) {

    /** The end of a segment's frames, without a last {@link Frame#SYNCED} one, whose loss costs no entry. */
    public static LogPosition endOfEntries(Segment segment, long endOfFrames, boolean isMarkedSynced) {
        long end = isMarkedSynced ? endOfFrames - Frame.OVERHEAD : endOfFrames;
        return new LogPosition(segment.header().number(), end > segment.dataStart() ? end : 0);
    }
}
