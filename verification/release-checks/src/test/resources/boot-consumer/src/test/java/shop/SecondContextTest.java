package shop;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

/** Its context is open at the same time as that of {@link NodeTest}, with the same port and directory. */
@SpringBootTest(properties = "raft.node=n1")
class SecondContextTest {

    @Test
    void hasItsOwnData(@Autowired Orders orders) {
        assertThat(orders.next()).isEqualTo(1);
    }
}
