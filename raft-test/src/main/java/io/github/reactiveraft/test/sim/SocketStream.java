package io.github.reactiveraft.test.sim;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;

/**
 * What one {@link SimSocket} sends. Its segments arrive in order, and wait in front of a cut. They also stop soon after
 * the way back is cut, because TCP then gets no acknowledgement, and sends nothing but repetitions.
 */
final class SocketStream {

    /** After this time without an acknowledgement, TCP repeats a segment. */
    static final long RETRANSMISSION = Duration.ofMillis(200).toNanos();

    private static final long NEVER = Long.MAX_VALUE;

    private final Simulation simulation;
    private final SimLink link;
    private final SimLink back;

    /**
     * The deliveries that wait while an acknowledgement cannot get back to the sender. The queue needs no bound of its
     * own, because the socket sends no more than its window.
     */
    private final Queue<Runnable> stalled = new ArrayDeque<>();

    private long lastArrival;
    private long stallsAt = NEVER;

    SocketStream(Simulation simulation, SimLink link, SimLink back) {
        this.simulation = simulation;
        this.link = link;
        this.back = back;
    }

    void send(int byteCount, long latency, Runnable arrival) {
        link.carry(new Segment(arrival), byteCount, latency);
    }

    /** Delivers a segment, or stalls it if the way back has been cut for a while. Only then is an ACK simulated. */
    private void onArrival(Runnable arrival) {
        if (stallsAt == NEVER && (!back.isPassable() || back.isClogged())) {
            stallsAt = simulation.nanos() + RETRANSMISSION;
            back.carry(new Acknowledgement(), 0, 0);
        }
        if (simulation.nanos() < stallsAt) {
            arrival.run();
        } else {
            stalled.add(arrival);
        }
    }

    private final class Segment implements Message {
        private final Runnable action;

        Segment(Runnable action) {
            this.action = action;
        }

        @Override
        public long arrival(long earliest) {
            lastArrival = Math.max(lastArrival, earliest);
            return lastArrival;
        }

        @Override
        public boolean waitsForLink() {
            return true;
        }

        @Override
        public void arrive() {
            onArrival(action);
        }
    }

    private final class Acknowledgement implements Message {
        @Override
        public boolean waitsForLink() {
            return true;
        }

        @Override
        public void arrive() {
            stallsAt = NEVER;
            while (!stalled.isEmpty()) {
                stalled.remove().run();
            }
        }
    }
}
