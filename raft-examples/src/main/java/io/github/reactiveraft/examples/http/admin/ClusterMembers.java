package io.github.reactiveraft.examples.http.admin;

import io.github.reactiveraft.api.MemberStep;
import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.PlannedStep;
import io.github.reactiveraft.api.RaftAdmin;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.examples.http.RequestQuery;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/** Reads and changes the members through a node of this process. */
final class ClusterMembers {

    /** Short, because a list of nodes without their votes is better than none. */
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private final Supplier<Optional<RaftNode<?, ?, ?>>> nodes;
    private final Scheduler executor;
    private final AtomicReference<@Nullable Members> known = new AtomicReference<>();

    /**
     * @param nodes a node that runs, if there is one
     * @param executor the server's thread
     */
    ClusterMembers(Supplier<Optional<RaftNode<?, ?, ?>>> nodes, Scheduler executor) {
        this.nodes = nodes;
        this.executor = executor;
    }

    /** Who votes; without a leader, as it was known last. */
    Mono<VoterSets> votes() {
        return Mono.justOrEmpty(nodes.get())
                .filter(node -> node.status().leader().isPresent())
                .flatMap(node -> node.admin().members().doOnNext(known::set).then(node.targetMembers()))
                .timeout(TIMEOUT, executor)
                .onErrorComplete()
                .map(target -> new VoterSets(known.get(), target))
                .switchIfEmpty(Mono.fromSupplier(() -> new VoterSets(known.get(), null)));
    }

    /** Changes the members; see {@link RaftAdmin#changeMembers}. */
    Flux<MemberStep> change(WantedMembers to) {
        return through(to, RaftAdmin::changeMembers);
    }

    /** The steps of such a change; see {@link RaftAdmin#planChange}. */
    Flux<PlannedStep> plan(WantedMembers to) {
        return through(to, RaftAdmin::planChange);
    }

    private <T> Flux<T> through(WantedMembers to, BiFunction<RaftAdmin, Members, Flux<T>> call) {
        return Mono.fromSupplier(() ->
                        nodes.get().orElseThrow(() -> new RaftException.Unavailable("No node runs here: start one")))
                .flatMapMany(node -> node.admin()
                        .members()
                        .flatMapMany(now -> call.apply(node.admin(), to.inPlaceOf(now)))
                        .onErrorMap(RaftException.Unavailable.class, failure -> explained(node, failure)))
                .onErrorMap(
                        IllegalArgumentException.class,
                        impossible -> RequestQuery.refused(String.valueOf(impossible.getMessage())));
    }

    /**
     * Without a leader, nothing can be changed; the diagnosis says why there is none. A change that was begun keeps its
     * failure, which says so.
     */
    private static RaftException explained(RaftNode<?, ?, ?> node, RaftException.Unavailable failure) {
        return node.status().leader().isPresent() || !failure.isDefinitelyNotDone()
                ? failure
                : new RaftException.Unavailable(node.diagnosis().sentence());
    }
}
