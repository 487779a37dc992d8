package io.github.reactiveraft.api.spi;

import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.CommandVersions;
import io.github.reactiveraft.api.Diagnosis;
import io.github.reactiveraft.api.LeaderChange;
import io.github.reactiveraft.api.MemberStatus;
import io.github.reactiveraft.api.MemberStep;
import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.PlannedStep;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.ReadMode;
import io.github.reactiveraft.api.WatchPosition;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.Ticket;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * A node's interface for clients in other processes, with encoded values; a transport calls it for them. Works on every
 * member, like {@link io.github.reactiveraft.api.RaftNode}, which describes the calls. Called on any thread. Calls
 * never block, do nothing before a subscription, and leave nothing behind when cancelled. Errors are
 * {@link RaftException}s.
 */
public interface ClientGateway {

    /** For nodes that serve no clients, only other members. */
    // No deadlock: the class is used only here, so no thread can initialise it first.
    @SuppressWarnings("ClassInitializationDeadlock")
    ClientGateway NONE = new RejectingClientGateway();

    /** Opens a session and answers with its number (thesis §6.3). */
    Mono<Long> openSession();

    /**
     * Sends one command once.
     *
     * @param ticket the command's number in its session; null if it is to be executed each time it is sent
     * @return the result; or an error, {@link RaftException.SessionExpired} among them
     */
    Mono<Bytes> submit(@Nullable Ticket ticket, Bytes command);

    /** Answers a query; advances the mode's token, if any, to the index of the state that was read. */
    Mono<Bytes> read(Bytes query, ReadMode mode);

    /**
     * Sends each of several commands once, and answers several linearizable reads. The items run concurrently, and each
     * has its own outcome. A node handles them as one request where it can, which costs less than a call for each.
     *
     * @return the outcomes in the order of the items, when all are known
     */
    default Mono<List<BatchOutcome>> batch(List<BatchItem> items) {
        return Flux.fromIterable(items)
                .flatMapSequential(
                        item -> BatchOutcome.of(Mono.defer(() -> item.ticket() == null
                                ? read(item.payload(), ReadMode.LINEARIZABLE)
                                : submit(item.ticket(), item.payload()))),
                        Math.max(1, items.size()),
                        1)
                .collectList();
    }

    /** The changes after the subscription. */
    Flux<Change<Bytes>> watch();

    /** The changes from an index on, 1 or more. */
    Flux<Change<Bytes>> watch(long fromIndex);

    /** The changes after a position. */
    default Flux<Change<Bytes>> watch(WatchPosition position) {
        return position.resume(index -> watch(index));
    }

    /** The changes of a valid topic after a position, and bookmarks between them. */
    default Flux<TopicEvent<Bytes>> watch(String topic, WatchPosition position) {
        return Flux.error(() -> new RaftException.Unavailable("This node does not serve topics: ask another one"));
    }

    /** The leader, now and at every change. */
    Flux<LeaderChange> leaders();

    /**
     * The id of the cluster, now and at every change. Emits nothing while none is known. A node emits an id that it
     * knows during the subscription, and never a second one.
     */
    default Flux<ClusterId> clusterIds() {
        return Flux.empty();
    }

    /** The same id with its origin, by which clients tell a restored cluster from one that was started by mistake. */
    default Optional<ClusterIdentity> clusterIdentity() {
        return Optional.empty();
    }

    /** On a host, the number of the group. A group that takes over the name has a slightly higher one. */
    default OptionalLong groupNumber() {
        return OptionalLong.empty();
    }

    /** Whether the node is part of a bootstrap that has not ended: it may know a leader, but cannot tell its id yet. */
    default boolean isBootstrapping() {
        return false;
    }

    /** The members, as the leader knows them. */
    default Mono<Members> members() {
        return Mono.error(ClientGateway::withoutMembers);
    }

    /** Changes the members, and tells the steps from now on. A repeated call joins the change that is under way. */
    default Flux<MemberStep> members(Members wanted) {
        return Flux.error(ClientGateway::withoutMembers);
    }

    /** The steps that a change would take; changes nothing. */
    default Flux<PlannedStep> plan(Members wanted) {
        return Flux.error(ClientGateway::withoutMembers);
    }

    /** The command versions, as the leader finds them. */
    default Mono<CommandVersions> commandVersions() {
        return Mono.error(ClientGateway::withoutMembers);
    }

    /** Asks every member for its status. */
    default Mono<List<MemberStatus>> cluster() {
        return Mono.error(ClientGateway::withoutMembers);
    }

    /** What is wrong, as far as this node knows; it knows most after {@link #cluster}. */
    default Mono<Diagnosis> diagnose() {
        return Mono.error(ClientGateway::withoutMembers);
    }

    /**
     * The members that this node knows, now and at every change, so that clients find those that are added later.
     * Empty, the default, if it tells none.
     */
    default Flux<Members> knownMembers() {
        return Flux.empty();
    }

    /** Makes this voter the leader, or any other one if it is null; answers when that leads. */
    default Mono<NodeId> transferLeadership(@Nullable NodeId voter) {
        return Mono.error(ClientGateway::withoutOperators);
    }

    /** Takes a snapshot on this member, or on any if it is null, and answers with its last index. */
    default Mono<Long> snapshot(@Nullable NodeId member) {
        return Mono.error(ClientGateway::withoutOperators);
    }

    /** The bytes of a backup file from this member, or from any if it is null. */
    default Flux<Bytes> backup(@Nullable NodeId member) {
        return Flux.error(ClientGateway::withoutOperators);
    }

    /** Like {@link #backup}, but of what this member has applied, without asking a leader. */
    default Flux<Bytes> unsafeLocalBackup(NodeId member) {
        return Flux.error(ClientGateway::withoutOperators);
    }

    private static RaftException withoutOperators() {
        return new RaftException.Unavailable("This node does not serve operators: ask another one");
    }

    private static RaftException withoutMembers() {
        return new RaftException.Unavailable("This node does not answer questions about the members: ask another one");
    }
}
