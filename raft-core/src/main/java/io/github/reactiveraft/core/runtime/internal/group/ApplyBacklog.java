package io.github.reactiveraft.core.runtime.internal.group;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Keeps the log of a follower from filling its disk while its state machine is slower than the leader's. The follower
 * then takes entries only as fast as it applies them. For any thread.
 */
public final class ApplyBacklog {

    private static final int MAX_SNAPSHOT_INTERVALS = 4;

    private final GroupContext group;

    /** The most entries that have waited since it fell behind, and the bytes that it has taken at such peaks. */
    private final AtomicLong longest = new AtomicLong();

    private final AtomicLong bytesWhileBehind = new AtomicLong();

    public ApplyBacklog(GroupContext group) {
        this.group = group;
    }

    /** Whether entries of this size may be taken. */
    public boolean admits(int byteCount) {
        Backlog commands =
                group.threads() instanceof BlockingThreads threads ? threads.commandsUnlessRestoring() : null;
        if (commands == null
                || commands.waitNanos() <= group.timing().electionTimeoutMax().toNanos()) {
            longest.set(0);
            bytesWhileBehind.set(0);
            return true;
        }
        long count = commands.count();
        if (count < longest.getAndAccumulate(count, Math::max)) {
            return true;
        }
        return bytesWhileBehind.addAndGet(byteCount) / MAX_SNAPSHOT_INTERVALS
                <= group.settings().snapshots().byteCount();
    }
}
