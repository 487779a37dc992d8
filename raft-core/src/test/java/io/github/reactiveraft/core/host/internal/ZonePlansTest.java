package io.github.reactiveraft.core.host.internal;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.api.host.HostStatus;
import io.github.reactiveraft.api.host.internal.CatalogCodecs;
import io.github.reactiveraft.api.host.internal.PlacementReport;
import io.github.reactiveraft.core.host.internal.catalog.Catalog;
import io.github.reactiveraft.core.host.internal.plan.Placements;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ZonePlansTest {
    private static final GroupSpec A = GroupSpec.of("a", "k");

    /** One letter for each host. */
    private static CatalogFixture balanced(String zones, GroupSpec spec) {
        CatalogFixture fixture = new CatalogFixture(zones.split("", zones.length()));
        fixture.apply("create", spec);
        fixture.balance();
        return fixture;
    }

    private static List<String> zonesOfVoters(CatalogFixture fixture) {
        return fixture.catalog.groups().values().stream()
                .map(group -> group.target().stream()
                        .map(host -> fixture.catalog.host(host).zone())
                        .sorted()
                        .collect(Collectors.joining()))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({
        "aabbcc, 3, h1 h2, abc",
        "aabbcc, 3, h1 h2 h3, abc",
        "aaabbc, 5, h1 h2 h3, aabbc",
        "aaabbb, 3, h1 h2 h3, aab",
        "aaaa, 3, h1 h2 h3, aaa"
    })
    void preferenceKeepsTheSpread(String zones, int replicas, String preferred, String expected) {
        GroupSpec spec = A.withShards(6).withReplicas(replicas);
        GroupSpec led = spec.ledBy(preferred.split(" ", -1));
        CatalogFixture moved = balanced(zones, spec);

        moved.apply("update", led, true, true);
        moved.balance();

        assertThat(zonesOfVoters(moved)).containsOnly(expected);
        assertThat(zonesOfVoters(balanced(zones, led))).containsOnly(expected);
    }

    @Test
    void preferredHostDoesNotTakeTheVoteOfAnotherZoneThatIsDown() {
        CatalogFixture fixture = balanced("aabc", A.ledBy("h2"));
        fixture.down.add(NodeId.of("h4"));
        fixture.leaders.replaceAll((group, leader) -> NodeId.of("h3"));

        fixture.apply("update", A.ledBy("h1"), true, true);
        fixture.balance();

        assertThat(fixture.group("a").target()).hasToString("[h1, h3, h4]");
    }

    @Test
    void newHostInThePreferredZoneGetsItsShare() {
        CatalogFixture fixture = balanced("abc", A.withShards(6).ledFromZone("a"));

        fixture.addHost("a");
        fixture.balance();

        assertThat(Placements.of(fixture.view(), NodeId.of("h1"), "").hosts().values())
                .map(HostStatus::replicaCount)
                .containsExactly(3, 6, 6, 3);
    }

    @Test
    void warningsNameTheZonesAndWhatToDo() {
        CatalogFixture fixture = balanced("aabbcc", A.withHosts("h1", "h2", "h3"));
        fixture.apply("create", GroupSpec.of("b", "k").withHosts("h1", "h3"));
        fixture.balance();

        PlacementReport report = Placements.of(fixture.view(), NodeId.of("h1"), "");

        assertThat(PlacementReport.decode(report.encode()).zoneAdvice())
                .containsExactly(
                        "Group a would not survive the loss of the zone a: pin it to hosts in more zones, or unpin it",
                        "Group b would not survive the loss of the zone a or of the zone b: give it three replicas, in three zones");
        assertThat(report.isBalanced()).isTrue();
        assertThat(Placements.of(balanced("aaa", A).view(), NodeId.of("h1"), "").zoneAdvice())
                .isEmpty();
    }

    @Test
    void zoneNeedsAHostThatCanVote() {
        assertThatThrownBy(() -> balanced("abc", A.ledFromZone("d"))).hasMessageEndingWith("prefer one of [a, b, c]");
        assertThatThrownBy(() -> balanced("abc", A.withHosts("h1").ledFromZone("b")))
                .hasMessageEndingWith("prefer one of [a]");
    }

    @Test
    void zoneIsStoredAtCommandVersionFourAndNoOlderClientDropsIt() {
        CatalogFixture fixture = balanced("abc", A.ledFromZone("b"));

        assertThat(new CatalogCodecs().commandVersionOf("create a:k:1:3::::::b"))
                .isEqualTo(4);
        assertThat(fixture.group("a").spec()).hasToString("a:k:1:3::::::b");
        assertThat(Catalog.decode(fixture.catalog.encode())).isEqualTo(fixture.catalog);
        assertThatThrownBy(() -> fixture.apply("update", A, true)).hasMessageContaining("has a preferred zone");
    }

    @Test
    void olderClientsSeeNoZoneAndOnlyThePreferredHostsThatVote() {
        CatalogFixture fixture = balanced("aabc", A.ledBy("h1"));
        fixture.apply("update", A.ledBy("h1", "h2"), true);
        fixture.apply("create", GroupSpec.of("b", "k").ledFromZone("b"));
        fixture.balance();
        PlacementReport report = Placements.of(fixture.view(), NodeId.of("h1"), "");

        assertThat(report.encode().lines().filter(line -> line.startsWith("group")))
                .map(line -> line.split(" ", -1)[10])
                .containsExactly("a:k:1:3::::h1:", "b:k:1:3::");
        assertThat(PlacementReport.decode(report.encode())).isEqualTo(report);
        assertThat(requireNonNull(report.groups().get("a")).spec()).isEqualTo(A.ledBy("h1", "h2"));
    }
}
