package io.github.reactiveraft.benchmarks.aeron;

import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.aeron.Publication;
import io.aeron.cluster.codecs.CloseReason;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.logbuffer.Header;
import io.github.reactiveraft.benchmarks.system.MemberSpec;
import java.nio.ByteOrder;
import java.util.Objects;
import java.util.function.LongConsumer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The sum of all commands. A message is the number of a call and a command, or only the number for a read. The answer
 * is that number and the sum. Used by one thread.
 */
final class Counter implements ClusteredService {

    /**
     * The bytes of log between snapshots, unless a number of commands is given. A long run would fill the disk
     * otherwise. A snapshot and the deletion of the old log can stop the cluster for a second, so they are rare.
     */
    private static final long SNAPSHOT_BYTES = 4L * 1024 * 1024 * 1024;

    private final long snapshotEntries;
    private final Idling idling;
    private final Runnable requestSnapshot;
    private final LongConsumer purge;
    private final UnsafeBuffer answer = new UnsafeBuffer(new byte[2 * Long.BYTES]);
    private @Nullable Cluster cluster;
    private long sum;
    private long countSinceRequest;
    private long requestPosition;
    private long snapshotPosition;

    /** @param purge takes the position before which the log may be deleted */
    Counter(MemberSpec member, Idling idling, Runnable requestSnapshot, LongConsumer purge) {
        this.snapshotEntries = member.snapshotEntries();
        this.idling = idling;
        this.requestSnapshot = requestSnapshot;
        this.purge = purge;
    }

    @Override
    public void onStart(Cluster started, @Nullable Image snapshot) {
        cluster = started;
        if (snapshot != null) {
            snapshotPosition = started.logPosition();
            requestPosition = snapshotPosition;
            while (snapshot.poll((buffer, offset, length, header) -> sum = buffer.getLong(offset), 1) == 0) {
                if (snapshot.isClosed() || snapshot.isEndOfStream()) {
                    throw new IllegalStateException("The snapshot has no sum");
                }
                idle().idle();
            }
        }
    }

    @Override
    public void onSessionMessage(
            ClientSession session, long timestamp, DirectBuffer buffer, int offset, int length, Header header) {
        idling.onUse();
        if (length > Long.BYTES) {
            sum += buffer.getLong(offset + Long.BYTES, ByteOrder.BIG_ENDIAN);
        }
        answer.putLong(0, buffer.getLong(offset));
        answer.putLong(Long.BYTES, sum);
        // Other failures mean that the client is gone.
        while (isTemporary(session.offer(answer, 0, answer.capacity()))) {
            idle().idle();
        }
        countSinceRequest++;
        if (snapshotEntries > 0
                ? countSinceRequest >= snapshotEntries
                : header.position() - requestPosition >= SNAPSHOT_BYTES) {
            countSinceRequest = 0;
            requestPosition = header.position();
            requestSnapshot.run();
        }
    }

    @Override
    public void onTakeSnapshot(ExclusivePublication snapshot) {
        answer.putLong(0, sum);
        append(snapshot);
        // This snapshot is not complete yet, and a follower that is behind can only catch up from the log.
        purge.accept(snapshotPosition);
        snapshotPosition = Objects.requireNonNull(cluster).logPosition();
    }

    private void append(ExclusivePublication snapshot) {
        long result = snapshot.offer(answer, 0, Long.BYTES);
        while (isTemporary(result)) {
            idle().idle();
            result = snapshot.offer(answer, 0, Long.BYTES);
        }
        if (result < 0) {
            throw new IllegalStateException("Cannot write the snapshot: " + Publication.errorString(result));
        }
    }

    private static boolean isTemporary(long result) {
        return result == Publication.BACK_PRESSURED || result == Publication.ADMIN_ACTION;
    }

    private IdleStrategy idle() {
        return Objects.requireNonNull(cluster).idleStrategy();
    }

    @Override
    public void onSessionOpen(ClientSession session, long timestamp) {}

    @Override
    public void onSessionClose(ClientSession session, long timestamp, CloseReason reason) {}

    @Override
    public void onTimerEvent(long correlationId, long timestamp) {}

    @Override
    public void onRoleChange(Cluster.Role role) {}

    @Override
    public void onTerminate(Cluster ended) {}
}
