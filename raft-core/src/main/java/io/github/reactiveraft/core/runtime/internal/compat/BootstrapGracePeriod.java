package io.github.reactiveraft.core.runtime.internal.compat;

import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.Recovered;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.internal.log.LogCache;
import java.time.Duration;
import reactor.core.publisher.Mono;

/**
 * Decides whether a log is established: in use for so long that a wrong first start would have been noticed. Compares
 * timestamps of entries: restarts do not change them, and a node that does not lead adds none. On the loop only.
 */
public final class BootstrapGracePeriod {

    private static final long ESTABLISHED = Duration.ofMinutes(1).toMillis();
    /** Elections before the first command leave entries without a timestamp; they take less than this. */
    private static final int FIRST_BYTES = 16 * 1024;

    private final LogCache log;
    private final Recovered recovered;
    /** 0 while no entry has one. */
    private long firstTimestamp;

    public BootstrapGracePeriod(LogCache log, Recovered recovered) {
        this.log = log;
        this.recovered = recovered;
    }

    /** Reads the beginning of the log. Runs before the node does, because a snapshot may replace that part later. */
    public Mono<Void> read() {
        boolean isWhole = recovered.base().index() == 0 && recovered.lastIndex() > 0;
        return isWhole
                ? log.fromDisk(1, FIRST_BYTES)
                        .doOnNext(entries -> firstTimestamp = firstTimestamp(entries))
                        .then()
                : Mono.empty();
    }

    /** Whether the timestamps in the log span enough time, or a snapshot has replaced its beginning. */
    public boolean checkEstablished(RaftView view) {
        long last = view.log().lastIndex();
        if (view.log().base().index() > 0) {
            return true;
        }
        for (long index = 1; firstTimestamp == 0 && index <= last && log.hasInMemory(index); ) {
            EntryBatch part = log.partFromMemory(index);
            firstTimestamp = firstTimestamp(part);
            index = part.lastIndex() + 1;
        }
        long latest = log.hasInMemory(last) ? log.partFromMemory(last).timestamp(last) : recovered.lastTimestamp();
        return firstTimestamp > 0 && latest - firstTimestamp >= ESTABLISHED;
    }

    private static long firstTimestamp(EntryBatch entries) {
        long index = entries.firstIndex();
        while (index < entries.lastIndex() && entries.timestamp(index) == 0) {
            index++;
        }
        return entries.timestamp(index);
    }
}
