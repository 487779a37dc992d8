package io.github.reactiveraft.core.runtime.internal.state;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.StorageHealth;
import io.github.reactiveraft.api.model.SnapshotMeta;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.loop.RaftLoop;
import io.github.reactiveraft.core.runtime.internal.loop.StatusPublisher;
import reactor.core.publisher.Mono;

/** Snapshots that somebody asks for. Those who ask at the same time share one. */
public record SnapshotRequests(
        GroupContext group,
        RaftLoop loop,
        StatusPublisher publisher,
        Applier<?, ?> applier,
        SnapshotTaker taker,
        SnapshotCatalog catalog) {

    /** An adopted snapshot with everything that is applied at the subscription; answers on the loop. */
    public Mono<SnapshotMeta> ofPresentState() {
        return Mono.defer(() -> {
                    long index = applier.lastApplied();
                    long failureCount = taker.failureCount();
                    return Mono.defer(() -> adopted(index, failureCount))
                            .repeatWhenEmpty(empties ->
                                    empties.delayElements(group.timing().heartbeat(), group.loop()));
                })
                .subscribeOn(group.loop());
    }

    /** Empty if there is none yet; then one is begun, unless another one is under way. */
    private Mono<SnapshotMeta> adopted(long index, long failureCount) {
        SnapshotMeta newest = catalog.newest();
        if (newest != null && newest.index() >= index) {
            if (newest.index() >= applier.lastApplied()) {
                taker.onStateCovered();
            }
            return Mono.just(newest);
        }
        if (index == 0) {
            return Mono.error(new RaftException.Rejected(
                    group.self() + " has no snapshot, and has applied nothing since it started, because only a leader"
                            + " can tell it what is committed: ask another member, or see 'raft log unsafe-recover'",
                    null));
        }
        StorageHealth disk = publisher.status().storage();
        if (taker.failureCount() > failureCount || !disk.isWritable()) {
            String why = disk.isWritable() ? taker.lastFailure() : "its disk is " + disk;
            return Mono.error(new RaftException.Rejected(
                    group.self() + " cannot take a snapshot (" + why + "): fix that, or ask another member", null));
        }
        if (applier.isInBlockingBatch()) {
            taker.takeAfterNextSlice();
        } else if (applier.lastApplied() > loop.view().log().base().index()) {
            // Otherwise a leader's snapshot is about to replace the state.
            taker.takeAt(applier.lastApplied());
        }
        return Mono.empty();
    }
}
