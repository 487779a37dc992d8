package io.github.reactiveraft.test.sim;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.spi.LocalNode;
import io.github.reactiveraft.api.spi.RequestHandler;
import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import reactor.core.scheduler.Scheduler;

/**
 * One end of a simulated TCP connection from a client to a node, over which a transport's own client and server can
 * run. Bytes arrive in order, take bandwidth, and wait while either direction is cut. A lost segment is repeated later,
 * or resets the connection. A firewall rule breaks it, which an end learns only when it sends again. Nothing here times
 * out. Only the simulation's thread may use it.
 */
public final class SimSocket {

    /** So many bytes may be sent and not read yet. */
    private static final int WINDOW_BYTES = 1024 * 1024;

    private static final int NARROW_WINDOW_BYTES = 64 * 1024;

    /** On a narrow link, the receiver sees a large write arrive piece by piece. */
    private static final int NARROW_SEGMENT_BYTES = 1_460;

    private static final int LOSSES_PER_RESET = 4;

    private final SimNetwork network;
    private final NodeId client;
    private final NodeId node;
    private final SimLink link;
    private final SocketStream outgoing;
    private final ByteArrayOutputStream received = new ByteArrayOutputStream();
    private Runnable listener = () -> {};
    private @Nullable SimSocket peer;
    private int unreadBytes;
    private long lastWrite;
    private boolean isConnected;
    private boolean isBroken;
    private boolean isClosed;
    private boolean isClosedByPeer;

    /** The process that has accepted a connection. */
    public interface Server {

        /** The node that runs there. */
        LocalNode local();

        /** What answers its requests. */
        RequestHandler handler();

        /** Where this process believes that a node is; see {@link SimNetwork#address}. */
        String addressOf(NodeId node);

        /** Its event loop, which stands still while the process is paused, and for ever once it is killed. */
        Scheduler loop();

        /** Adds a listener for the death of the process. */
        void onKill(Runnable listener);
    }

    private SimSocket(SimNetwork network, NodeId client, NodeId node, boolean isOfClient) {
        this.network = network;
        this.client = client;
        this.node = node;
        SimLink there = network.link(client, node);
        SimLink back = network.link(node, client);
        this.link = isOfClient ? there : back;
        this.outgoing = new SocketStream(network.simulation(), link, isOfClient ? back : there);
        this.lastWrite = network.simulation().nanos();
    }

    /**
     * Begins to connect, and returns the client's end. That ends without having been connected if the node is down or
     * has another address, or if a firewall rejects it.
     *
     * @param client a name that was {@link SimNetwork#addClient added} before
     * @param address where the client believes that the node is
     * @param acceptor gets the node's end, which is closed when the node's transport stops
     */
    public static SimSocket connect(
            SimNetwork network, NodeId client, NodeId node, String address, BiConsumer<SimSocket, Server> acceptor) {
        SimSocket socket = new SimSocket(network, client, node, true);
        socket.send(0, 0, () -> socket.onRequestToConnect(address, acceptor));
        return socket;
    }

    /** Sets who is told when this end has connected or ended, has bytes to read, or has room again. */
    public void listen(Runnable onChange) {
        listener = onChange;
    }

    /** Whether the connection was established, even if it has ended since. */
    public boolean isConnected() {
        return isConnected;
    }

    /** Whether this end knows that there will be nothing more to read. */
    public boolean isEnded() {
        return isClosed || (isClosedByPeer && received.size() == 0);
    }

    /** How many bytes may be written now. */
    public int room() {
        return Math.max(0, (link.isNarrow() ? NARROW_WINDOW_BYTES : WINDOW_BYTES) - unreadBytes);
    }

    /** Sends bytes, unless this end is closed. */
    public void write(byte[] bytes) {
        int step = link.isNarrow() ? NARROW_SEGMENT_BYTES : bytes.length;
        for (int from = 0; from < bytes.length && !isClosed; from += step) {
            byte[] segment = Arrays.copyOfRange(bytes, from, Math.min(bytes.length, from + step));
            unreadBytes += segment.length;
            toPeer(segment.length, disturb(), other -> {
                other.received.writeBytes(segment);
                other.listener.run();
            });
        }
    }

