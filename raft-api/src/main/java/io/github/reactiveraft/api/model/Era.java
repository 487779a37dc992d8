package io.github.reactiveraft.api.model;

/**
 * The period of a cluster's history that a term belongs to. A new era begins with each forced recovery, which continues
 * the cluster from one member after a majority was lost for good. The lost members may come back, and may even form a
 * majority among themselves, but all their terms belong to an earlier era. The upper 32 bits of a term hold its era, so
 * every message and every entry carries it.
 *
 * @param number how many eras there were before, from 0
 * @param chance a random value that distinguishes the eras if several members were recovered separately by mistake
 */
public record Era(int number, int chance) {

    private static final int CHANCE_SHIFT = 32;
    private static final int NUMBER_SHIFT = 48;
    private static final int CHANCES = 0xFFFF;

    /** The era of a term, from 0. */
    public static Era of(long term) {
        return new Era((int) (term >>> NUMBER_SHIFT), (int) (term >>> CHANCE_SHIFT) & CHANCES);
    }

    /**
     * The era after this one.
     *
     * @param data the id of the data that the cluster is recovered from; see {@link Incarnation#drawn}
     */
    public Era next(long data) {
        return new Era(number + 1, (int) data & CHANCES);
    }

    /** The term with which the era begins. An era has room for about four billion terms. */
    public long firstTerm() {
        return (long) number << NUMBER_SHIFT | (long) chance << CHANCE_SHIFT;
    }
}
