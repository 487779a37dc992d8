package io.github.reactiveraft.core.runtime.internal.forwarding;

import static io.github.reactiveraft.core.runtime.Words.N2;
import static io.github.reactiveraft.core.runtime.Words.N3;
import static io.github.reactiveraft.core.runtime.Words.view;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.core.runtime.Bench;
import io.github.reactiveraft.core.runtime.internal.loop.StatusPublisher;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.slf4j.helpers.NOPLoggerFactory;
import reactor.core.publisher.Mono;

/** What a caller is told when the leader changes while its request is under way. */
class DeposedLeaderTest {

    @Test
    void failuresSayThatTheLeaderNoLongerLeads() {
        Bench bench = new Bench();
        StatusPublisher publisher = new StatusPublisher(view(Role.FOLLOWER, N2, 5), new NOPLoggerFactory(), "n1");
        LeaderForwarding forwarding =
                new LeaderForwarding(bench.group(), bench.transport(), publisher, Mono::subscribe);
        List<Throwable> failures = new ArrayList<>();
        forwarding.submit(N2, null, Bytes.empty(), () -> true).subscribe(result -> {}, failures::add);
        forwarding.readIndex(N2).subscribe(index -> {}, failures::add);

        publisher.stepped(view(Role.FOLLOWER, N3, 5));

        assertThat(failures)
                .hasSize(2)
                .allSatisfy(failure -> assertThat(failure).hasMessageContaining("n2 no longer leads"));
    }
}
