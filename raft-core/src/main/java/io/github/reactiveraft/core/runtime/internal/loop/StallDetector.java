package io.github.reactiveraft.core.runtime.internal.loop;

import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import java.time.Duration;
import reactor.core.publisher.Mono;

/**
 * Delays that report whether this node stalled meanwhile, as it does while a garbage collector or a hypervisor stops
 * it. After a stall, silence proves nothing: messages that arrived were not read yet, and the other nodes may have been
 * stopped, too. The last heartbeat interval of a delay is a delay of its own, so that after a stall just before the end
 * there is still time to read them.
 */
public final class StallDetector {

    /** How many stalls in a row extend a timeout: a node that is always late must decide in the end, too. */
    public static final int MAX_STALL_EXTENSIONS = 3;

    /** A delay that is late by this part of a heartbeat was a stall; schedulers are less late otherwise. */
    private static final int STALL_PART = 2;

    private final GroupContext group;
    private final Duration heartbeat;

    public StallDetector(GroupContext group) {
        this.group = group;
        this.heartbeat = group.timing().heartbeat();
    }

    /** Completes after a delay without a stall; repeats the delay after a stall, a few times. */
    public Mono<Boolean> delayUnstalled(Duration wait) {
        return delayUnstalled(wait, MAX_STALL_EXTENSIONS);
    }

    private Mono<Boolean> delayUnstalled(Duration wait, int extensionsLeft) {
        return delay(wait)
                .flatMap(stalled ->
                        stalled && extensionsLeft > 0 ? delayUnstalled(wait, extensionsLeft - 1) : Mono.just(stalled));
    }

    /** Emits after the delay, and says whether this node stalled during it. */
    public Mono<Boolean> delay(Duration wait) {
        Duration first = wait.minus(heartbeat);
        return first.isNegative()
                ? delayOnce(wait)
                : delayOnce(first).flatMap(stalled -> stalled ? Mono.just(true) : delayOnce(heartbeat));
    }

    private Mono<Boolean> delayOnce(Duration wait) {
        return Mono.defer(() -> {
            long due = group.time().nanos() + wait.toNanos();
            return Mono.delay(wait, group.loop())
                    .map(waited -> group.time().nanos() - due > heartbeat.toNanos() / STALL_PART);
        });
    }
}
