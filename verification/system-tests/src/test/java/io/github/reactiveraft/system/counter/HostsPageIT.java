package io.github.reactiveraft.system.counter;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The page of {@code counter.jar hosts}, in a real browser. */
@Tag("process")
@Tag("sweep")
class HostsPageIT {

    @Test
    void shardsMoveAndCountWhileHostsAreAddedStoppedAndDrained(@TempDir Path directory) throws IOException {
        try (CounterDemo demo = CounterDemo.start("hosts", directory);
                CounterPage page = CounterPage.open(demo.port())) {
            page.await("even leaders", shown -> shown.count(".h1.leader") == 4);
            page.click("#host-h1 .drain");
            page.await("a refusal", shown -> shown.textOf("#refusal").contains("add a host first"));

            page.click("#add");
            page.await("replicas on h4", shown -> shown.count(".h4.leader, .h4.follower") == 9);
            page.await("leaders on h4", shown -> shown.count(".h4.leader") == 3);

            page.click("#host-h1 .power");
            page.await("other leaders", shown -> shown.count(".h1.unready") == 9 && shown.count(".leader") == 12);
            long before = Long.parseLong(page.value());

            page.click("#host-h1 .drain");
            page.await("the first move", shown -> shown.count(".h1.unready") < 9);
            page.screenshot(Path.of("target", "screenshots", "hosts.png"));
            page.await("all replicas elsewhere", shown -> shown.count(".leader, .follower") == 36);
            page.await("more adds", shown -> Long.parseLong(shown.value()) > before + 12);

            assertThat(page.errors()).singleElement().asString().contains("/hosts/h1/drain", "400");
        }
    }
}
