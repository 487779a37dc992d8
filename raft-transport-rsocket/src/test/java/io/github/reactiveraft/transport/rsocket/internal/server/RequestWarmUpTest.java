package io.github.reactiveraft.transport.rsocket.internal.server;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RequestWarmUpTest {

    @Test
    void everyRequestIsHandledWithinTheSubscription() {
        assertThat(RequestWarmUp.requests().toFuture()).isCompletedWithValue(3L);
    }
}
