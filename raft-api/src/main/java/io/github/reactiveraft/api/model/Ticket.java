package io.github.reactiveraft.api.model;

/**
 * Identifies a command of a client, so that replicas recognise it when it arrives again (thesis §6.3).
 *
 * <p>In an entry and on the wire, sequence and lag share one number: the sequence is in the upper 48 bits, the lag
 * below.
 *
 * @param session the number of the client's session, from 1
 * @param sequence the command's number within the session, from 1 to {@link #MAX_SEQUENCE}; never reused
 * @param lag the distance to the first command whose outcome the client does not know yet, from 0 (this one) to
 *     {@link #MAX_LAG}; replicas can delete the results of all commands before that one
 */
public record Ticket(long session, long sequence, int lag) {

    /** The largest lag, which limits the commands under way in one session. */
    public static final int MAX_LAG = 0xFFFF;

    /** The most commands of one session. */
    public static final long MAX_SEQUENCE = (1L << 48) - 1;

    private static final int LAG_BITS = 16;

    /**
     * Checks the ranges.
     *
     * @throws IllegalArgumentException with the value and its range
     */
    public Ticket {
        if (session < 1) {
            throw new IllegalArgumentException("A session is 1 or more, but was " + session);
        }
        if (sequence < 1 || sequence > MAX_SEQUENCE) {
            throw new IllegalArgumentException("A sequence is 1 to " + MAX_SEQUENCE + ", but was " + sequence);
        }
        if (lag < 0 || lag > MAX_LAG || lag >= sequence) {
            throw new IllegalArgumentException(
                    "A lag is 0 to " + MAX_LAG + " and less than the sequence, " + sequence + ", but was " + lag);
        }
    }

    /**
     * The reverse of {@link #packed}.
     *
     * @throws IllegalArgumentException if the numbers are out of range
     */
    public static Ticket of(long session, long packed) {
        return new Ticket(session, sequence(packed), lag(packed));
    }

    /** The sequence in a number from {@link #packed}. */
    public static long sequence(long packed) {
        return packed >>> LAG_BITS;
    }

    /** The lag in a number from {@link #packed}. */
    public static int lag(long packed) {
        return (int) (packed & MAX_LAG);
    }

    /** Sequence and lag as one number. */
    public long packed() {
        return sequence << LAG_BITS | lag;
    }
}
