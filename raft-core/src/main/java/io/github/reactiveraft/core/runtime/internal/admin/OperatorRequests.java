package io.github.reactiveraft.core.runtime.internal.admin;

import io.github.reactiveraft.api.Erasure;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.SnapshotMeta;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.group.GroupStorage;
import io.github.reactiveraft.core.runtime.internal.loop.RaftLoop;
import io.github.reactiveraft.core.runtime.internal.loop.StatusPublisher;
import io.github.reactiveraft.core.runtime.internal.peer.PeerClients;
import io.github.reactiveraft.core.runtime.internal.state.SnapshotRequests;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** What operators order: transfers, snapshots, backups and erasures. From any thread; answers on the loop. */
public final class OperatorRequests {

    /** Each backup under way may keep one more snapshot on the disk. */
    private static final int MAX_BACKUPS = 4;

    /** For a client that can ask another member, this node waits for a leader for so many election timeouts. */
    private static final int BRIEF_TIMEOUTS = 2;

    private final GroupContext group;
    private final GroupStorage storage;
    private final StatusPublisher publisher;
    private final Mono<Void> caughtUp;
    private final SnapshotRequests snapshots;
    private final Erasures erasures;
    private final TransferRequests handovers;
    private final AtomicInteger backupCount = new AtomicInteger();

    /**
     * @param successors the voters that could take over from this node now, the best first
     * @param caughtUp completes once this replica has everything that was acknowledged before the subscription
     */
    public OperatorRequests(
            GroupContext group,
            GroupStorage storage,
            RaftLoop loop,
            StatusPublisher publisher,
            PeerClients peers,
            Supplier<List<NodeId>> successors,
            Mono<Void> caughtUp,
            SnapshotRequests snapshots,
            Erasures erasures) {
        this.group = group;
        this.storage = storage;
        this.publisher = publisher;
        this.caughtUp = caughtUp;
        this.snapshots = snapshots;
        this.erasures = erasures;
        this.handovers = new TransferRequests(group, loop, publisher, peers, successors);
    }

    /** Who asks: the application waits for a leader with the node's timeout, a remote client has its own. */
    public enum Caller {
        LOCAL,
        REMOTE
    }

    public Mono<NodeId> transfer(@Nullable NodeId voter, Caller caller) {
        // A state machine that is behind holds up the confirmation of the leader, and is a reason for a transfer.
        Mono<Void> stillLed = Mono.delay(group.timing().electionTimeoutMax(), group.loop())
                .flatMap(waited -> publisher.status().leader().isPresent() ? Mono.empty() : Mono.never());
        return publisher
                .untilEnded(caughtUp(caller).or(stillLed).thenMany(Mono.defer(() -> handovers.transfer(voter))))
                .single();
    }

    /** Answers another member once the transfer to this successor has begun; to any if the name is empty. */
    public Mono<Bytes> answerTransfer(Bytes successor) {
        return handovers.answer(successor);
    }

    public Mono<Long> snapshot(@Nullable NodeId member, Caller caller) {
        return publisher
                .untilEnded(freshSnapshot(member, caller).flux())
                .single()
                .map(SnapshotMeta::index);
    }

    public Flux<Bytes> backup(@Nullable NodeId member, Caller caller) {
        return limited(freshSnapshot(member, caller)
                .flatMapMany(snapshot -> BackupStream.of(group, storage, snapshot, false)));
    }

    /** A backup of what this member has applied, which needs no leader. */
    public Flux<Bytes> localBackup(NodeId member) {
        if (!member.equals(group.self())) {
            return Flux.error(() -> wrongMember(member));
        }
        return limited(
                snapshots.ofPresentState().flatMapMany(snapshot -> BackupStream.of(group, storage, snapshot, true)));
    }

    public Mono<Erasure> erase(NodeId member, Caller caller) {
        if (!member.equals(group.self())) {
            return Mono.error(() -> wrongMember(member));
        }
        return publisher
                .untilEnded(caughtUp(caller).then(erasures.request()).flux())
                .single();
    }

    private Flux<Bytes> limited(Flux<Bytes> backup) {
        Flux<Bytes> chunks = backup.publishOn(group.loop(), 1);
        return publisher.untilEnded(Flux.using(
                backupCount::incrementAndGet,
                count -> count <= MAX_BACKUPS
                        ? chunks
                        : Flux.error(new RaftException.Overloaded(group.self() + " sends " + MAX_BACKUPS
                                + " backups already: wait, or ask another member")),
                count -> backupCount.decrementAndGet()));
    }

    private Mono<SnapshotMeta> freshSnapshot(@Nullable NodeId member, Caller caller) {
        if (member != null && !member.equals(group.self())) {
            return Mono.error(() -> wrongMember(member));
        }
        return caughtUp(caller).then(snapshots.ofPresentState());
    }

    private RaftException wrongMember(NodeId member) {
        return new RaftException.Rejected(
                "This is " + group.self() + ", not " + member + ": ask that member itself", null);
    }

    private Mono<Void> caughtUp(Caller caller) {
        Duration brief = group.timing().electionTimeoutMax().multipliedBy(BRIEF_TIMEOUTS);
        Duration timeout = group.settings().sessions().requestTimeout();
        return caughtUp.timeout(
                caller == Caller.LOCAL && timeout.compareTo(brief) > 0 ? timeout : brief,
                Mono.error(() -> new RaftException.Unavailable(
                        group.self() + " reaches no leader, or is far behind it: ask another member, or again later")),
                group.loop());
    }
}
