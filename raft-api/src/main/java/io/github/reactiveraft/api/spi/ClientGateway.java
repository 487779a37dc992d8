package io.github.reactiveraft.api.spi;

import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.CommandVersions;
import io.github.reactiveraft.api.Diagnosis;
import io.github.reactiveraft.api.Erasure;
import io.github.reactiveraft.api.LeaderChange;
import io.github.reactiveraft.api.MemberStatus;
import io.github.reactiveraft.api.MemberStep;
import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.PlannedStep;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.ReadMode;
import io.github.reactiveraft.api.WatchPosition;
import io.github.reactiveraft.api.internal.ServiceBytes;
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

    /** A gateway that refuses clients, for nodes that serve only other members. */
    // No deadlock: the class is used only here, so no thread can initialise it first.
    @SuppressWarnings("ClassInitializationDeadlock")
    ClientGateway NONE = new RejectingClientGateway();

    /** Opens a session and answers with its number (thesis §6.3). */
    Mono<Long> openSession();

    /**
     * Makes one attempt to execute a command.
     *
     * @param ticket the command's number in its session; null if it is to be executed each time it is sent
     * @return the result; or an error, {@link RaftException.SessionExpired} among them
     */
    Mono<Bytes> submit(@Nullable Ticket ticket, Bytes command);

    /** Answers a query; advances the mode's token, if any, to the index of the state that was read. */
    Mono<Bytes> read(Bytes query, ReadMode mode);

    /**
     * Makes one attempt at each of several commands and linearizable reads. The items run concurrently, and each has
     * its own outcome. A node handles them as one request where it can, which costs less than a call for each.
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

    /**
     * An index that is committed, and at least that of each command whose result this node has returned so far; 0 if it
     * knows none. A transport sends it with the results of commands, so that a client can begin its next watch after
     * them, also on a member that is behind.
     */
    default long acknowledgedIndex() {
        return 0;
    }

    /** Watches the changes after the subscription. */
    Flux<Change<Bytes>> watch();

    /** Watches the changes starting at the given index, which is 1 or more. */
    Flux<Change<Bytes>> watch(long fromIndex);

    /** Watches the changes after a position. */
    default Flux<Change<Bytes>> watch(WatchPosition position) {
        return position.resume(index -> watch(index));
    }

    /**
     * Watches the changes of a topic after a position, with bookmarks between them; see {@link TopicEvent}. The topic
     * must be valid.
     */
    default Flux<TopicEvent<Bytes>> watch(String topic, WatchPosition position) {
        return Flux.error(() -> new RaftException.Unavailable("This node does not serve topics: ask another one"));
    }

    /** The leader, now and at every change. */
    Flux<LeaderChange> leaders();

    /**
     * The id of the cluster, now and at every change. Emits nothing while none is known. A node that already knows its
     * id emits it while it is being subscribed to. It never emits a second id.
     */
    default Flux<ClusterId> clusterIds() {
        return Flux.empty();
    }

    /**
     * The cluster's id with its origin, by which clients tell a restored cluster from one that was started by mistake.
     */
    default Optional<ClusterIdentity> clusterIdentity() {
        return Optional.empty();
    }

    /**
     * The {@link io.github.reactiveraft.api.host.GroupId#number number} of the group if it runs on a host; otherwise
     * empty. A later group with the same name has a slightly higher number.
     */
    default OptionalLong groupNumber() {
        return OptionalLong.empty();
    }

    /**
     * Whether the node's cluster is still being bootstrapped. The node may then know a leader, but not yet the
     * cluster's id.
     */
    default boolean isBootstrapping() {
        return false;
    }

    /** The members, as the leader knows them. */
    default Mono<Members> members() {
        return Mono.error(ClientGateway::withoutMembers);
    }

    /** Changes the members, and emits the steps from now on. A repeated call joins the change that is under way. */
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

    /**
     * Explains what is wrong, as far as this node knows. The diagnosis is most complete right after a call of
     * {@link #cluster}.
     */
    default Mono<Diagnosis> diagnose() {
        return Mono.error(ClientGateway::withoutMembers);
    }

    /**
     * The members that this node knows, now and at every change, so that clients find those that are added later. The
     * default emits nothing.
     */
    default Flux<Members> knownMembers() {
        return Flux.empty();
    }

    /**
     * Transfers the leadership to the given voter, or to any other voter if it is null. Emits the new leader once it
     * has taken over.
     */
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

    /** Streams a backup of what the given member has applied, like {@link #backup} but without asking a leader. */
    default Flux<Bytes> unsafeLocalBackup(NodeId member) {
        return Flux.error(ClientGateway::withoutOperators);
    }

    /** Erases removed data from the files of this member, which must have the given name. */
    default Mono<Erasure> erase(NodeId member) {
        return Mono.error(ClientGateway::withoutOperators);
    }

    private static RaftException withoutOperators() {
        return new RaftException.Unavailable("This node does not serve operators: ask another one");
    }

    private static RaftException withoutMembers() {
        return new RaftException.Unavailable("This node does not answer questions about the members: ask another one");
    }

    /**
     * Whether only an administrator may submit this command, as the import of rows into a service. A transport that
     * authorizes its clients asks this for each command. It does not block.
     */
    default boolean needsAdmin(Bytes command) {
        return ServiceBytes.isAdminCommand(command.buffer());
    }
}
