package io.github.reactiveraft.transport.rsocket.internal.server;

import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.LeaderChange;
import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.spi.ClientGateway;
import io.github.reactiveraft.transport.rsocket.Authorizer;
import io.github.reactiveraft.transport.rsocket.compat.ReleasedRecipes;
import io.github.reactiveraft.transport.rsocket.internal.connection.FrameConnection;
import io.github.reactiveraft.transport.rsocket.internal.tls.Permissions;
import io.github.reactiveraft.transport.rsocket.internal.wire.ClientRequest;
import io.github.reactiveraft.transport.rsocket.internal.wire.MembersTextCodec;
import io.github.reactiveraft.transport.rsocket.internal.wire.PositionCodec;
import io.rsocket.util.DefaultPayload;
import java.util.List;
import java.util.Objects;
import java.util.SortedSet;
import java.util.function.Function;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Answers the requests of a client for a stream: of changes, leaders, the steps of a membership change, or a backup.
 */
final class ClientStreams {

    private final NodeId self;
    private final ClientGateway gateway;
    private final Function<NodeId, String> addresses;
    private final FrameConnection connection;
    private final Permissions<Authorizer.Request> permissions;

    ClientStreams(
            NodeId self,
            ClientGateway gateway,
            Function<NodeId, String> addresses,
            FrameConnection connection,
            Permissions<Authorizer.Request> permissions) {
        this.self = self;
        this.gateway = gateway;
        this.addresses = addresses;
        this.connection = connection;
        this.permissions = permissions;
    }

    Flux<Reply> stream(ClientRequest request) {
        // It is checked again for each item, so a stream ends when the right to it is withdrawn.
        Authorizer.Request claim = ClientClaims.of(request, true, gateway);
        ClientClaims.require(permissions, claim);
        return switch (request.operation()) {
            case WATCH ->
                watch(request)
                        .concatMap(this::whenRoom, 1)
                        .doOnNext(change -> ClientClaims.require(permissions, claim))
                        .map(change -> Reply.of(change, request.position() != null));
            case TOPIC ->
                ReleasedRecipes.watch(gateway, request.topic(), request.start())
                        .concatMap(this::whenRoom, 1)
                        .doOnNext(event -> ClientClaims.require(permissions, claim))
                        .map(Reply::of);
            case IDENTITY ->
                gateway.clusterIds()
                        .next()
                        .<Reply>map(id -> () -> DefaultPayload.create(id.toString()))
                        .flux();
            case LEADERS -> request.withMembers() ? leadersAndMembers() : leaders();
            case MEMBERS ->
                gateway.members(request.wantedMembers())
                        .map(step -> () -> DefaultPayload.create(MembersTextCodec.of(step)));
            case BACKUP, LOCAL_BACKUP ->
                backup(request)
                        .concatMap(this::whenRoom, 1)
                        .doOnNext(chunk -> ClientClaims.require(permissions, claim))
                        .map(Reply::of);
            case SESSION, SUBMIT, READ, BATCH, PLAN, CLUSTER, TRANSFER, SNAPSHOT, VERSIONS, REPORT, ERASE ->
                Flux.error(new RaftException.Rejected("This route answers with a response, not with a stream", null));
        };
    }

    private Flux<Bytes> backup(ClientRequest request) {
        return request.operation() == ClientRequest.Operation.BACKUP
                ? gateway.backup(request.member())
                : gateway.unsafeLocalBackup(Objects.requireNonNullElse(request.member(), self));
    }

    private Flux<Reply> leaders() {
        return gateway.leaders().map(change -> () -> DefaultPayload.create(text(change)));
    }

    /** Nobody waits for the members to learn of a leader. */
    private Flux<Reply> leadersAndMembers() {
        return Flux.combineLatest(
                        gateway.leaders(),
                        gateway.knownMembers().map(this::withAddresses).startWith(""),
                        (change, members) -> (Reply) () -> DefaultPayload.create(text(change), members))
                .onBackpressureLatest();
    }

    /** The log has no address of a member whose address is in everybody's settings. */
    private String withAddresses(Members members) {
        Members located = members;
        for (SortedSet<NodeId> nodes : List.of(members.voters(), members.learners())) {
            for (NodeId node : nodes) {
                String address = addresses.apply(node);
                located = address.isEmpty() ? located : located.at(node.value(), address);
            }
        }
        return MembersTextCodec.of(located);
    }

    private Flux<Change<Bytes>> watch(ClientRequest request) {
        Bytes position = request.position();
        if (position != null && position.length() > 0) {
            return gateway.watch(PositionCodec.decode(position));
        }
        return request.index() < 0 ? gateway.watch() : gateway.watch(Math.max(1, request.index()));
    }

    /** Lets changes for a slow reader wait in the buffer that all watchers share, not in a queue of its own. */
    private <T> Mono<T> whenRoom(T next) {
        return connection.hasRoom() ? Mono.just(next) : connection.whenRoom().thenReturn(next);
    }

    private String text(LeaderChange change) {
        return change.term()
                + change.leader()
                        .map(leader -> " " + leader + " " + addresses.apply(leader))
                        .orElse("");
    }
}
