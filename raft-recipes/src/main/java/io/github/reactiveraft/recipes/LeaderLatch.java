package io.github.reactiveraft.recipes;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.session.SubscriberHooks;
import java.util.Optional;
import java.util.function.Function;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Leader election among the processes of your application. Get it from {@link Recipes#leaderLatch}. The candidate that
 * has waited longest becomes the leader. This is unrelated to the Raft leader of the cluster.
 */
public final class LeaderLatch {

    private final LeaseAcquirer leases;
    private final String name;

    LeaderLatch(LeaseAcquirer leases, String name) {
        this.leases = leases;
        this.name = name;
    }

    /**
     * Joins the election, and runs the work while this candidate leads. If the lease is lost or revoked, the work is
     * cancelled, and the candidate rejoins the election. It steps down for good when the work ends, the lease is
     * released or the subscriber cancels.
     *
     * @param candidate the text that {@link #leader} reports for this candidate, such as an address; up to 4 KiB
     * @param work is called each time that the candidate becomes the leader
     */
    public <T> Flux<T> lead(String candidate, Function<Lease, ? extends Publisher<T>> work) {
        return Flux.defer(() -> leases.keep(
                        PermitRules.Permits.listed(name, 1, EncodedValue.of(Codec.utf8(), candidate)),
                        lease -> SubscriberHooks.restoredFor(work.apply(lease))))
                .as(UserCodeBoundary::around);
    }

    /**
     * Reads which candidate is the leader, and completes empty if there is none. To act as the leader, use
     * {@link #lead} instead.
     */
    public Mono<String> leader() {
        return leases.holders(name)
                .flatMap(notes -> Mono.justOrEmpty(first(notes)))
                .as(UserCodeBoundary::around);
    }

    /**
     * Emits the current leader, and then each new one; an empty Optional means that there is none. The stream continues
     * after an outage of the cluster. It may skip a candidate that was the leader only briefly.
     */
    public Flux<Optional<String>> leaders() {
        return UserCodeBoundary.around(leases.followHolders(name).map(LeaderLatch::first));
    }

    private static Optional<String> first(PermitRules.Notes notes) {
        return notes.decode(Codec.utf8()).stream().findFirst();
    }
}
