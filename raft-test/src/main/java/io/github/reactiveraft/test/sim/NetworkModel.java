package io.github.reactiveraft.test.sim;

/**
 * Describes how the simulated network delays, reorders and loses messages. The model can be changed while the network
 * runs.
 *
 * @param isReliable if true, requests and replies take 0.1 to 1 ms and always arrive; if false, requests take up to 26
 *     ms longer, and one in ten requests and one in ten replies is lost, which the caller learns at once
 * @param isLongReordering whether two of three replies are delayed by 0.2 to 2.2 s, so that others overtake them
 * @param silence what a caller sees if the link is cut or the node is down
 * @param carriage whether messages travel one by one or over connections
 * @param disturbance random faults
 */
public record NetworkModel(
        boolean isReliable, boolean isLongReordering, Silence silence, Carriage carriage, Disturbance disturbance) {

    /** Whether messages travel as independent packets or over connections. */
    public enum Carriage {
        /** Each message in its own packet. Packets can overtake each other. */
        PACKETS,
        /**
         * Over one connection from each process to each node that it calls, like TCP: in order and without loss. If the
         * connection is reset, all messages on the way are lost. If a link is cut, messages wait until it is repaired,
         * or until the connection is given up after 30 to 40 s.
         */
        CONNECTIONS
    }

    /** What a caller sees of a call that cannot get through. */
    public enum Silence {
        /** The call fails after 0 to 7 s, as when a connection is found to be dead. */
        LATE_FAILURE,
        /** The call never gets an answer or an error. */
        FOREVER,
        /**
         * The connection is refused if the node is down. If the link is cut, the call never gets an answer or an error.
         */
        REFUSED
    }

    /** Returns a fast network that loses no messages. Calls that cannot get through fail after up to 7 s. */
    public static NetworkModel reliable() {
        return new NetworkModel(true, false, Silence.LATE_FAILURE, Carriage.PACKETS, Disturbance.NONE);
    }

    /**
     * Returns a slow network that loses one in ten requests and replies. Calls that cannot get through fail after up to
     * 7 s.
     */
    public static NetworkModel unreliable() {
        return reliable().withReliability(false);
    }

    /** Returns a copy in which two of three replies are delayed by 0.2 to 2.2 s, or one without these delays. */
    public NetworkModel withLongReordering(boolean enabled) {
        return new NetworkModel(isReliable, enabled, silence, carriage, disturbance);
    }

    /**
     * Returns a copy with the delays and losses of {@link #reliable()} if true, or of {@link #unreliable()} if false.
     */
    public NetworkModel withReliability(boolean enabled) {
        return new NetworkModel(enabled, isLongReordering, silence, carriage, disturbance);
    }

    /** A copy in which calls that cannot get through end differently. */
    public NetworkModel withSilence(Silence newSilence) {
        return new NetworkModel(isReliable, isLongReordering, newSilence, carriage, disturbance);
    }

    /** A copy with packets or connections. Running calls continue as they began. */
    public NetworkModel withCarriage(Carriage newCarriage) {
        return new NetworkModel(isReliable, isLongReordering, silence, newCarriage, disturbance);
    }

    /** A copy with other random faults. */
    public NetworkModel withDisturbance(Disturbance newDisturbance) {
        return new NetworkModel(isReliable, isLongReordering, silence, carriage, newDisturbance);
    }
}
