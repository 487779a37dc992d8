package io.github.reactiveraft.core.runtime.internal.log;

import static reactor.core.publisher.Sinks.EmitFailureHandler.FAIL_FAST;

import io.github.reactiveraft.api.StorageHealth;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.core.protocol.Event.DiskStalled;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * Tracks whether the disk takes writes; a slow disk counts as healthy. It has stalled if writes wait and none has
 * finished for a while. It is full if it has no room or no file descriptors left. A node that cannot write cannot
 * commit, so it neither leads nor starts an election until the disk works again. On the loop only.
 */
public final class DiskHealth {

    private static final Logger LOG = LoggerFactory.getLogger(DiskHealth.class);

    /** A write is no stall until it has taken so many times as long as the one just before it. */
    private static final int BUSY_FACTOR = 5;

    private final GroupContext group;
    private final Sinks.Many<StorageHealth> changes = Sinks.many().multicast().directBestEffort();
    private StorageHealth health = StorageHealth.OK;
    private long unfinishedCount;
    /** When a write last finished, or the first of those that wait was queued. */
    private long progressAt;

    public DiskHealth(GroupContext group) {
        this.group = group;
    }

    /** A write was queued. */
    public void writing() {
        if (unfinishedCount++ == 0) {
            progressAt = group.time().nanos();
        }
    }

    public void written(int count) {
        unfinishedCount -= count;
        progressAt = group.time().nanos();
        if (health != StorageHealth.OK) {
            LOG.info("node={} storage={}: the disk takes writes again", group.logName(), StorageHealth.OK);
            become(StorageHealth.OK);
        }
    }

    /** The disk had no room for the oldest write. */
    public void full(StorageException cause) {
        if (health != StorageHealth.FULL) {
            become(StorageHealth.FULL);
            LOG.warn(
                    "node={} storage={}: it takes no entries and does not lead until there is room: {}",
                    group.logName(),
                    health,
                    cause.getMessage());
        }
    }

    /** Updates the health; logs a warning if the disk has stalled. */
    StorageHealth check() {
        if (health == StorageHealth.OK && hasStalled()) {
            become(StorageHealth.STALLED);
            LOG.warn(
                    "node={} storage={}: no write was finished for {}, {} wait; it does not lead until the disk works"
                            + " again: check the device and what else uses it",
                    group.logName(),
                    health,
                    group.timing().diskStall(),
                    unfinishedCount);
        }
        return health;
    }

    private void become(StorageHealth now) {
        health = now;
        changes.emitNext(now, FAIL_FAST);
    }

    /** Emits the health whenever it changes. Polls the disk, because no event signals a stall. */
    public Flux<StorageHealth> changes() {
        return changes.asFlux().mergeWith(polls().then(Mono.empty()));
    }

    private Flux<StorageHealth> polls() {
        return Flux.interval(group.timing().electionTimeoutMin().dividedBy(2), group.loop())
                .onBackpressureDrop()
                .map(tick -> check());
    }

    /** Whether queued writes finish, even if slowly. */
    public boolean isMoving() {
        return health == StorageHealth.OK && !hasStalled();
    }

    /** Emits once, when the disk stops taking writes under this leader. */
    public Mono<DiskStalled> watch(RaftView view) {
        return polls().filter(latest -> latest != StorageHealth.OK).next().map(latest -> new DiskStalled(view.epoch()));
    }

    /**
     * Whether a write is overdue. It gets more time if the write just before took long: the disk is then slow or
     * overloaded, and this write may be larger, or on a host be waiting behind those of other groups.
     */
    private boolean hasStalled() {
        long stall = group.timing().diskStall().toNanos();
        long before = Math.min(stall, group.speed().lastWriteNanos(progressAt - stall / BUSY_FACTOR));
        return unfinishedCount > 0 && group.time().nanos() - progressAt >= Math.max(stall, BUSY_FACTOR * before);
    }
}
