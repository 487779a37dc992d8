package shop;

import static org.assertj.core.api.Assertions.assertThat;

import org.springframework.beans.factory.annotation.Value;
import java.io.File;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

/** Its context is open at the same time as that of {@link NodeTest}, with the same port and directory. */
@SpringBootTest(properties = "raft.node=n1")
class SecondContextTest {

    @Test
    void hasItsOwnData(@Autowired Orders orders, @Value("${raft.directory}") String configured) {
        assertThat(orders.next()).isEqualTo(1);
        assertThat(new File(configured, "identity")).as("the data of the application").doesNotExist();
    }
}
