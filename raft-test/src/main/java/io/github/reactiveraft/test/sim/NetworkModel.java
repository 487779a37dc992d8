package io.github.reactiveraft.test.sim;

/**
 * How messages travel. The model can be changed while the network runs.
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

    /** What messages travel in. */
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
        /** A failure after 0 to 7 s, like a connection that is found to be dead. */
        LATE_FAILURE,
        /** Nothing, ever. */
        FOREVER,
        /** A refused connection if the node is down; nothing, ever, if the link is cut. */
        REFUSED
    }

    /** Fast and without loss. Calls that cannot get through fail late. */
    public static NetworkModel reliable() {
        return new NetworkModel(true, false, Silence.LATE_FAILURE, Carriage.PACKETS, Disturbance.NONE);
    }

    /** Slow and lossy. Calls that cannot get through fail late. */
    public static NetworkModel unreliable() {
        return reliable().withReliability(false);
    }

    /** A copy with delayed replies, or without. */
    public NetworkModel withLongReordering(boolean enabled) {
        return new NetworkModel(isReliable, enabled, silence, carriage, disturbance);
    }

    /** A copy that is reliable, or not. */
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
