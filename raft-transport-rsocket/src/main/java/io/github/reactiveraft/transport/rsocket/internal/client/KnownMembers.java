package io.github.reactiveraft.transport.rsocket.internal.client;

import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.transport.rsocket.internal.connection.Endpoint;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * Where a client finds the members: at the seeds at first, then where the leader says that they are. So the client goes
 * on when all seeds have been replaced. Changed by one thread, read by any.
 */
final class KnownMembers {

    private final List<Endpoint> seeds;
    private final Sinks.Many<List<Endpoint>> reported = Sinks.many().replay().latest();
    private volatile List<Endpoint> all;
    private volatile List<Endpoint> candidates;
    private volatile List<Endpoint> readers;
    private List<Endpoint> present = List.of();
    private List<Endpoint> outsiders = List.of();
    private long version;
    private volatile boolean isSeedConfirmed;

    /** @param seeds one or more */
    KnownMembers(List<Endpoint> seeds) {
        this.seeds = seeds.stream().distinct().toList();
        this.all = this.seeds;
        this.candidates = this.seeds;
        this.readers = this.seeds;
    }

    /** Never empty. The seeds that are no members any more come last: they are asked if nobody else answers. */
    List<Endpoint> all() {
        return all;
    }

    /** Those to send requests to: all but the nodes that are known to be no members, unless no others are left. */
    List<Endpoint> candidates() {
        return candidates;
    }

    /**
     * Takes the result of a survey.
     *
     * @param found members, perhaps at the single addresses of a seed's name
     * @param others nodes that are no members of the client's cluster
     */
    void onSurveyed(List<Endpoint> found, List<Endpoint> others) {
        outsiders = others;
        setAll(union(union(present, seeds), found));
    }

    /** The members of the last cluster tell nothing about the next one. */
    void forget() {
        present = List.of();
        readers = seeds;
        isSeedConfirmed = false;
    }

    private void setAll(List<Endpoint> latest) {
        List<Endpoint> inside =
                latest.stream().filter(one -> !outsiders.contains(one)).toList();
        all = latest;
        candidates = inside.isEmpty() ? latest : inside;
        reported.tryEmitNext(present);
    }

    /**
     * Those that share reads: voters, and learners among the seeds. Only the seeds, if the members name none of them:
     * then clients reach members at other addresses than members reach each other.
     */
    List<Endpoint> readers() {
        return readers;
    }

    /** Returns whether something is new. */
    boolean update(Members members) {
        List<Endpoint> voters = endpoints(members, members.voters());
        List<Endpoint> learners = endpoints(members, members.learners());
        present = union(voters, learners);
        if (version != 0 && version != members.version()) {
            // One of them may have been added.
            outsiders = List.of();
        }
        version = members.version();
        isSeedConfirmed = isSeedConfirmed || seeds.stream().anyMatch(present::contains);
        if (isSeedConfirmed) {
            List<Endpoint> sharing =
                    union(voters, learners.stream().filter(seeds::contains).toList());
            readers = sharing.isEmpty() ? seeds : sharing;
        }
        List<Endpoint> latest = union(present, seeds);
        boolean isNew = !Set.copyOf(latest).equals(Set.copyOf(all));
        setAll(latest);
        return isNew;
    }

    static List<Endpoint> endpoints(Members members, Collection<NodeId> names) {
        return names.stream()
                .map(name -> endpoint(members.addresses().get(name)))
                .filter(Objects::nonNull)
                .toList();
    }

    /** An address that this release does not understand is no reason to forget the others. */
    private static @Nullable Endpoint endpoint(@Nullable String address) {
        try {
            return address == null ? null : Endpoint.toReach(address);
        } catch (IllegalArgumentException unusable) {
            return null;
        }
    }

    private static List<Endpoint> union(List<Endpoint> first, List<Endpoint> second) {
        Set<Endpoint> union = new LinkedHashSet<>(first);
        union.addAll(second);
        return List.copyOf(union);
    }

    /** Completes when there is more than one. */
    Mono<Void> several() {
        return Flux.concat(Mono.fromSupplier(this::all), reported.asFlux().map(any -> all))
                .filter(known -> known.size() > 1)
                .next()
                .then();
    }

    /** Completes when this is no member any more. It gets no changes from then on, though it may still answer. */
    Mono<Void> left(Endpoint member) {
        return reported.asFlux()
                .skipUntil(told -> told.contains(member))
                .filter(told -> !told.contains(member))
                .next()
                .then();
    }
}
