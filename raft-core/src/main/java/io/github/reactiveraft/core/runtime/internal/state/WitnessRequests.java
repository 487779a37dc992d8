package io.github.reactiveraft.core.runtime.internal.state;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.RaftResponse.Forwarded;
import io.github.reactiveraft.api.spi.PeerReply;
import io.github.reactiveraft.core.internal.files.StoredDigest;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.peer.MessageType;
import io.github.reactiveraft.core.runtime.internal.peer.PeerClient;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Both sides of {@link MessageType#PRESENT_DIGEST}, which collects the {@link Witnesses} for a disputed replay. */
public final class WitnessRequests {

    /** A peer is asked for so many of the longest election timeouts, because it may still be replaying its own log. */
    private static final int ELECTION_TIMEOUTS = 3;

    private static final int ANSWER_BYTES = 3 * Long.BYTES;

    private final GroupContext group;
    private final Supplier<List<PeerClient>> peers;
    private final Supplier<RaftView> view;

    public WitnessRequests(GroupContext group, Supplier<List<PeerClient>> peers, Supplier<RaftView> view) {
        this.group = group;
        this.peers = peers;
        this.view = view;
    }

    /** The digests of those peers that have one at this index or later; on the loop. */
    public Mono<SortedMap<NodeId, StoredDigest>> askAll(long index) {
        SortedMap<NodeId, StoredDigest> answers = new TreeMap<>();
        return Flux.fromIterable(peers.get())
                .flatMap(
                        peer -> ask(peer, index).doOnNext(digest -> answers.put(peer.id(), digest)),
                        Membership.MAX_MEMBERS)
                .then(Mono.just(answers));
    }

    private Mono<StoredDigest> ask(PeerClient peer, long index) {
        Duration timeout = group.timing().electionTimeoutMax().multipliedBy(ELECTION_TIMEOUTS);
        Bytes question =
                Bytes.copyOf(ByteBuffer.allocate(Long.BYTES).putLong(index).flip());
        return Mono.defer(() -> peer.ask(MessageType.PRESENT_DIGEST.message(question), timeout))
                .filter(reply -> view.get().recognises(reply.from()))
                .map(PeerReply::response)
                .ofType(Forwarded.class)
                .filter(answer -> answer.outcome() == Forwarded.Outcome.DONE)
                .map(answer -> answer.payload().buffer())
                .filter(in -> in.remaining() >= ANSWER_BYTES)
                .map(in -> new StoredDigest(new EntryId(in.getLong(), in.getLong()), in.getLong()))
                .filter(digest -> digest.entry().index() >= index)
                .switchIfEmpty(
                        Mono.delay(group.timing().heartbeat(), group.loop()).then(Mono.empty()))
                .repeat()
                .next()
                .take(timeout, group.loop());
    }

    /** The answer is empty unless the node has a checked state at the index or later; from any thread. */
    public static Mono<Bytes> answer(StateDigests<?> digests, Bytes question) {
        ByteBuffer in = question.buffer();
        return digests.present(in.remaining() >= Long.BYTES ? in.getLong() : Long.MAX_VALUE)
                .map(digest -> Bytes.copyOf(ByteBuffer.allocate(ANSWER_BYTES)
                        .putLong(digest.entry().term())
                        .putLong(digest.entry().index())
                        .putLong(digest.value())
                        .flip()))
                .defaultIfEmpty(Bytes.empty());
    }
}
