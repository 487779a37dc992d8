package io.github.reactiveraft.test.chaos.serving;

import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.RaftStatus;
import io.github.reactiveraft.api.Role;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import reactor.core.publisher.Mono;

/**
 * A group as a {@link ServingCheck} sees it.
 *
 * @param name for findings
 * @param members supplies the members that run, without those that are paused or have lost their data
 * @param client in another process
 * @param probe sends a command and a linearizable read, and fails with a {@link RaftException} unless both succeed
 */
public record ServingGroup<C, Q, R>(
        String name,
        Supplier<List<RaftNode<C, Q, R>>> members,
        RaftClient<C, Q, R> client,
        Function<RaftClient<C, Q, R>, Mono<Void>> probe) {

    /** The leader of the latest term that has one. */
    public Optional<RaftStatus> leader() {
        return members.get().stream()
                .map(RaftNode::status)
                .filter(status -> status.role() == Role.LEADER && !status.hasEnded())
                .max(Comparator.comparingLong(RaftStatus::term));
    }
}
