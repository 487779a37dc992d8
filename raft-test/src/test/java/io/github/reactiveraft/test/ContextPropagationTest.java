package io.github.reactiveraft.test;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import reactor.core.publisher.Hooks;

/** The tests of the kit once more, as in an application with tracing. */
@Tag("slow")
class ContextPropagationTest {

    @BeforeAll
    static void enable() {
        Hooks.enableAutomaticContextPropagation();
        assertThat(Hooks.isAutomaticContextPropagationEnabled()).isTrue();
    }

    @AfterAll
    static void disable() {
        Hooks.disableAutomaticContextPropagation();
    }

    @Nested
    class WithPlainStepVerifier extends PlainStepVerifierTest {}

    @Nested
    class WithUnservedSubscription extends UnservedSubscriptionTest {}

    @Nested
    class WithTimeDriver extends TimeDriverTest {}

    @Nested
    class WithThreadsOfTheTest extends ThreadsOfTheTestTest {}

    @Nested
    class WithDriverFailure extends DriverFailureTest {}

    @Nested
    class WithClusterClient extends ClusterClientTest {}

    @Nested
    class WithRaftCluster extends RaftClusterTest {}

    @Nested
    class WithRaftClusterFaults extends RaftClusterFaultsTest {}

    @Nested
    class WithHostCluster extends HostClusterTest {}

    @Nested
    class WithLongWait extends LongWaitTest {}
}
