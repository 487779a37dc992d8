package io.github.reactiveraft.core.runtime.internal.role;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.RaftRequest.InstallSnapshot;
import io.github.reactiveraft.api.model.SnapshotMeta;
import io.github.reactiveraft.api.spi.SnapshotReader;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.state.SnapshotCatalog;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * The snapshot that a leader offers to a peer whose next entries are gone (§7). It stays open, and the log behind it is
 * kept, for as long as the peer makes progress, also across a short break. One that makes none, as with a full disk, is
 * offered the newest snapshot instead, or the log would fill this disk too. On the loop only.
 */
final class SnapshotOffer {

    private final GroupContext group;
    private final SnapshotCatalog snapshots;
    private final NodeId peer;
    private @Nullable SnapshotReader reader;
    private ProgressTimeout progress;
    private long logBytesBeforeStall;
    private boolean isOpening;
    private boolean isEnded;

    SnapshotOffer(GroupContext group, SnapshotCatalog snapshots, NodeId peer) {
        this.group = group;
        this.progress = new ProgressTimeout(group);
        this.peer = peer;
        this.snapshots = snapshots;
    }

    /** Announces the offered snapshot, or else the newest one; empty if there is none. */
    Mono<InstallSnapshot> announcement(RaftView view) {
        SnapshotReader open = reader;
        if (open != null) {
            return Mono.just(announcement(view, open));
        }
        SnapshotMeta newest = snapshots.newest();
        if (newest == null || isOpening) {
            return Mono.empty();
        }
        isOpening = true;
        // With cache(), opening completes even if the subscriber cancels: so the reader is always closed.
        return snapshots
                .open(newest)
                .doOnNext(this::opened)
                .doFinally(signal -> isOpening = false)
                .cache()
                .map(opened -> announcement(view, opened));
    }

    private static InstallSnapshot announcement(RaftView view, SnapshotReader snapshot) {
        return new InstallSnapshot(view.term(), view.self(), snapshot.meta(), snapshot.byteCount());
    }

    private void opened(SnapshotReader opened) {
        if (isEnded) {
            snapshots.close(opened);
        } else {
            reader = opened;
            progress = new ProgressTimeout(group);
            snapshots.offered(peer, opened.meta().lastIncluded());
        }
    }

    /** The log behind this index must be kept for the peer; a very high one if no snapshot is offered. */
    long lastIndex() {
        SnapshotReader open = reader;
        return open == null ? Long.MAX_VALUE : open.meta().index();
    }

    /**
     * To be called regularly. A peer that answers may only be waiting for its disk or for a lost chunk, so it keeps the
     * offer until that costs more log than it has fetched.
     *
     * @param logBytes the size of all entries so far
     */
    void withdrawIfStalled(boolean isAnswering, long logBytes) {
        long fetchedBytes = snapshots.fetchedBytes(peer);
        if (reader == null || !progress.hasStalledAt(reader.byteCount() - fetchedBytes)) {
            logBytesBeforeStall = logBytes;
        } else if (!isAnswering || logBytes - logBytesBeforeStall >= fetchedBytes) {
            withdraw();
        }
    }

    /** Nothing is kept for a peer that is down, unless it has a part of the snapshot. */
    void unanswered() {
        if (snapshots.fetchedBytes(peer) == 0) {
            withdraw();
        }
    }

    /** The peer has the snapshot, or will not get it. The next announcement offers the newest one. */
    void withdraw() {
        SnapshotReader open = reader;
        if (open != null) {
            reader = null;
            snapshots.withdrawn(peer);
            snapshots.close(open);
        }
    }

    void end() {
        isEnded = true;
        withdraw();
    }
}
