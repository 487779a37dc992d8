package io.github.reactiveraft.test;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.api.host.GroupStatus;
import io.github.reactiveraft.api.host.HostAdmin;
import io.github.reactiveraft.api.host.Placement;
import io.github.reactiveraft.api.host.internal.CatalogCodecs;
import io.github.reactiveraft.api.session.Fields;
import io.github.reactiveraft.core.HostServer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;

/** Preferred leaders on hosts in zones. */
@Tag("slow")
class HostZonesTest {

    private static final GroupSpec A = GroupSpec.of("a", "sum").withShards(2);

    private final HostCluster hosts = HostCluster.simulated(
            Map.of("sum", group -> new Sum()), spec -> spec.nodes(6).seed(1));

    /** One letter for each host. */
    private void start(String zones, int featureLevel) {
        start(zones, featureLevel, server -> server);
    }

    private void start(String zones, int featureLevel, UnaryOperator<HostServer> more) {
        for (int i = 0; i < zones.length(); i++) {
            String zone = zones.substring(i, i + 1);
            hosts.restart("h" + (i + 1), server -> more.apply(server.zone(zone).maxFeatureLevel(featureLevel)));
        }
        hosts.advance(Duration.ofSeconds(10));
    }

    private HostAdmin admin() {
        return hosts.backgroundClient().admin();
    }

    private Placement after(Publisher<?> call) {
        hosts.drive(Flux.from(call).then()).block();
        return balanced();
    }

    private Placement balanced() {
        return hosts.awaitBalance().blockOptional().orElseThrow();
    }

    private Placement inSeconds(int seconds) {
        hosts.advance(Duration.ofSeconds(seconds));
        return hosts.drive(admin().placement()).blockOptional().orElseThrow();
    }

    private static List<String> zonesOfVoters(Placement now) {
        return now.groups().values().stream()
                .map(group -> group.hosts().stream()
                        .map(host -> requireNonNull(now.hosts().get(host)).zone())
                        .sorted()
                        .collect(Collectors.joining()))
                .toList();
    }

    private static List<String> leaders(Placement now) {
        return now.groups().values().stream()
                .map(group -> group.leader().leader().map(NodeId::value).orElse(""))
                .toList();
    }

    @Test
    void preferredZoneThatIsRenamedIsReported() {
        start("abbccc", 4);
        after(admin().createGroup(GroupSpec.of("a", "sum").ledFromZone("a")));

        hosts.restart("h1", server -> server.zone("d"));

        assertThat(inSeconds(20).zoneAdvice())
                .anyMatch(problem -> problem.contains("prefers the zone a, which has no host"));
    }

    @Test
    void olderClientCannotDropAPreferredHostThatItDoesNotSee() {
        start("aabbcc", 4);
        after(admin().createGroup(A.ledBy("h1", "h2")));
        var catalog = hosts.backgroundClient().group(HostAdmin.CATALOG_GROUP, new CatalogCodecs());

        assertThatThrownBy(() -> hosts.drive(catalog.submit(Fields.line("update", A.ledBy("h1"), true)))
                        .block())
                .hasMessageContaining("move it with release 0.6");
        assertThat(zonesOfVoters(after(admin().moveGroup(A.ledBy("h1"))))).containsOnly("abc");
    }

    @Test
    void preferredHostsOfOneZoneShareTheShards() {
        start("aabbcc", 4);
        after(admin().createGroup(A));

        Placement now = after(admin().moveGroup(A.ledBy("h1", "h2")));

        assertThat(zonesOfVoters(now)).containsOnly("abc");
        assertThat(leaders(now)).containsExactlyInAnyOrder("h1", "h2");
        assertThat(now.groups().values()).map(GroupStatus::spec).containsOnly(A.ledBy("h1", "h2"));
        assertThat(now.problems()).isEmpty();
        assertThat(now.zoneAdvice()).isEmpty();
    }

    @Test
    void preferredHostGivesUpItsVoteWhenItRestartsInTheZoneOfAnother() {
        start("abbbcc", 4);
        after(admin().createGroup(A.ledBy("h1", "h2")));

        hosts.restart("h2", server -> server.zone("a"));
        inSeconds(10);

        assertThat(zonesOfVoters(balanced())).containsOnly("abc");
    }

    @Test
    void leadersFollowTheirZoneThroughRestartsAndDrains() {
        start("aabbcc", 4);
        assertThat(leaders(after(admin().createGroup(A.ledFromZone("b"))))).containsExactlyInAnyOrder("h3", "h4");

        hosts.restart("h3", server -> server.zone("c"));
        inSeconds(10);
        assertThat(leaders(balanced())).containsOnly("h4");

        assertThat(after(admin().drainHost(NodeId.of("h4"))).zoneAdvice())
                .isNotEmpty()
                .allMatch(problem -> problem.contains("would not survive the loss of the zone"));
    }

    @Test
    void preferredZoneWaitsForTheProbationOfItsHost() {
        start("abbbcc", 4, server -> server.probation(Duration.ofSeconds(30)));
        after(admin().createGroup(A.ledFromZone("a")));
        hosts.crash("h1");
        inSeconds(5);

        hosts.restart("h1");

        assertThat(leaders(inSeconds(15))).doesNotContain("h1");
        assertThat(leaders(inSeconds(120))).containsOnly("h1");
    }

    @Test
    void twoZonesAreReportedAndKeepTheHostsReady() {
        start("aaabbb", 4);

        Placement now = after(admin().createGroup(A.ledBy("h1", "h2", "h3")));

        assertThat(zonesOfVoters(now)).containsOnly("aab");
        assertThat(now.problems()).isEmpty();
        assertThat(now.zoneAdvice())
                .hasSize(3)
                .anyMatch(problem -> problem.startsWith("Group a.0of2 would not survive the loss of the zone a"))
                .anyMatch(problem -> problem.startsWith("The catalog would not survive"));
        assertThat(hosts.host("h1").orElseThrow().health().isReady()).isTrue();
    }

    @Test
    void beforeTheFeatureSwitchAllPreferredHostsVoteAndAZoneIsRefused() {
        hosts.restart("h6", server -> server.maxFeatureLevel(3));
        start("aabbcc", 3);

        Placement held = after(admin().createGroup(A.ledBy("h1", "h2")));

        assertThat(held.zoneAdvice()).hasSize(2).allMatch(problem -> problem.contains("zone a"));
        assertThatThrownBy(() -> after(admin().moveGroup(A.ledFromZone("a"))))
                .isInstanceOf(RaftException.NewerVersion.class)
                .hasMessageContaining("A preferred zone needs release 0.6");
        assertThatThrownBy(
                        () -> after(admin().createGroup(GroupSpec.of("b", "sum").ledFromZone("a"))))
                .hasMessageContaining("A preferred zone needs release 0.6");

        start("aabbcc", 4);

        assertThat(zonesOfVoters(balanced())).containsOnly("abc");
    }
}
