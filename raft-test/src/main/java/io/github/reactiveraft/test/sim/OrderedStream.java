package io.github.reactiveraft.test.sim;

/** One direction of a connection. Messages arrive in the order in which they were sent, and wait in front of a cut. */
final class OrderedStream {

    private final SimConnection connection;
    private final SimLink link;
    private long lastArrival;

    OrderedStream(SimConnection connection, SimLink link) {
        this.connection = connection;
        this.link = link;
    }

    SimLink link() {
        return link;
    }

    /** Sends what goes at once. */
    void carry(Runnable arrival) {
        carry(0, link.latency(), arrival);
    }

    void carry(int byteCount, long latency, Runnable arrival) {
        link.carry(new Segment(arrival), byteCount, latency);
    }

    private final class Segment implements Message {
        private final Runnable action;
        private boolean isArrived;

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
            return !isVoid();
        }

        @Override
        public void onCut() {
            connection.suspect(() -> !isArrived && !link.isPassable());
        }

        @Override
        public boolean isVoid() {
            return connection.isBroken();
        }

        @Override
        public void arrive() {
            isArrived = true;
            if (!isVoid() && connection.passesFirewall()) {
                action.run();
            }
        }
    }
}
