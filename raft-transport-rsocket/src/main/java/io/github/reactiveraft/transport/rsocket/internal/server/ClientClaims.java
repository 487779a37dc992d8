package io.github.reactiveraft.transport.rsocket.internal.server;

import io.github.reactiveraft.api.RaftException.Denied;
import io.github.reactiveraft.api.session.TopicRange;
import io.github.reactiveraft.api.spi.ClientGateway;
import io.github.reactiveraft.transport.rsocket.Authorizer;
import io.github.reactiveraft.transport.rsocket.Authorizer.Access;
import io.github.reactiveraft.transport.rsocket.internal.tls.Permissions;
import io.github.reactiveraft.transport.rsocket.internal.wire.ClientRequest;
import org.jspecify.annotations.Nullable;

/** Says which permission each request of a client needs. */
final class ClientClaims {

    private ClientClaims() {}

    /** What must be allowed. Null for a batch, whose items are decided one by one, and for what every client needs. */
    static Authorizer.@Nullable Request of(ClientRequest request, boolean isStream, ClientGateway gateway) {
        return switch (request.operation()) {
            case SUBMIT ->
                gateway.needsAdmin(request.data())
                        ? Authorizer.Request.of(Access.ADMIN)
                        : Authorizer.Request.ofCommand(request.data().buffer());
            case READ -> Authorizer.Request.ofQuery(request.data().buffer());
            case TOPIC -> Authorizer.Request.ofTopic(TopicRange.topicOf(request.topic()));
            case WATCH -> Authorizer.Request.ofAllChanges();
            case SESSION -> Authorizer.Request.of(Access.WRITE);
            case CLUSTER, REPORT -> Authorizer.Request.of(Access.READ);
            case MEMBERS -> Authorizer.Request.of(isStream ? Access.ADMIN : Access.READ);
            case PLAN, TRANSFER, SNAPSHOT, BACKUP, LOCAL_BACKUP, ERASE -> Authorizer.Request.of(Access.ADMIN);
            case BATCH, LEADERS, VERSIONS, IDENTITY -> null;
        };
    }

    static void require(Permissions<Authorizer.Request> permissions, Authorizer.@Nullable Request claim) {
        Denied denied = claim == null ? null : permissions.refusalOf(claim);
        if (denied != null) {
            throw denied;
        }
    }
}
