package io.github.reactiveraft.core.runtime.internal.group;

import io.github.reactiveraft.api.spi.NodeTime;

/** Tells how long numbered work waits, without keeping a time for each piece. Written on the loop, read anywhere. */
public final class Backlog {

    private final NodeTime time;
    private volatile long added;
    private volatile long done;

    /** The piece whose wait is being timed. */
    private long timed;

    private volatile long timedSince;
    private volatile long lastWaitNanos;
    private volatile boolean isEmpty = true;

    Backlog(NodeTime time) {
        this.time = time;
    }

    /** The pieces up to this number wait. */
    public void added(long number) {
        added = number;
        if (isEmpty && added > done) {
            time(0);
            isEmpty = false;
        }
    }

    /** The pieces up to this number are done. */
    public void done(long number) {
        done = number;
        if (done >= added) {
            isEmpty = true;
        } else if (done >= timed) {
            time(time.nanos() - timedSince);
        }
    }

    private void time(long waitedNanos) {
        lastWaitNanos = waitedNanos;
        timed = added;
        timedSince = time.nanos();
    }

    long count() {
        return added - done;
    }

    long waitNanos() {
        return isEmpty ? 0 : Math.max(lastWaitNanos, time.nanos() - timedSince);
    }
}
