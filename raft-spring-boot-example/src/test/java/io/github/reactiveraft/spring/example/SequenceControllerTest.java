package io.github.reactiveraft.spring.example;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.spring.RaftTest;
import io.github.reactiveraft.test.RaftCluster;
import io.github.reactiveraft.test.Seeds;
import org.springframework.beans.factory.annotation.Autowired;

// snippet: slice
@RaftTest(SequenceController.class)
class SequenceControllerTest {

    @Autowired
    SequenceController controller;

    @Autowired
    RaftCluster<String, String, Long> cluster;

    @Seeds(5)
    void numbersGoOnAfterTheLeaderCrashes() {
        assertThat(cluster.drive(controller.next("invoices")).block()).isEqualTo(1);

        cluster.crash(cluster.leader());

        assertThat(cluster.drive(controller.next("invoices")).block()).isEqualTo(2);
    }
}
// end
