package io.github.reactiveraft.tables.internal.client;

import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.session.LastCommand;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import io.github.reactiveraft.tables.internal.protocol.Signature;
import java.util.List;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/** Ends the sessions of short-lived clients of services, so that the replicas keep none of their results. */
public final class ServiceSessions {

    private ServiceSessions() {}

    /** See {@link LastCommand#send}. No hold has the index 0, so its release has no effect. */
    public static Mono<Void> end(
            List<RaftClient<ServiceMessage, ServiceMessage, ServiceMessage>> clients, Scheduler timers) {
        ServiceMessage noEffect = Signature.message(new BuiltIn.Release(0));
        return Flux.fromIterable(clients)
                .flatMap(client -> LastCommand.send(client, noEffect, timers), Math.max(1, clients.size()))
                .then();
    }
}
