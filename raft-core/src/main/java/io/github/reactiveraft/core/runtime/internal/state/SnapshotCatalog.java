package io.github.reactiveraft.core.runtime.internal.state;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.RaftRequest.FetchSnapshot;
import io.github.reactiveraft.api.model.RaftResponse;
import io.github.reactiveraft.api.model.RaftResponse.Refused;
import io.github.reactiveraft.api.model.RaftResponse.SnapshotPiece;
import io.github.reactiveraft.api.model.SnapshotMeta;
import io.github.reactiveraft.api.spi.SnapshotReader;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.core.internal.files.FileSnapshotReader;
import io.github.reactiveraft.core.internal.files.FileSnapshotStorage;
import io.github.reactiveraft.core.replicated.Replica;
import io.github.reactiveraft.core.runtime.IoLane;
import io.github.reactiveraft.core.runtime.StorageFailures;
import io.github.reactiveraft.core.runtime.internal.files.FileStore;
import io.github.reactiveraft.core.runtime.internal.files.MachineFiles;
import io.github.reactiveraft.core.runtime.internal.group.FailingTasks;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.group.GroupStorage;
import io.github.reactiveraft.core.runtime.internal.loop.Throttle;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * The adopted snapshots (§7): restores this node's state from the newest one, and reads their images, part by part, for
 * peers. Each chunk or part is a task of its own on the io thread, between the log's writes.
 */
public final class SnapshotCatalog {

    /** A peer has up to {@link FetchWindow#MAX_COUNT} requests under way: this is enough for eight peers together. */
    private static final int MAX_WAITING = 512;

    private static final Logger LOG = LoggerFactory.getLogger(SnapshotCatalog.class);

    private final GroupContext group;
    private final GroupStorage storage;
    private final SnapshotVerifier verifier;
    private final DigestVoiding voiding;
    private final Throttle throttle;
    private final AtomicInteger waitingCount = new AtomicInteger();

    /** For each peer that has an offer, its request with the highest offset. */
    private final Map<NodeId, FetchSnapshot> furthest = new ConcurrentSkipListMap<>();

    private final boolean hadOneAtStart;
    private @Nullable SnapshotMeta newest;
    private final FailingTasks.Task serving;

    /** @param throttle for the parts of all peers together */
    public SnapshotCatalog(GroupContext group, GroupStorage storage, @Nullable SnapshotMeta newest, Throttle throttle) {
        this.group = group;
        this.storage = storage;
        this.newest = newest;
        this.hadOneAtStart = newest != null;
        this.throttle = throttle;
        this.serving = group.failing().retriedTask();
        this.voiding = new DigestVoiding(group, storage);
        this.verifier =
                new SnapshotVerifier(Math.max(1, group.settings().members().size() - 1), this::readThrough);
    }

    public SnapshotVerifier verifier() {
        return verifier;
    }

    public DigestVoiding voiding() {
        return voiding;
    }

    /** On the loop only. */
    public void adopted(SnapshotMeta snapshot) {
        newest = snapshot;
    }

    /** Whether this node has started from a snapshot, and so has not replayed the entries before it. */
    public boolean hadOneAtStart() {
        return hadOneAtStart;
    }

    /** The newest adopted snapshot, or null; on the loop only. */
    @Nullable
    public SnapshotMeta newest() {
        return newest;
    }

    /** Restores the state, and completes on the loop. Fails if the snapshot is unreadable or the replica fails. */
    public Mono<Void> restore(SnapshotMeta snapshot, Replica<?, ?> replica) {
        // Tries again until it can be opened, because the node is of no use without its state.
        Mono<SnapshotReader> opened = new IoLane(storage.io())
                .untilThereIsRoom(
                        () -> storage.log()
                                .snapshots()
                                .open(snapshot.lastIncluded())
                                .orElseThrow(() -> new IllegalStateException(snapshot + " is in force, but not there")),
                        group.loop(),
                        full -> LOG.warn("node={} waits to restore its state: {}", group.logName(), full.getMessage()));
        return Mono.usingWhen(
                        opened,
                        reader -> Mono.defer(() -> restore(reader, replica))
                                .onErrorMap(thrown -> new IllegalStateException(
                                        "The state of " + snapshot + " could not be restored: " + thrown, thrown)),
                        reader -> storage.runOnIo(reader::close))
                .then(voiding.attempt())
                .publishOn(group.loop());
    }

    private Mono<Void> restore(SnapshotReader reader, Replica<?, ?> replica) {
        Flux<ByteBuffer> chunks = group.host().admitState(chunks(reader).map(Bytes::buffer), reader.byteCount());
        FileSnapshotReader files = reader instanceof FileSnapshotReader own ? own : null;
        FileStore store = group.files().store().orElse(null);
        if (store == null) {
            return group.threads()
                    .restore(
                            files == null
                                    ? chunks
                                    : chunks.concatWith(group.files().toStream(files)),
                            replica::restore);
        }
        return group.threads()
                .restore(
                        chunks,
                        all -> replica.restore(
                                all, state -> files == null ? store.restore(state) : state.then(store.restore(files))));
    }

    /** The node stops. If damaged files are the cause, its next start finds them. */
    public Mono<Void> checkAtNextStart() {
        return group.files().store().isEmpty()
                ? Mono.empty()
                : storage.runOnIo(() -> {
                    if (storage.log().snapshots() instanceof FileSnapshotStorage files) {
                        files.checkAtNextStart();
                    }
                });
    }

