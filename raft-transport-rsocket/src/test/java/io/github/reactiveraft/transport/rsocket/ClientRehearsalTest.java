package io.github.reactiveraft.transport.rsocket;

import org.junit.jupiter.api.Test;
import reactor.test.StepVerifier;

class ClientRehearsalTest {

    @Test
    void everyRequestIsHandled() {
        StepVerifier.create(ClientRehearsal.requests()).expectNext(3L).verifyComplete();
    }
}
