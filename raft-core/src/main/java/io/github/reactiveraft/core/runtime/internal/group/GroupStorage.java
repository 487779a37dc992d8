package io.github.reactiveraft.core.runtime.internal.group;

import io.github.reactiveraft.api.spi.LogStorage;
import io.github.reactiveraft.core.internal.files.WatchedDirectory;
import io.github.reactiveraft.core.runtime.IoLane;
import io.github.reactiveraft.core.runtime.NodeParts;
import java.time.Duration;
import java.util.function.Supplier;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/**
 * The log of a group, and the thread on which to use it. The host opens and closes it.
 *
 * @param log its calls block, so they belong in {@link #onIo} or {@link #runOnIo}
 * @param io runs one task at a time
 */
public record GroupStorage(LogStorage log, Scheduler io) {

    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(2);

    public static GroupStorage of(NodeParts parts) {
        return new GroupStorage(parts.storage(), parts.io());
    }

    /** Runs file work on the io thread and answers there; never interrupts it. */
    public <T> Mono<T> onIo(Supplier<T> work) {
        return new IoLane(io).call(work);
    }

    /** Fails, on the loop, when files of the log are gone. It emits nothing, and never completes. */
    public Mono<Void> lostFiles(GroupContext group) {
        return log instanceof WatchedDirectory directory && directory.isWatched()
                ? Mono.delay(CHECK_INTERVAL, group.pausable().loop())
                        .then(runOnIo(directory::requireFiles))
                        .repeat()
                        .then()
                        .publishOn(group.loop())
                : Mono.never();
    }

    /** Like {@link #onIo}, for work without a result. */
    public Mono<Void> runOnIo(Runnable work) {
        return new IoLane(io).run(work);
    }
}
