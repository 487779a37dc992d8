package io.github.reactiveraft.recipes;

import io.github.reactiveraft.api.Codec;
import java.util.List;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * A registry of the live instances of a service, for service discovery. Get it from {@link Recipes#service}. If the
 * process of an instance dies, the instance is removed after its session timeout.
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
     * Registers the instance until the subscriber cancels. If the session is lost, the instance is registered again,
     * but it never appears twice in the list. If 2,048 instances are already registered, this waits until one leaves.
     *
     * @return a lease for each registration; the stream completes only if you release the current lease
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

    /** Reads the registered instances, the oldest first. */
    public Mono<List<T>> list() {
        return leases.holders(name)
                .flatMap(UserCodeBoundary.calling(notes -> notes.decode(codec)))
                .as(UserCodeBoundary::around);
    }

    /**
     * Emits the list of registered instances now, and again when it changes. The stream continues after an outage of
     * the cluster. Changes in quick succession may be combined into one list.
     */
    public Flux<List<T>> watch() {
        return UserCodeBoundary.around(
                leases.followHolders(name).concatMap(UserCodeBoundary.calling(notes -> notes.decode(codec))));
    }
}