    /** Reads a snapshot from start to end. Empty if it is gone, or cannot be opened now; fails if it is damaged. */
    private Mono<EntryId> readThrough(EntryId lastIncluded) {
        return Mono.usingWhen(
                storage.onIo(() -> storage.log().snapshots().open(lastIncluded))
                        .onErrorResume(StorageFailures::isPassing, failure -> Mono.just(Optional.empty()))
                        .flatMap(Mono::justOrEmpty),
                reader -> chunks(reader)
                        .then(
                                reader instanceof FileSnapshotReader files
                                        ? MachineFiles.verify(files, name -> true, new IoLane(storage.io()))
                                        : Mono.empty())
                        .thenReturn(lastIncluded)
                        .onErrorComplete(StorageFailures::isPassing),
                reader -> storage.runOnIo(reader::close));
    }

    /** Reads chunk by chunk. Puts a damaged snapshot aside before it fails, so that the next start does without it. */
    private Flux<Bytes> chunks(SnapshotReader reader) {
        return storage.onIo(() -> reader instanceof FileSnapshotReader files ? files.nextOfSessions() : reader.next())
                .onErrorResume(
                        StorageFailures::isDamage,
                        damage -> storage.runOnIo(() -> storage.log()
                                        .snapshots()
                                        .putAside(reader.meta().lastIncluded()))
                                .then(Mono.error(damage)))
                .repeat()
                .takeWhile(chunk -> chunk.length() > 0);
    }

    /**
     * Opens a snapshot for a peer; the caller closes it. Empty if it is gone, or cannot be opened now. Answers on the
     * loop; fails if the disk does.
     */
    public Mono<SnapshotReader> open(SnapshotMeta snapshot) {
        return storage.onIo(() -> opened(snapshot.lastIncluded()))
                .onErrorResume(StorageFailures::isPassing, failure -> {
                    warn(failure);
                    return Mono.just(Optional.empty());
                })
                .publishOn(group.loop())
                .flatMap(Mono::justOrEmpty);
    }

    private Optional<SnapshotReader> opened(EntryId lastIncluded) {
        return storage.log().snapshots().open(lastIncluded);
    }

    private void warn(Throwable unreadable) {
        serving.failed("cannot read a snapshot for a peer: " + unreadable.getMessage(), unreadable);
    }

    /** Closes a reader later; nobody waits for it. */
    public void close(SnapshotReader reader) {
        try {
            storage.io().schedule(reader::close);
        } catch (RejectedExecutionException ended) {
            LOG.debug("The storage was closed before a snapshot was", ended);
        }
    }

    /** Begins to follow how far a peer gets with a snapshot. */
    public void offered(NodeId peer, EntryId snapshot) {
        furthest.put(peer, new FetchSnapshot(snapshot, 0, 1));
    }

    public void withdrawn(NodeId peer) {
        furthest.remove(peer);
    }

    /** A peer asks for a chunk; from any thread. */
    public void asked(NodeId peer, FetchSnapshot request) {
        furthest.computeIfPresent(
                peer,
                (node, known) ->
                        request.lastIncluded().equals(known.lastIncluded()) && request.offset() > known.offset()
                                ? request
                                : known);
    }

    public long fetchedBytes(NodeId peer) {
        FetchSnapshot request = furthest.get(peer);
        return request == null ? 0 : request.offset();
    }

    /** Answers a peer; from any thread. If the disk fails, the peer is told so, and asks again. */
    public Mono<RaftResponse> chunk(FetchSnapshot request) {
        return Mono.defer(() -> {
            if (waitingCount.incrementAndGet() > MAX_WAITING) {
                waitingCount.decrementAndGet();
                return Mono.just(new Refused(Refused.Reason.OVERLOADED, MAX_WAITING + " chunks are requested"));
            }
            return storage.onIo(() -> {
                        try {
                            return read(request);
                        } finally {
                            // This runs even if the request was cancelled.
                            waitingCount.decrementAndGet();
                        }
                    })
                    .flatMap(this::paced);
        });
    }

    private Mono<RaftResponse> paced(RaftResponse response) {
        int byteCount = response instanceof SnapshotPiece part ? part.bytes().length() : 0;
        return throttle.pauseAfter(byteCount).thenReturn(response);
    }

    private RaftResponse read(FetchSnapshot request) {
        int most = Math.min(request.maxBytes(), group.limits().batchBytes());
        try {
            Optional<SnapshotReader> found = opened(request.lastIncluded());
            if (found.isEmpty() || request.offset() > found.get().byteCount()) {
                found.ifPresent(SnapshotReader::close);
                return new Refused(Refused.Reason.GONE, "There is no such chunk of " + request.lastIncluded());
            }
            if (request.offset() == 0) {
                verifier.fetchBegun(request.lastIncluded());
            }
            SnapshotReader reader = found.get();
            try {
                return new SnapshotPiece(
                        request.lastIncluded(), request.offset(), reader.image(request.offset(), most));
            } finally {
                reader.close();
            }
        } catch (StorageException unreadable) {
            warn(unreadable);
            group.files().inspect(unreadable);
            Refused.Reason reason =
                    StorageFailures.isPassing(unreadable) ? Refused.Reason.OVERLOADED : Refused.Reason.GONE;
            return new Refused(reason, String.valueOf(unreadable.getMessage()));
        }
    }
}
