package io.github.reactiveraft.core.runtime.internal.node;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.core.protocol.Event;
import io.github.reactiveraft.core.protocol.Event.HandoverAsked;
import io.github.reactiveraft.core.protocol.Event.HandoverLapsed;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.loop.RaftLoop;
import io.github.reactiveraft.core.runtime.internal.loop.StatusPublisher;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * Closes a node. A leader first hands over its leadership (thesis §3.10): it stops when another node leads, when the
 * chosen successor refuses, and in any case after an election timeout. On the loop only.
 */
final class GracefulShutdown {

    private final GroupContext group;
    private final RaftLoop loop;
    private final StatusPublisher publisher;
    private final Runnable stop;
    private boolean hasBegun;

    GracefulShutdown(GroupContext group, RaftLoop loop, StatusPublisher publisher, Runnable stop) {
        this.group = group;
        this.loop = loop;
        this.publisher = publisher;
        this.stop = stop;
    }

    /**
     * Begins the shutdown. Calls after the first one do nothing.
     *
     * @param successor null for the voter with the longest log
     * @param announcement tells the voters, in case no successor can be asked in time
     */
    void begin(@Nullable NodeId successor, Mono<?> announcement) {
        if (hasBegun) {
            return;
        }
        hasBegun = true;
        boolean isAlone = loop.view().membership().members().size() <= 1;
        if (isAlone || loop.view().role() != Role.LEADER) {
            stop.run();
            return;
        }
        loop.follow(announcement, never -> {});
        loop.step(new HandoverAsked(successor));
        Mono<?> replaced = publisher
                .leaders()
                .filter(change -> change.leader()
                        .filter(leader -> !leader.equals(group.self()))
                        .isPresent())
                .next();
        Mono<Long> late = Mono.delay(group.timing().electionTimeoutMax(), group.loop());
        loop.follow(Mono.firstWithSignal(replaced, late), signal -> loop.execute(stop));
    }

    /** The current role reported this event. */
    void onRoleEvent(Event event) {
        if (hasBegun && event instanceof HandoverLapsed) {
            loop.execute(stop);
        }
    }
}
