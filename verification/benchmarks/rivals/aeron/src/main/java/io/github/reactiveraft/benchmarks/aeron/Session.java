package io.github.reactiveraft.benchmarks.aeron;

import io.aeron.Aeron;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.client.EgressListener;
import io.aeron.exceptions.AeronException;
import io.aeron.logbuffer.Header;
import io.github.reactiveraft.benchmarks.system.Completion;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A session with the cluster, which is opened again when it ends. Aeron does not tell whether a message was lost with
 * its leader, and would apply it twice if it were sent again, so such calls fail. Used by one thread.
 */
final class Session implements EgressListener {

    /** Longer than Aeron needs to replace a leader with its default timeouts. */
    private static final long TIMEOUT_TICKS = Duration.ofSeconds(15).dividedBy(Idling.TICK);

    /** Aeron's client takes only ten answers in one poll. */
    private static final int MOST_POLLS = 100;

    private final Aeron aeron;
    private final List<String> addresses;
    private final ExpandableArrayBuffer message = new ExpandableArrayBuffer();
    /** The calls that were sent, in the order of their numbers, in which they are also answered. */
    private final Queue<Completion> sent = new ArrayDeque<>();

    private AeronCluster.@Nullable AsyncConnect connecting;
    private @Nullable AeronCluster cluster;
    private long nextNumber;
    private long silentTicks;

    Session(Aeron aeron, List<String> addresses) {
        this.aeron = aeron;
        this.addresses = addresses;
    }

    /** Returns false if the cluster cannot take the call now. */
    boolean send(byte[] command, Completion completion) {
        if (cluster == null || cluster.isClosed()) {
            return false;
        }
        message.putLong(0, nextNumber);
        message.putBytes(Long.BYTES, command);
        if (cluster.offer(message, 0, Long.BYTES + command.length) < 0) {
            return false;
        }
        nextNumber++;
        sent.add(completion);
        return true;
    }

    boolean isAwaitingAnswers() {
        return !sent.isEmpty();
    }

    /** Connects, or takes answers; returns the amount of work done. */
    int poll() {
        AeronCluster open = cluster;
        if (open == null) {
            connect();
            return 0;
        }
        if (open.isClosed()) {
            cluster = null;
            failBefore(nextNumber, "The session has ended");
            return 1;
        }
        int count = 0;
        while (count < MOST_POLLS && !open.isClosed() && open.pollEgress() > 0) {
            count++;
        }
        return count;
    }

    private void connect() {
        try {
            if (connecting == null) {
                connecting = AeronCluster.asyncConnect(context());
            }
            cluster = connecting.poll();
            if (cluster != null) {
                connecting = null;
            }
        } catch (AeronException noLeader) {
            Drivers.report(noLeader);
            CloseHelper.close(connecting);
            connecting = null;
        }
    }

    private AeronCluster.Context context() {
        String host = Endpoints.of(addresses.get(0)).host();
        return new AeronCluster.Context()
                .aeron(aeron)
                .ingressChannel(Drivers.wideChannel(host))
                .ingressEndpoints(Endpoints.forClients(addresses))
                .egressChannel(Drivers.wideChannel(host) + "|endpoint=" + host + ":0")
                .egressListener(this)
                .errorHandler(Drivers::report);
    }

    /** Keeps the session open, and fails calls that get no answer. */
    void onTick() {
        if (cluster != null && !cluster.isClosed()) {
            // This fails while there is no leader, and the next tick sends another one.
            cluster.sendKeepAlive();
        }
        silentTicks = sent.isEmpty() ? 0 : silentTicks + 1;
        if (silentTicks > TIMEOUT_TICKS) {
            silentTicks = 0;
            failBefore(nextNumber, "The cluster did not answer in time");
        }
    }

    @Override
    public void onMessage(long sessionId, long timestamp, DirectBuffer buffer, int offset, int length, Header header) {
        silentTicks = 0;
        long number = buffer.getLong(offset);
        failBefore(number, "The call or its answer was lost");
        if (number == oldestNumber()) {
            sent.remove().done(buffer.getLong(offset + Long.BYTES));
        }
    }

    @Override
    public void onNewLeader(long sessionId, long term, int leader, String endpoints) {
        failBefore(nextNumber, "The leader has changed");
    }

    private void failBefore(long number, String reason) {
        while (oldestNumber() < number) {
            sent.remove().failed(new IllegalStateException(reason));
        }
    }

    private long oldestNumber() {
        return nextNumber - sent.size();
    }
}
