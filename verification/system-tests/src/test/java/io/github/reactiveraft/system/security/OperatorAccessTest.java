package io.github.reactiveraft.system.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException.Denied.Reason;
import io.github.reactiveraft.transport.rsocket.Authorizer;
import io.github.reactiveraft.transport.rsocket.RSocketRaftTransport;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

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
}
