package io.github.reactiveraft.system.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftException.Denied.Reason;
import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.core.RaftServer;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.tables.Table;
import io.github.reactiveraft.transport.rsocket.Authorizer;
import io.github.reactiveraft.transport.rsocket.RSocketRaftClient;
import io.github.reactiveraft.transport.rsocket.RSocketRaftTransport;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;

class OperatorAccessTest extends SecuredFixture {

    @Test
    void operatorsNeedTheRightToAdministerAndNoOther() throws IOException {
        AtomicBoolean isOperator = new AtomicBoolean();
        RSocketRaftTransport member = alone(listening()
                .tls(guide.tls("n1"))
                .authorizer((caller, access) -> isOperator.get() == (access == Authorizer.Access.ADMIN)));
        var client = connect(clientOf(member).tls(guide.tls("admin")));
        assertDenied(client.admin().transferLeadership(), Reason.FORBIDDEN);
        assertDenied(client.admin().takeSnapshot(), Reason.FORBIDDEN);
        assertDenied(client.admin().takeBackup(), Reason.FORBIDDEN);

        isOperator.set(true);
        NodeId n1 = NodeId.of("n1");
        assertThat(client.admin().transferLeadership(n1).block(LIMIT)).isEqualTo(n1);
        assertThat(client.admin().takeSnapshot(n1).block(LIMIT)).isPositive();
        assertThat(client.admin().takeBackup(n1).count().block(LIMIT)).isPositive();
    }

    @Test
    void importAndResumptionOfAServiceNeedTheRightToAdminister() {
        AtomicBoolean isOperator = new AtomicBoolean();
        RSocketRaftTransport member = listening()
                .tls(guide.tls("n1"))
                .authorizer((caller, access) -> isOperator.get() || access != Authorizer.Access.ADMIN);
        Service service = Service.named("notes")
                .table(Table.of("notes", String.class, String.class))
                .build();
        var client = connectTo(service.machine(), member);
        ServiceMessage resume = ServiceMessage.of("{\"raft-admin-resume\":{}}");
        ServiceMessage rows = ServiceMessage.of("{\"raft-admin-import\":{\"table\":\"notes\",\"rows\":[]}}");

        assertDenied(client.submit(resume), Reason.FORBIDDEN);
        // So many at once travel in batches.
        assertThat(Flux.range(0, 50)
                        .flatMap(any -> client.submit(rows).onErrorComplete(RaftException.Denied.class))
                        .collectList()
                        .block(LIMIT))
                .isEmpty();

        isOperator.set(true);
        assertThat(client.submit(resume).block(LIMIT)).isNotNull();
    }

    private <C, Q, R> RaftClient<C, Q, R> connectTo(StateMachine<C, Q, R> machine, RSocketRaftTransport member) {
        closing.push(RaftServer.of(
                        machine,
                        RaftSettings.of(spec -> spec.cluster("tally").node("n1").members("n1")))
                .transport(member)
                .directory(guide.file("data"))
                .start()
                .blockOptional(LIMIT)
                .orElseThrow()
                .close());
        RaftClient<C, Q, R> client = RSocketRaftClient.of(machine, "tally")
                .seeds(member.address())
                .tls(guide.tls("admin"))
                .connect()
                .blockOptional(LIMIT)
                .orElseThrow();
        closing.push(client.close());
        return client;
    }
}
