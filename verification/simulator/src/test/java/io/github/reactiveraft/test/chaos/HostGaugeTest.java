package io.github.reactiveraft.test.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.ReportedProblem;
import io.github.reactiveraft.api.host.RaftHost;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.tables.Table;
import io.github.reactiveraft.test.HostCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;

/** What each host exports as its problems, at every moment. */
class HostGaugeTest {

    private static final Service SERVICE = Service.named("rows")
            .table(Table.of("rows", Integer.class, String.class))
            .build();

    private final HostCluster hosts = HostCluster.simulated(
            Map.of("rows", group -> SERVICE.machine()), spec -> spec.seed(1).nodes(3));

    private Set<String> seenWithin(Duration time, String... names) {
        Set<String> seen = new TreeSet<>();
        for (long passed = 0; passed < time.toMillis(); passed += 10) {
            hosts.advance(Duration.ofMillis(10));
            for (String name : names) {
                RaftHost host = hosts.host(name).orElseThrow();
                for (ReportedProblem problem : host.reportedProblems()) {
                    boolean isAnyReady = !Objects.requireNonNull(
                                    host.placement().groups().get("a"))
                            .readyHosts()
                            .isEmpty();
                    seen.add(problem.severity() + " " + problem.code() + (isAnyReady ? "" : " with no ready replica"));
                }
            }
        }
        return seen;
    }

    @Test
    void reportsFromBeforeAndAfterAHandoverAreNoOutage() {
        var admin = hosts.backgroundClient().admin();
        hosts.drive(admin.createGroup(SERVICE.groupSpec("a"))
                        .thenMany(admin.awaitBalance())
                        .then())
                .block();
        var group = hosts.backgroundClient().group("a", ServiceMessage.codecs());
        Flux.fromIterable(List.of("h1", "h2", "h3", "h1"))
                .delayElements(Duration.ofMillis(730), hosts.scheduler())
                .concatMap(next -> group.admin().transferLeadership(NodeId.of(next)))
                .subscribe();

        assertThat(seenWithin(Duration.ofSeconds(5), "h1", "h2", "h3"))
                .contains("WARNING ELECTION")
                .isSubsetOf("WARNING ELECTION", "OUTAGE NO_LEADER with no ready replica");

        hosts.crash("h2");
        hosts.crash("h3");
        assertThat(seenWithin(Duration.ofSeconds(5), "h1")).anyMatch(line -> line.startsWith("OUTAGE UNREACHABLE"));
    }
}
