package io.github.reactiveraft.test.sim;

import io.github.reactiveraft.api.NodeId;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/**
 * The network link from one node to another; the opposite direction is another link. Messages pass unless the link
 * itself is cut or a partition separates the nodes. A link can also delay messages, hold them back, or limit its
 * bandwidth. Only the simulation's thread may use it.
 */
public final class SimLink {

    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
    private static final long SHORTEST_LATENCY = TimeUnit.MICROSECONDS.toNanos(100);
    private static final long LONGEST_LATENCY = TimeUnit.MILLISECONDS.toNanos(1);

    /** The bytes that a socket has taken already, which no later message can overtake. */
    private static final long SOCKET_BYTES = 32 * 1024;

    private final Simulation simulation;
    private final RandomGenerator random;
    private final FaultLog faults;
    private final String name;
    private final int queue;
    /** What waits here is bounded by what its senders have in flight, and goes when they lose interest in it. */
    private final Deque<Message> held = new ArrayDeque<>();

    private boolean isConnected = true;
    private boolean isPartitioned;
    private boolean isClogged;
    private boolean isReleasing;
    private boolean hasOwnLatency;
    private long minimumLatency;
    private long meanLatency;
    private long delay;
    private long delaySpread;
    private long bytesPerSecond;
    private long busyUntil;

    SimLink(Simulation simulation, RandomGenerator random, FaultLog faults, NodeId from, NodeId to) {
        this.simulation = simulation;
        this.random = random;
        this.faults = faults;
        this.name = from + " -> " + to;
        this.queue = simulation.newQueue();
    }

    /** Whether messages can pass. */
    public boolean isPassable() {
        return isConnected && !isPartitioned;
    }

    /**
     * Sets how long messages take: at least {@code minimum}, plus a random time with an exponential distribution and
     * this mean.
     */
    public void latency(Duration minimum, Duration mean) {
        hasOwnLatency = true;
        minimumLatency = minimum.toNanos();
        meanLatency = mean.toNanos();
    }

    /**
     * Delays all later messages by {@code fixed} plus a random time up to {@code spread}. Pass zero for both to remove
     * the delay.
     */
    public void slow(Duration fixed, Duration spread) {
        delay = fixed.toNanos();
        delaySpread = spread.toNanos();
        if (delay + delaySpread > 0) {
            faults.onFault(Fault.SLOW_LINK, this);
        }
    }

    /** Holds back all messages that arrive from now on, until {@link #unclog}. */
    public void clog() {
        isClogged = true;
        faults.onFault(Fault.CLOG, this);
    }

    /** Delivers all messages that were held back, in order, before any later ones. */
    public void unclog() {
        isClogged = false;
        release();
    }

    /**
     * Limits the bandwidth. A message that is being sent delays those behind it.
     *
     * @param limit bytes per second; 0 for no limit
     */
    public void narrow(long limit) {
        bytesPerSecond = limit;
        busyUntil = simulation.nanos();
        if (limit > 0) {
            faults.onFault(Fault.NARROW_LINK, this);
        }
    }

    /** Ends {@link #slow}, {@link #clog} and {@link #narrow}. Cuts and latency stay as they are. */
    public void calm() {
        slow(Duration.ZERO, Duration.ZERO);
        narrow(0);
        unclog();
    }

    /** Whether none of {@link #slow}, {@link #clog} and {@link #narrow} is in effect. */
    public boolean isCalm() {
        return delay + delaySpread == 0 && bytesPerSecond == 0 && !isClogged;
    }

    /** Connects or cuts the link, independently of any partition. */
    void setConnected(boolean enabled) {
        isConnected = enabled;
        release();
    }

    boolean isClogged() {
        return isClogged;
    }

    boolean isPartitioned() {
        return isPartitioned;
    }

    /** Puts the link behind a partition, or takes it out. */
    void setPartitioned(boolean enabled) {
        isPartitioned = enabled;
        release();
    }

    /** How long the next message takes, as far as the link has a say. */
    long latency() {
        if (!hasOwnLatency) {
            return random.nextLong(SHORTEST_LATENCY, LONGEST_LATENCY + 1);
        }
        // Strict, for the other logarithm may differ between machines.
        return minimumLatency + (long) (-meanLatency * StrictMath.log(1 - random.nextDouble()));
    }

    /** Brings a message to the other end, where it arrives once. */
    void carry(Message message, int byteCount, long latency) {
        long at = message.arrival(leaving(byteCount) + latency + slowness());
        simulation.schedule(queue, at, simulation.world(), () -> onArrival(message));
    }

    /** Like {@link #carry}, but on a narrow link the message passes the data that have not reached the socket yet. */
    void overtake(Message message, int byteCount, long latency) {
        long first = simulation.nanos() + (SOCKET_BYTES + byteCount) * SECOND / bytesPerSecond;
        long at = message.arrival(Math.min(first, leaving(byteCount)) + latency + slowness());
        simulation.schedule(queue, at, simulation.world(), () -> onArrival(message));
    }

    boolean isNarrow() {
        return bytesPerSecond > 0;
    }

    /** Does something about a message that takes this way, after a delay. */
    void after(long nanos, Runnable action) {
        simulation.schedule(queue, simulation.nanos() + nanos, simulation.world(), action);
    }

    /** Forgets what waits here in vain. */
    void discardVoid() {
        held.removeIf(Message::isVoid);
    }

    private long leaving(int byteCount) {
        if (bytesPerSecond == 0) {
            return simulation.nanos();
        }
        busyUntil = Math.max(busyUntil, simulation.nanos()) + byteCount * SECOND / bytesPerSecond;
        return busyUntil;
    }

    private long slowness() {
        return delaySpread == 0 ? delay : delay + random.nextLong(delaySpread + 1);
    }

    private void onArrival(Message message) {
        // What is just about to be released came first.
        if (isReleasing || !canPass(message)) {
            hold(message);
        } else {
            message.arrive();
        }
    }

    private boolean canPass(Message message) {
        return !isClogged && (isPassable() || !message.waitsForLink());
    }

    private void hold(Message message) {
        held.addLast(message);
        if (!isPassable() && message.waitsForLink()) {
            message.onCut();
        }
    }

    private void release() {
        if (!held.isEmpty() && !isReleasing) {
            isReleasing = true;
            simulation.schedule(queue, simulation.nanos(), simulation.world(), () -> {
                isReleasing = false;
                List<Message> due = List.copyOf(held);
                held.clear();
                due.forEach(this::onArrival);
            });
        }
    }

    @Override
    public String toString() {
        return name;
    }
}
