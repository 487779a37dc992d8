package io.github.reactiveraft.core.runtime.internal.admin;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.RaftResponse.Refused;
import io.github.reactiveraft.core.protocol.Event;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.internal.forwarding.ForwardedAnswers;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.loop.RaftLoop;
import io.github.reactiveraft.core.runtime.internal.loop.StatusPublisher;
import io.github.reactiveraft.core.runtime.internal.peer.MessageType;
import io.github.reactiveraft.core.runtime.internal.peer.PeerClients;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * Transfers the leadership for an operator (thesis §3.10): the caller's node asks the leader, and sees who leads next.
 */
final class TransferRequests {

    /** In election timeouts: one for the successor to be ready, one for its election, and one for messages. */
    private static final int TIMEOUTS = 3;

    private final GroupContext group;
    private final RaftLoop loop;
    private final StatusPublisher publisher;
    private final PeerClients peers;
    private final Supplier<List<NodeId>> ready;
    private final Duration timeout;

    /** The epoch in which a transfer is under way, or 0; on the loop only. */
    private long busyEpoch;

    TransferRequests(
            GroupContext group,
            RaftLoop loop,
            StatusPublisher publisher,
            PeerClients peers,
            Supplier<List<NodeId>> ready) {
        this.group = group;
        this.loop = loop;
        this.publisher = publisher;
        this.peers = peers;
        this.ready = ready;
        this.timeout = group.timing().electionTimeoutMax();
    }

    /** On the loop only. */
    Mono<NodeId> transfer(@Nullable NodeId wanted) {
        RaftView view = loop.view();
        NodeId leader = view.leader();
        if (leader == null) {
            return Mono.error(new RaftException.Unavailable(group.self() + " knows no leader: try again in a moment"));
        }
        if (leader.equals(wanted)) {
            return Mono.just(leader);
        }
        String name = wanted == null ? "" : wanted.value();
        Mono<?> begun = leader.equals(group.self()) ? begin(name) : ask(leader, name);
        return begun.then(publisher
                .leaders()
                .filter(change -> change.term() > view.term())
                .mapNotNull(change -> change.leader().orElse(null))
                .next()
                .timeout(group.handoverTimeout().multipliedBy(TIMEOUTS), Mono.empty(), group.loop())
                .filter(next -> wanted == null ? !next.equals(leader) : next.equals(wanted))
                .switchIfEmpty(Mono.error(
                        () -> rejected((wanted == null ? "The successor" : name) + " was not seen to take over from "
                                + leader + ": look at the cluster's status, and try again"))));
    }

    private Mono<Bytes> ask(NodeId leader, String name) {
        Bytes payload = Bytes.of(name.getBytes(StandardCharsets.UTF_8));
        return peers.client(leader)
                .send(MessageType.TRANSFER.message(payload), timeout.multipliedBy(TIMEOUTS))
                .onErrorMap(failure -> new RaftException.Unavailable(
                        "The leader, " + leader + ", does not answer: " + failure.getMessage()))
                .map(reply -> {
                    if (reply.response() instanceof Refused refused && refused.reason() == Refused.Reason.MALFORMED) {
                        throw rejected("The leader, " + leader
                                + ", must be upgraded: its release hands over only when it is stopped");
                    }
                    return ForwardedAnswers.result(leader, reply.response());
                });
    }

    /** Answers another member once the transfer has begun; from any thread. */
    Mono<Bytes> answer(Bytes successor) {
        return begin(StandardCharsets.UTF_8.decode(successor.buffer()).toString())
                .thenReturn(Bytes.empty());
    }

    /** The leader serves until a successor is ready, so one that is down costs no pause. */
    private Mono<?> begin(String name) {
        return Mono.defer(() -> Mono.just(successors(name)))
                .filter(found -> !found.isEmpty())
                .doOnNext(this::handOver)
                .subscribeOn(group.loop())
                .repeatWhenEmpty(empties -> empties.take(
                                group.handoverTimeout().dividedBy(group.timing().heartbeat()))
                        .delayElements(group.timing().heartbeat(), group.loop()))
                .switchIfEmpty(Mono.error(
                        () -> rejected((name.isEmpty() ? "Every other voter" : name) + " is silent or far behind, so "
                                + group.self() + " goes on leading: try again when it has caught up")));
    }

    /** The best two that are ready. The leader cannot see that the first will decline because its state is behind. */
    private List<NodeId> successors(String name) {
        RaftView view = loop.view();
        if (view.role() != Role.LEADER || view.epoch() == busyEpoch) {
            throw new RaftException.Unavailable(
                    group.self() + " leads no more, or is handing over already: try again in a moment");
        }
        Membership members = view.membership();
        List<NodeId> candidates = members.voters().stream()
                .filter(voter -> !voter.equals(group.self()) && (name.isEmpty() || name.equals(voter.value())))
                .toList();
        if (candidates.isEmpty()) {
            throw rejected(
                    name.isEmpty()
                            ? group.self() + " is the only voter: add another one first"
                            : name + " is no voter: name one of " + members.voters());
        }
        return ready.get().stream().filter(candidates::contains).limit(2).toList();
    }

    /**
     * Hands over to the first successor. After the timeout, the leader asks the second one or goes on leading, whatever
     * has become of the first one and of the caller.
     */
    private void handOver(List<NodeId> successors) {
        long epoch = loop.view().epoch();
        busyEpoch = epoch;
        loop.emit(new Event.HandoverAsked(successors.get(0)));
        group.loop()
                .schedule(
                        () -> {
                            busyEpoch = busyEpoch == epoch ? 0 : busyEpoch;
                            if (!publisher.status().hasEnded()) {
                                loop.emit(new Event.HandoverLapsed(epoch));
                                if (successors.size() > 1
                                        && loop.view().epoch() == epoch
                                        && ready.get().contains(successors.get(1))) {
                                    handOver(successors.subList(1, 2));
                                }
                            }
                        },
                        group.handoverTimeout().toNanos(),
                        TimeUnit.NANOSECONDS);
    }

    private static RaftException rejected(String why) {
        return new RaftException.Rejected(why, null);
    }
}
