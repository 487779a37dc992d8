package io.github.reactiveraft.core.host.internal;

import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.Erasure;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.model.PeerMessage;
import io.github.reactiveraft.api.model.RaftResponse;
import io.github.reactiveraft.core.host.internal.ErasureMessages.Answer;
import io.github.reactiveraft.core.host.internal.replica.HostedReplica;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.internal.forwarding.ForwardedAnswers;
import io.github.reactiveraft.core.runtime.internal.peer.compat.OlderPeers;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/**
 * The last step of one erasure of a replica. A leader has each host that is no member erase what it has of the group,
 * because any of them may have had a replica (ADR 0088). On the host's loop.
 */
final class GroupErasure {

    /** In election timeouts: how long a host may take beyond its own wait, and how often it must be seen to be up. */
    private static final int SPARE_TIMEOUTS = 2;

    private final HostErasure own;
    private final Supplier<RaftView> catalog;
    private final CatalogSync sync;
    private final HostHeartbeats heartbeats;
    private final HostedReplica replica;
    private final HostParts parts;
    private final Scheduler loop;

    /** The hosts that were not asked, because they are members of the group. */
    private final Set<NodeId> members = new TreeSet<>();

    GroupErasure(
            HostErasure own,
            Supplier<RaftView> catalog,
            CatalogSync sync,
            HostHeartbeats heartbeats,
            HostedReplica replica) {
        this.own = own;
        this.catalog = catalog;
        this.sync = sync;
        this.heartbeats = heartbeats;
        this.replica = replica;
        this.parts = own.parts();
        this.loop = own.loop().scheduler();
    }

    Mono<Erasure> complete(Erasure ofReplica) {
        return own.directoriesWithoutOwner()
                .flatMapIterable(leftovers -> leftovers)
                .concatWith(replica.view().role() == Role.LEADER ? ofOtherHosts() : Flux.empty())
                .collectSortedList()
                .map(leftovers -> HostErasure.extended(ofReplica, leftovers).withMembers(members));
    }

    /** The leftovers on other hosts. It needs the latest catalog, as an older one may lack such a host. */
    private Flux<String> ofOtherHosts() {
        Duration pause = parts.timing().heartbeat();
        return sync.latest()
                .repeatWhenEmpty(behind -> behind.delayElements(pause, loop))
                .take(timeouts(HostErasure.WAIT_TIMEOUTS), loop)
                .onErrorComplete(RaftException.class)
                .publishOn(loop)
                .hasElement()
                .flatMapMany(isCurrent -> isCurrent
                        ? Flux.fromIterable(catalog.get().membership().members().keySet())
                                .flatMap(this::leftoversOf)
                        : Flux.just("It cannot ask the hosts that may have had a replica, because the catalog does not"
                                + " answer: see 'raft diagnose', and erase again later"));
    }

    /** The leftovers on one host. It waits while that has a replica which is about to join, or to be deleted. */
    private Flux<String> leftoversOf(NodeId host) {
        return own.awaitUntil(Mono.defer(() -> askUnlessMember(host)), answer -> !answer.hasReplica())
                .flatMapIterable(Answer::leftovers)
                .map(leftover -> "The host " + host + " may have data of this group. " + leftover);
    }

    private Mono<Answer> askUnlessMember(NodeId host) {
        if (host.equals(parts.self()) || replica.view().membership().hasMember(host)) {
            members.add(host);
            return Mono.just(new Answer(false, List.of()));
        }
        ClusterIdentity cluster = Objects.requireNonNull(catalog.get().binding().bound());
        PeerMessage question = ErasureMessages.encode(
                new ErasureMessages.Request(cluster.id(), replica.group().name()));
        Mono<Answer> silence = Mono.delay(timeouts(SPARE_TIMEOUTS), loop)
                .repeat(HostErasure.WAIT_TIMEOUTS / SPARE_TIMEOUTS)
                .takeWhile(waited -> heartbeats.reports().containsKey(host))
                .then(Mono.just(failed("It does not answer: start it, or remove it and delete its directory")));
        return Mono.defer(() -> parts.transport().peer(host).send(question))
                .map(reply -> answerIn(host, reply.response()))
                .onErrorResume(failure -> Mono.just(failed("It cannot be asked (" + failure.getMessage()
                        + "): start it, or remove it and delete its directory")))
                .or(silence)
                .publishOn(loop);
    }

    private static Answer answerIn(NodeId host, RaftResponse response) {
        if (OlderPeers.isUnknown(response)) {
            return failed("Its release cannot erase that: upgrade it");
        }
        try {
            return ErasureMessages.answer(ForwardedAnswers.result(host, response));
        } catch (RaftException refused) {
            return failed(refused.getMessage() + ": see 'raft diagnose', and erase again later");
        }
    }

    private static Answer failed(String why) {
        return new Answer(false, List.of(why));
    }

    private Duration timeouts(int count) {
        return parts.timing().electionTimeoutMax().multipliedBy(count);
    }
}
