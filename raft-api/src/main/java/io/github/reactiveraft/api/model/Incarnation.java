package io.github.reactiveraft.api.model;

/**
 * Identifies a member's data directory and its current start, so that other members can detect a wiped disk or an old
 * copy of the directory.
 *
 * <p>Each time the storage is opened, it gets a new start number, which is on disk before the member sends anything.
 * The upper 32 bits count the starts, and the lower 32 bits are random. So two copies of one directory differ once both
 * were opened.
 *
 * @param drawn the id of the data: a random number that is chosen when the data is created, and stays the same across
 *     restarts
 * @param start the number of the current start, 0 if the data was never opened
 * @param previous the number of the start that this one follows, 0 if there was none
 */
public record Incarnation(long drawn, long start, long previous) {

    private static final int COUNT_SHIFT = 32;

    /**
     * Checks the numbers.
     *
     * @throws IllegalArgumentException if {@code start} does not directly follow {@code previous}
     */
    public Incarnation {
        boolean isUnopened = start == 0 && previous == 0;
        boolean isFollowing = start > 0 && previous >= 0 && count(start) == count(previous) + 1;
        if (!isUnopened && !isFollowing) {
            throw new IllegalArgumentException("Start " + Long.toHexString(start) + " cannot follow start "
                    + Long.toHexString(previous) + " of the same data");
        }
    }

    /** Returns the incarnation of new data with the given id, which has never been opened. */
    public static Incarnation of(long drawn) {
        return new Incarnation(drawn, 0, 0);
    }

    /**
     * Returns the incarnation for the next start with the same data.
     *
     * @param chance a random number, which distinguishes this start from those of other copies
     */
    public Incarnation opened(long chance) {
        return new Incarnation(drawn, (count(start) + 1) << COUNT_SHIFT | (chance & 0xFFFF_FFFFL), start);
    }

    /**
     * Whether this can be the same data as a known incarnation, at the same start or a later one. It is false for other
     * data, and for a copy that branches off before the known start. Such a copy lacks the votes and entries that the
     * member has stored since.
     */
    public boolean continues(Incarnation known) {
        return drawn == known.drawn
                && (start == known.start || previous == known.start || count(previous) > count(known.start));
    }

    private static long count(long start) {
        return start >>> COUNT_SHIFT;
    }

    /** Short text, equal for equal incarnations. */
    @Override
    public String toString() {
        return Long.toHexString(drawn) + "#" + count(start) + "." + Long.toHexString(start & 0xFFFF_FFFFL);
    }
}
