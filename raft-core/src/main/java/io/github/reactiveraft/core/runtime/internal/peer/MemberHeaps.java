package io.github.reactiveraft.core.runtime.internal.peer;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.RaftResponse.Forwarded;
import io.github.reactiveraft.api.spi.PeerReply;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.group.HeapAccount;
import io.github.reactiveraft.core.runtime.internal.group.ProcessHeap.Grant;
import java.nio.ByteBuffer;
import java.util.SortedMap;
import java.util.TreeMap;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Keeps a leader within the memory budgets of all members, which it asks once in an election timeout. The last answer
 * of a member that is down still counts, since it will have to catch up. A release that does not know the question sets
 * no limit. On hosts, the heartbeats between them tell the same for all groups at once. On the loop only.
 */
public final class MemberHeaps {

    private static final int ANSWER_BYTES = 3 * Long.BYTES + 1;

    private final GroupContext group;
    private final PeerClients peers;
    private final SortedMap<NodeId, Told> answers = new TreeMap<>();

    /** @param usedBytes includes the state, unless that is on disk */
    private record Told(long budgetBytes, long usedBytes, long stateBytes, boolean isOnDisk) {

        /** What is left when the member has caught up with the leader. */
        Grant grant(long leaderBytes) {
            return isOnDisk
                    ? Grant.of(budgetBytes, usedBytes).onDisk()
                    : Grant.of(budgetBytes, usedBytes + Math.max(0, leaderBytes - stateBytes));
        }

        /** The state of a member that does not answer will have the size of the leader's. */
        Told outdated() {
            return isOnDisk ? this : new Told(budgetBytes, usedBytes - stateBytes, 0, false);
        }
    }

    public MemberHeaps(GroupContext group, PeerClients peers) {
        this.group = group;
        this.peers = peers;
    }

    /** The answer to {@link MessageType#HEAP}; from any thread. */
    public static Bytes answer(HeapAccount own) {
        return Bytes.copyOf(ByteBuffer.allocate(ANSWER_BYTES)
                .putLong(own.process().budgetBytes())
                .putLong(own.process().usedBytes())
                .putLong(own.stateBytes())
                .put((byte) (own.isOnDisk() ? 1 : 0))
                .flip());
    }

    /** Its elements mean nothing. */
    public Flux<?> run(Flux<RaftView> milestones) {
        if (group.host().isShared() || !group.heap().isUsed()) {
            return Flux.empty();
        }
        Flux<Long> rounds = Mono.defer(this::askAll)
                .then(Mono.delay(group.timing().electionTimeoutMax(), group.loop()))
                .repeat()
                .doFirst(() -> group.heap().grant(null));
        return milestones
                .map(view -> view.role() == Role.LEADER)
                .distinctUntilChanged()
                .switchMap(leads ->
                        leads ? rounds : Mono.fromRunnable(() -> group.heap().grant(Grant.UNLIMITED)));
    }

    private Mono<Void> askAll() {
        answers.replaceAll((member, told) -> told.outdated());
        return Flux.fromIterable(peers.members())
                .flatMap(peer -> ask(peer).doOnNext(told -> answers.put(peer.id(), told)))
                .then(Mono.fromRunnable(this::grant));
    }

    private Mono<Told> ask(PeerClient peer) {
        return peer.ask(MessageType.HEAP.message(), group.timing().electionTimeoutMin())
                .map(PeerReply::response)
                .ofType(Forwarded.class)
                .map(answer -> answer.payload().buffer())
                .filter(in -> in.remaining() >= ANSWER_BYTES)
                .map(in -> new Told(in.getLong(), in.getLong(), in.getLong(), in.get() != 0));
    }

    private void grant() {
        answers.keySet().retainAll(peers.members().stream().map(PeerClient::id).toList());
        group.heap()
                .grant(answers.values().stream()
                        .map(told -> told.grant(group.heap().stateBytes()))
                        .reduce(Grant.UNLIMITED, Grant::min));
    }

    /** Whether a node that is to be added has a smaller heap than this one, and no room for the state. */
    public Mono<Boolean> isTooSmall(NodeId node) {
        HeapAccount own = group.heap();
        return group.host().isShared() || !own.isUsed()
                ? Mono.just(false)
                : ask(peers.client(node))
                        .filter(told -> own.isOnDisk()
                                || told.budgetBytes() < own.process().budgetBytes())
                        .map(told -> !told.grant(own.stateBytes()).fits(0, true))
                        .defaultIfEmpty(false);
    }
}
