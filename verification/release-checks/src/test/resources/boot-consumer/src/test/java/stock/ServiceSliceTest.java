package stock;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.spring.RaftTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

@RaftTest(Routes.class)
class ServiceSliceTest {

    @Test
    void controllerGetsTheSimulatedService(@Autowired Routes routes) {
        assertThat(routes.add(new Stock.Add("tea", 2)).block()).isEqualTo(2);
    }
}
