package io.github.reactiveraft.recipes;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.session.SubscriberHooks;
import java.util.Optional;
import java.util.function.Function;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Elects one of the application's processes: the one that has waited longest. It is not the cluster's own leader. */
public final class LeaderLatch {

    private final LeaseAcquirer leases;
    private final String name;

    LeaderLatch(LeaseAcquirer leases, String name) {
        this.leases = leases;
        this.name = name;
    }

    /**
     * Joins the election, and runs the work while this candidate leads. If the lease is lost or revoked, the work is
     * cancelled, and the candidate joins it again. It steps down for good when the work ends, the lease is released or
     * the subscriber cancels.
     *
     * @param candidate what {@link #leader} tells others, such as an address; up to 4 KiB
     * @param work called for each time that the candidate leads
     */
    public <T> Flux<T> lead(String candidate, Function<Lease, ? extends Publisher<T>> work) {
        return Flux.defer(() -> leases.keep(
                        PermitRules.Permits.listed(name, 1, EncodedValue.of(Codec.utf8(), candidate)),
                        lease -> SubscriberHooks.restoredFor(work.apply(lease))))
                .as(UserCodeBoundary::around);
    }

    /** The candidate that leads; empty if none does. To act as the leader, use {@link #lead} instead. */
    public Mono<String> leader() {
        return leases.holders(name)
                .flatMap(notes -> Mono.justOrEmpty(first(notes)))
                .as(UserCodeBoundary::around);
    }

    /** The leader now and after changes, also through outages. A leader of a moment may be skipped. */
    public Flux<Optional<String>> leaders() {
        return UserCodeBoundary.around(leases.followHolders(name).map(LeaderLatch::first));
    }

    private static Optional<String> first(PermitRules.Notes notes) {
        return notes.decode(Codec.utf8()).stream().findFirst();
    }
}