    /** Takes all bytes that have arrived, which may be none. */
    public byte[] read() {
        byte[] bytes = received.toByteArray();
        received.reset();
        if (peer != null && bytes.length > 0) {
            peer.onRead(bytes.length);
        }
        return bytes;
    }

    /** Closes this end. The other one still gets what was written before. */
    public void close() {
        if (!isClosed) {
            toPeer(0, 0, other -> {
                other.isClosedByPeer = true;
                other.listener.run();
            });
            end("is closed");
        }
    }

    NodeId client() {
        return client;
    }

    /** Breaks the connection: what is under way is lost, and both ends are about to learn of it. */
    void reset() {
        SimSocket other = peer;
        if (other != null && !isBroken && !isClosed) {
            network.faults().onFault(Fault.RESET, this);
            breakOff();
            link.after(network.chance().resetDelay(), () -> end("is reset"));
            link.after(network.chance().resetDelay(), () -> other.end("is reset"));
        }
    }

    private void onRequestToConnect(String address, BiConsumer<SimSocket, Server> acceptor) {
        Firewall.Action action = network.firewall().actionFor(client, node);
        if (isClosed || action == Firewall.Action.DROP) {
            return;
        }
        SimSocket accepted = new SimSocket(network, client, node, false);
        SimTransport server = address.equals(network.address(node)) ? network.server(node) : null;
        if (server == null || action != null) {
            accepted.send(0, 0, () -> end("is refused"));
            return;
        }
        peer = accepted;
        accepted.peer = this;
        accepted.isConnected = true;
        accepted.toPeer(0, 0, caller -> {
            isConnected = true;
            listener.run();
        });
        acceptor.accept(accepted, server.onAccepted(accepted));
    }

    /** Draws the faults of one segment, and returns by how much they delay it. */
    private long disturb() {
        NetworkRandomness chance = network.chance();
        long sinceLast = network.simulation().nanos() - lastWrite;
        lastWrite += sinceLast;
        boolean isLost = chance.isLostKnowingly() || chance.isRequestLost();
        if (isLost) {
            network.faults().onFault(Fault.LOSS, link);
        }
        if (chance.isReset(sinceLast) || (isLost && chance.random().nextInt(LOSSES_PER_RESET) == 0)) {
            link.after(chance.random().nextLong(chance.resetDelay() + 1), this::reset);
        }
        return isLost ? SocketStream.RETRANSMISSION : 0;
    }

    private void toPeer(int byteCount, long delay, Consumer<SimSocket> arrival) {
        send(byteCount, delay, () -> {
            SimSocket other = peer;
            if (other == null) {
                return;
            }
            Firewall.Action action = network.firewall().actionFor(client, node);
            if (action != null) {
                breakOff();
            }
            if (!isBroken && !other.isClosed) {
                arrival.accept(other);
                return;
            }
            onRead(byteCount);
            if (action != Firewall.Action.DROP && !isClosed) {
                other.send(0, 0, () -> end("is reset"));
            }
        });
    }

    private void send(int byteCount, long delay, Runnable arrival) {
        outgoing.send(byteCount, delay + network.chance().requestDelay(link), arrival);
    }

    private void onRead(int byteCount) {
        boolean mayHaveWaited = unreadBytes >= NARROW_WINDOW_BYTES;
        unreadBytes -= byteCount;
        if (mayHaveWaited) {
            listener.run();
        }
    }

    private void breakOff() {
        isBroken = true;
        if (peer != null) {
            peer.isBroken = true;
        }
    }

    private void end(String how) {
        if (!isClosed) {
            isClosed = true;
            received.reset();
            network.simulation().note(this + " " + how);
            listener.run();
        }
    }

    @Override
    public String toString() {
        return link.equals(network.link(client, node))
                ? client + "'s socket to " + node
                : node + "'s socket to " + client;
    }
}
