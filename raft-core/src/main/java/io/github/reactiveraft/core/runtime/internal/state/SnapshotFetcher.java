package io.github.reactiveraft.core.runtime.internal.state;

import static reactor.core.publisher.Sinks.EmitFailureHandler.FAIL_FAST;

import io.github.reactiveraft.api.model.RaftRequest.FetchSnapshot;
import io.github.reactiveraft.api.model.RaftResponse.SnapshotPiece;
import io.github.reactiveraft.api.spi.PeerException;
import io.github.reactiveraft.api.spi.PeerReply;
import io.github.reactiveraft.api.spi.RaftTransport;
import io.github.reactiveraft.api.spi.SnapshotReceiver;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.core.protocol.Effect.Fetch;
import io.github.reactiveraft.core.protocol.Event.SnapshotStaged;
import io.github.reactiveraft.core.runtime.StorageFailures;
import io.github.reactiveraft.core.runtime.internal.group.FailingTasks;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.group.GroupStorage;
import io.github.reactiveraft.core.runtime.internal.peer.PeerClient;
import io.github.reactiveraft.core.runtime.internal.peer.PeerRequestSizer;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * Fetches a snapshot for a follower as a stream of chunks, at the rate at which the disk takes them. Each chunk is
 * checked. A {@link FetchWindow} limits those under way. Any failure ends the fetch. It goes on with the leader's next
 * announcement; or begins again after a pause, if the disk could not store the data.
 */
public final class SnapshotFetcher {

    private static final int FIRST_BYTES = 1024;

    /** So much of a large snapshot may wait for the disk, so that the connection is not idle during a sync. */
    private static final int AHEAD_BYTES = 8 << 20;

    private static final long LARGE_BYTES = 64 << 20;

