package io.github.reactiveraft.recipes;

import io.github.reactiveraft.api.Codec;
import java.util.List;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * The live instances of a service. One whose process dies is gone after its session timeout.
 *
 * @param <T> what an instance says about itself, such as its address; up to 4 KiB
 */
public final class ServiceInstances<T> {

    /** So that their list fits into one answer. */
    private static final int MOST_INSTANCES = 2_048;

    private final LeaseAcquirer leases;
    private final String name;
    private final Codec<T> codec;

    ServiceInstances(LeaseAcquirer leases, String name, Codec<T> codec) {
        this.leases = leases;
        this.name = name;
        this.codec = codec;
    }

    /**
     * Lists the instance until the subscriber cancels, and again after a lost session, but never twice. If 2,048 are
     * listed, it waits until one leaves.
     *
     * @return a lease for each time that it was listed; completes only if that is released
     */
    public Flux<Lease> register(T instance) {
        return Mono.just(instance)
                .flatMap(UserCodeBoundary.calling(own -> EncodedValue.of(codec, own)))
                .map(note -> PermitRules.Permits.listed(name, MOST_INSTANCES, note))
                .zipWhen(listed -> leases.newRegistration(), PermitRules.Permits::ownedBy)
                .flatMapMany(listed ->
                        leases.keep(listed, lease -> Flux.<Lease>never().startWith(lease)))
                .as(UserCodeBoundary::around);
    }

    /** The instances at present, the oldest first. */
    public Mono<List<T>> list() {
        return leases.holders(name)
                .flatMap(UserCodeBoundary.calling(notes -> notes.decode(codec)))
                .as(UserCodeBoundary::around);
    }

    /** The instances now and after changes, also through outages. Changes in quick succession may come as one. */
    public Flux<List<T>> watch() {
        return UserCodeBoundary.around(
                leases.followHolders(name).concatMap(UserCodeBoundary.calling(notes -> notes.decode(codec))));
    }
}
