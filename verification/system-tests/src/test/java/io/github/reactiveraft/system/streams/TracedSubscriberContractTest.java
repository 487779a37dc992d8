package io.github.reactiveraft.system.streams;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import reactor.core.publisher.Hooks;

/** The contract also holds in an application with tracing. */
@Tag("slow")
class TracedSubscriberContractTest {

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
    class Contract extends SubscriberContractTest {}
}