    private static final long PROGRESS_BYTES = 512 << 20;
    private static final Duration PAUSE = Duration.ofSeconds(5);
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotFetcher.class);

    private final GroupContext group;
    private final GroupStorage storage;
    private final RaftTransport transport;
    private final Sinks.Many<Fetch> wanted = Sinks.many().unicast().onBackpressureBuffer();
    private final Sinks.Many<StorageException> withoutRoom =
            Sinks.many().multicast().directBestEffort();
    private @Nullable Fetch current;
    private boolean isStaged;
    private final FailingTasks.Task keeping;
    private long notBefore;
    private long writtenBytes;
    private long failedAtBytes;

    public SnapshotFetcher(GroupContext group, GroupStorage storage, RaftTransport transport) {
        this.group = group;
        this.keeping = group.failing().retriedTask();
        this.storage = storage;
        this.transport = transport;
        this.notBefore = group.time().nanos();
    }

    /**
     * Fetches this snapshot and no other, unless it is under way already; on the loop only. Ignored while a staged
     * snapshot waits for its adoption, because another one would replace it on the disk. The leader announces again.
     */
    public void fetch(Fetch fetch) {
        if (!isStaged && !fetch.equals(current) && group.time().nanos() - notBefore >= 0) {
            current = fetch;
            wanted.emitNext(fetch, FAIL_FAST);
        }
    }

    /** Emits every snapshot that has arrived completely; on the loop. */
    public Flux<SnapshotStaged> staged() {
        return wanted.asFlux().switchMap(fetch -> group.host().admitFetch(Mono.defer(() -> stage(fetch))));
    }

    /** Emits whenever the disk has no room for a snapshot; on the loop. */
    public Flux<StorageException> withoutRoom() {
        return withoutRoom.asFlux();
    }

    /** The staged snapshot was adopted, or never will be: another may take its place on the disk. On the loop only. */
    public void settled() {
        isStaged = false;
    }

    private Mono<SnapshotStaged> stage(Fetch fetch) {
        LOG.info("node={} fetches {} from {}", group.logName(), fetch.snapshot(), fetch.from());
        return storage.onIo(() -> storage.log().snapshots().receive(fetch.snapshot(), fetch.byteCount()))
                .publishOn(group.loop())
                .flatMap(receiver -> Flux.defer(() -> untilSkipped(fetch, receiver))
                        .repeat(() -> receiver.offset() < fetch.byteCount())
                        .then(storage.runOnIo(receiver::finish))
                        .thenReturn(new SnapshotStaged(fetch.snapshot())))
                .publishOn(group.loop())
                .doOnNext(staged -> {
                    isStaged = true;
                    keeping.succeeded();
                })
                .onErrorResume(failure -> retryLater(fetch, failure))
                .doFinally(signal -> {
                    if (fetch.equals(current)) {
                        current = null;
                    }
                });
    }

    /** Ends early if the receiver skips files that it has; the chunks after those must be requested anew. */
    private Flux<Boolean> untilSkipped(Fetch fetch, SnapshotReceiver receiver) {
        int ahead = fetch.byteCount() < LARGE_BYTES
                ? 0
                : AHEAD_BYTES / group.limits().batchBytes();
        return chunks(fetch, receiver.offset())
                .concatMap(
                        chunk -> storage.onIo(() -> write(fetch, receiver, chunk))
                                .publishOn(group.loop())
                                .doOnNext(hasSkipped -> onWritten(fetch, chunk)),
                        ahead)
                .takeUntil(hasSkipped -> hasSkipped);
    }

    private void onWritten(Fetch fetch, SnapshotPiece chunk) {
        writtenBytes = chunk.offset() + chunk.bytes().length();
        group.host().onFetched(writtenBytes, fetch.byteCount());
        if (chunk.offset() <= failedAtBytes) {
            keeping.renew();
        }
    }

    private Mono<SnapshotStaged> retryLater(Fetch fetch, Throwable failure) {
        // A damaged image is the sender's problem.
        if (StorageFailures.costsOneSnapshot(failure) && !StorageFailures.isDamage(failure)) {
            pause(fetch, failure);
        } else {
            LOG.info("node={} goes on later with {}: {}", group.logName(), fetch, failure.toString());
        }
        return Mono.empty();
    }

    /** Logs once: the leader announces with every heartbeat, which must not fill the log files of a full disk. */
    private void pause(Fetch fetch, Throwable failure) {
        notBefore = group.time().nanos() + PAUSE.toNanos();
        failedAtBytes = writtenBytes;
        if (failure instanceof StorageException full && StorageFailures.isPassing(failure)) {
            withoutRoom.emitNext(full, FAIL_FAST);
        }
        keeping.failed(
                "cannot keep " + fetch + " (" + failure.getMessage() + "), and tries again every " + PAUSE.toSeconds()
                        + " s",
                failure);
    }

    /**
     * A chunk that another attempt has brought meanwhile must not be added twice. Returns whether the receiver has
     * skipped what follows.
     */
    private boolean write(Fetch fetch, SnapshotReceiver receiver, SnapshotPiece chunk) {
        if (receiver.offset() != chunk.offset()) {
            throw new IllegalStateException("What comes next is at " + receiver.offset() + ", not " + chunk.offset());
        }
        receiver.write(chunk.bytes());
        if (receiver.offset() / PROGRESS_BYTES > chunk.offset() / PROGRESS_BYTES) {
            LOG.info(
                    "node={} has {} of {} MiB of the snapshot",
                    group.logName(),
                    receiver.offset() >> 20,
                    fetch.byteCount() >> 20);
        }
        return receiver.offset() > chunk.offset() + chunk.bytes().length();
    }

    private record Taken(FetchSnapshot request, SnapshotPiece chunk) {

        long end() {
            return chunk.offset() + chunk.bytes().length();
        }

        boolean isTooShort() {
            return chunk.bytes().length() < request.maxBytes();
        }
    }

    /**
     * The chunks from an offset to the end. They are as long as the connection carries in a moment, so that heartbeats
     * get through in between. The first one is short and comes alone, to measure how long an answer takes. The sender
     * may be configured to send less at a time than this node accepts: what follows a chunk that is too short is
     * requested again.
     */
    private Flux<SnapshotPiece> chunks(Fetch fetch, long from) {
        if (from >= fetch.byteCount()) {
            return Flux.empty();
        }
        PeerRequestSizer size =
                new PeerRequestSizer(group.limits().batchBytes(), FetchWindow.MIN_COUNT, group.timing(), group.time());
        AtomicLong next = new AtomicLong(from);
        return Flux.defer(() -> next.get() == from ? first(fetch, from, size) : rest(fetch, next.get(), size))
                .doOnNext(taken -> next.set(taken.end()))
                .repeat(() -> next.get() < fetch.byteCount())
                .map(Taken::chunk);
    }

    private Flux<Taken> first(Fetch fetch, long from, PeerRequestSizer size) {
        long askedAt = group.time().nanos();
        return chunk(
                        fetch,
                        request(fetch, from, FIRST_BYTES),
                        size,
                        group.timing().electionTimeoutMax())
                .doOnNext(taken -> size.answeredAlone(askedAt))
                .flux();
    }

    private Flux<Taken> rest(Fetch fetch, long from, PeerRequestSizer size) {
        FetchWindow window = new FetchWindow(group);
        AtomicLong offset = new AtomicLong(from);
        return Mono.defer(window::room)
                .then(Mono.fromSupplier(() -> {
                    FetchSnapshot request = request(fetch, offset.get(), size.bytes());
                    offset.addAndGet(request.maxBytes());
                    return window.track(request.maxBytes(), timeout -> chunk(fetch, request, size, timeout));
                }))
                .repeat(() -> offset.get() < fetch.byteCount())
                .flatMapSequential(chunk -> chunk, FetchWindow.MAX_COUNT, 1)
                .doOnNext(taken -> {
                    if (!taken.isTooShort()) {
                        window.release(taken.request().maxBytes());
                    }
                })
                .takeUntil(Taken::isTooShort);
    }

    private static FetchSnapshot request(Fetch fetch, long offset, int chunkBytes) {
        int length = (int) Math.min(chunkBytes, fetch.byteCount() - offset);
        return new FetchSnapshot(fetch.snapshot().lastIncluded(), offset, length);
    }

    private Mono<Taken> chunk(Fetch fetch, FetchSnapshot request, PeerRequestSizer size, Duration timeout) {
        return Mono.defer(() -> {
            long askedAt = group.time().nanos();
            return new PeerClient(group, transport, fetch.from().node(), verdict -> {})
                    .call(request, timeout)
                    .map(reply -> new Taken(request, checked(fetch, request, reply)))
                    .doOnNext(taken -> arrived(taken, askedAt, size));
        });
    }

    private static void arrived(Taken taken, long askedAt, PeerRequestSizer size) {
        int length = taken.chunk().bytes().length();
        if (taken.isTooShort()) {
            size.limit(length);
        }
        size.answered(length, askedAt);
        if (size.needsProbe()) {
            size.delayed(askedAt);
        }
    }

    private static SnapshotPiece checked(Fetch fetch, FetchSnapshot request, PeerReply reply) {
        if (reply.from().equals(fetch.from())
                && reply.response() instanceof SnapshotPiece chunk
                && chunk.lastIncluded().equals(request.lastIncluded())
                && chunk.offset() == request.offset()
                && chunk.bytes().length() > 0
                && chunk.bytes().length() <= request.maxBytes()) {
            return chunk;
        }
        throw new PeerException(request + " was answered with " + reply, true, null);
    }
}
