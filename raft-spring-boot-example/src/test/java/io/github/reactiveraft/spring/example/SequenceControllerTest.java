package io.github.reactiveraft.spring.example;

import io.github.reactiveraft.spring.RaftTest;
import io.github.reactiveraft.test.RaftCluster;
import io.github.reactiveraft.test.Seeds;
import org.springframework.beans.factory.annotation.Autowired;
import reactor.test.StepVerifier;

// snippet: slice
@RaftTest(SequenceController.class)
class SequenceControllerTest {

    @Autowired
    SequenceController controller;

    @Autowired
    RaftCluster<String, String, Long> cluster;

    @Seeds(5)
    void numbersGoOnAfterTheLeaderCrashes() {
        StepVerifier.create(controller.next("invoices")).expectNext(1L).verifyComplete();

        cluster.crash(cluster.leader());

        StepVerifier.create(controller.next("invoices")).expectNext(2L).verifyComplete();
    }
}
// end
