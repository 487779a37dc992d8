package shop;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.spring.RaftTest;
import io.github.reactiveraft.test.RaftCluster;
import io.github.reactiveraft.test.Seeds;
import org.junit.jupiter.api.TestInfo;
import org.springframework.beans.factory.annotation.Autowired;

@RaftTest(Orders.class)
class SliceTest {

    @Autowired
    Orders orders;

    @Autowired
    RaftCluster<?, ?, ?> cluster;

    @Seeds(2)
    void blockingCodeSurvivesACrash(TestInfo test) {
        assertThat(test.getDisplayName()).isEqualTo("seed " + cluster.seed());
        assertThat(orders.next()).isEqualTo(1);

        cluster.crash(cluster.leader());

        assertThat(orders.next()).isEqualTo(2);
    }
}
