package io.github.reactiveraft.core.host.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.api.host.HostStatus;
import io.github.reactiveraft.api.host.internal.PlacementReport;
import io.github.reactiveraft.core.host.internal.catalog.CatalogGroup;
import io.github.reactiveraft.core.host.internal.plan.Placements;
import java.util.List;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PlannersTest {
    private static void assertEven(CatalogFixture fixture, String name) {
        List<HostStatus> hosts = Placements.of(fixture.view(), NodeId.of("h1"), name).hosts().values().stream()
                .filter(host -> !host.isDraining())
                .toList();
        for (ToIntFunction<HostStatus> count :
                List.<ToIntFunction<HostStatus>>of(HostStatus::replicaCount, HostStatus::leaderCount)) {
            int least = hosts.stream().mapToInt(count).min().orElseThrow();
            assertThat(hosts).allMatch(host -> count.applyAsInt(host) <= least + 1);
        }
    }

    @Test
    void eachServiceAndTheWholeEndWithinOneOfEven() {
        for (int shards = 10; shards <= 64; shards += 6) {
            CatalogFixture fixture = new CatalogFixture("", "", "");
            fixture.apply("create", GroupSpec.of("a", "k").withShards(shards));
            fixture.apply("create", GroupSpec.of("b", "k").withShards(7));
            fixture.balance();
            fixture.addHost("");
            fixture.addHost("");

            int needed = (shards + 7) * 3 * 2 / 5;
            assertThat(fixture.balance()).isLessThan(needed + needed / 4);
            Stream.of("", "a", "b").forEach(name -> assertEven(fixture, name));

            fixture.apply("drain", "h1");
            fixture.balance();
            Stream.of("", "a", "b").forEach(name -> assertEven(fixture, name));
            assertThat(fixture.catalog.replicaCount(NodeId.of("h1"))).isZero();
        }
    }

    @Test
    void importedGroupDoesNotWaitForAHostThatHasFailedSinceItWasChosen() {
        CatalogFixture fixture = new CatalogFixture("", "", "");
        fixture.apply("create", GroupSpec.of("a", "k").withImportFrom(NodeId.of("h1")));
        CatalogGroup group = fixture.group("a");
        fixture.apply("move", group.id(), "", "h1");
        fixture.apply("settle", group.id(), CatalogFixture.LOG, "h1", 1);
        fixture.apply("move", group.id(), "h1", "h1,h2,h3");
        fixture.leaders.put(group.id().number(), NodeId.of("h1"));
        fixture.down.add(NodeId.of("h3"));

        fixture.balance();

        assertThat(fixture.group("a").assignment().voters()).containsExactly(NodeId.of("h1"), NodeId.of("h2"));
    }

    @Test
    void zonesComeBeforeEvenness() {
        CatalogFixture fixture = new CatalogFixture("x", "x", "x", "y");
        fixture.apply("create", GroupSpec.of("a", "k").withShards(12));
        fixture.balance();
        fixture.addHost("z");
        fixture.balance();

        assertThat(fixture.catalog.hosts().keySet().stream().map(fixture.catalog::replicaCount))
                .containsExactly(4, 4, 4, 12, 12);
    }

    @Test
    void replicasAreNotBalancedWithoutTheFullPicture() {
        CatalogFixture fixture = new CatalogFixture("", "", "");
        fixture.apply("create", GroupSpec.of("a", "k").withShards(12));
        fixture.balance();
        fixture.addHost("");
        fixture.addHost("");
        fixture.down.add(NodeId.of("h5"));

        assertThat(fixture.balance()).isZero();
        PlacementReport placement = Placements.of(fixture.view(), NodeId.of("h1"), "");
        assertThat(placement.problems()).singleElement().asString().startsWith("Host h5 does not answer");
        assertThat(PlacementReport.decode(placement.encode())).isEqualTo(placement);
    }

    @Test
    void moveToAHostThatDiesIsTakenBack() {
        CatalogFixture fixture = new CatalogFixture("", "", "");
        fixture.apply("create", GroupSpec.of("a", "k"));
        fixture.balance();
        fixture.addHost("");
        fixture.apply("move", fixture.group("a").id(), "h1,h2,h3", "h1,h2,h4");
        fixture.down.add(NodeId.of("h4"));

        assertThat(fixture.balance()).isOne();
        assertThat(fixture.group("a").assignment().holders()).hasToString("[h1, h2, h3]");
    }
}
