package io.github.reactiveraft.transport.rsocket.internal.server;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ClientRehearsalTest {

    @Test
    void everyRequestIsHandledWithinTheSubscription() {
        assertThat(ClientRehearsal.requests().toFuture()).isCompletedWithValue(3L);
    }
}
