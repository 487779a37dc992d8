package io.github.reactiveraft.core.host.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.host.GroupId;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.api.host.Placement;
import io.github.reactiveraft.api.host.internal.PlacementReport;
import io.github.reactiveraft.core.host.internal.catalog.Catalog;
import io.github.reactiveraft.core.host.internal.plan.CatalogPlanner;
import io.github.reactiveraft.core.host.internal.plan.Placements;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CatalogTest {
    private static final GroupSpec A = GroupSpec.of("a", "k");

    private final CatalogFixture fixture = new CatalogFixture("", "", "");

    private GroupId create(GroupSpec spec) {
        fixture.apply("create", spec);
        fixture.balance();
        return fixture.group(spec.groupNames().get(0)).id();
    }

    private void assertRefused(String reason, Object... command) {
        assertThatThrownBy(() -> fixture.apply(command))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(reason);
    }

    @Test
    void creationCanBeRepeatedButNotChanged() {
        GroupId first = create(A.withShards(2));

        assertThat(create(A.withShards(2))).isEqualTo(first);
        assertRefused("shards=2", "create", A.withShards(3));
        assertRefused("shards=2", "create", A);
        assertRefused("nothing is imported", "create", A.withShards(2).withImportFrom(NodeId.of("h1")));
        assertRefused("know the kind typo", "create", GroupSpec.of("b", "typo"));
        assertRefused("missing", "create");
    }

    @Test
    void droppedLearnerKeepsItsReplicaUntilItIsNoMember() {
        GroupId id = create(A.withHosts("h1").withLearners("h2"));

        assertRefused("release 0.4", "update", A.withHosts("h1"));
        fixture.apply("update", A.withHosts("h1"), true);
        fixture.apply("settle", id, CatalogFixture.LOG, "h1", 100, "h2");
        assertThat(fixture.group("a").isHeldBy(NodeId.of("h2"))).isTrue();

        fixture.apply("settle", id, CatalogFixture.LOG, "h1", 101, "");
        assertThat(fixture.group("a").isHeldBy(NodeId.of("h2"))).isFalse();
    }

    @Test
    void groupThatIsRecoveredOnItsLearnerVotesThereUntilItHasAnotherHost() {
        GroupId lost = create(A.withReplicas(2).withLearners("h3"));
        fixture.down.addAll(fixture.group("a").target());
        fixture.apply("replace", lost, "h3");
        fixture.leaders.put(fixture.group("a").id().number(), NodeId.of("h3"));

        fixture.balance();
        assertThat(fixture.group("a").assignment().voters()).hasToString("[h3]");
        assertThat(fixture.group("a").isServing()).isTrue();

        fixture.down.clear();
        fixture.balance();
        assertThat(fixture.group("a").assignment().voters()).hasToString("[h1, h2]");
    }

    @Test
    void placementBeginsEachGroupAsEarlierClientsReadIt() {
        GroupSpec full = A.withReplicasUpTo(3).withLearners("h3").ledBy("h1");
        GroupId id = create(full);

        Placement placement = Placements.of(fixture.view(), NodeId.of("h1"), "");
        String text = Placements.of(fixture.view(), NodeId.of("h1"), "").encode();

        assertThat(text).contains("group " + id + " a:k:1:3:: ").endsWith(" a:k:1:3:::h3:h1:up-to h3");
        assertThat(PlacementReport.decode(text)).isEqualTo(placement);
        assertThat(Catalog.decode(fixture.catalog.encode())).isEqualTo(fixture.catalog);
    }

    @Test
    void lateDeletionSparesTheNextGroupOfThatName() {
        GroupId neighbour = create(GroupSpec.of("a-b", "k"));
        GroupId old = create(A);
        fixture.apply("delete", old);
        fixture.apply("purge", old);
        GroupId next = create(A);

        assertRefused("Another group", "delete", old);
        fixture.apply("purge", next);

        assertThat(Stream.of(old, next, neighbour).map(fixture.catalog::hasDeleted))
                .containsExactly(true, false, false);
    }

    @Test
    void nameStaysTakenWhileTheDeletedGroupCouldServe() {
        GroupId id = create(A.withHosts("h3"));
        fixture.down.add(NodeId.of("h3"));
        fixture.apply("delete", id);

        assertThat(CatalogPlanner.cleanUp(fixture.view())).isEmpty();
        assertRefused("still being deleted", "create", A);
        fixture.down.clear();
        assertThat(CatalogPlanner.cleanUp(fixture.view())).containsExactly("purge " + id);
    }

    @Test
    void restoredCatalogNeverDeletesTheGroupsThatItHasMissed() {
        GroupId known = create(A);
        Catalog backup = fixture.catalog;
        GroupId missed = create(GroupSpec.of("b", "k"));

        fixture.catalog = backup;
        fixture.cluster = ClusterId.of(2, -5_000);
        create(GroupSpec.of("c", "k").withShards(5));
        fixture.apply("delete", known);
        fixture.apply("purge", known);

        assertThat(Stream.of(known, missed).map(fixture.catalog::hasDeleted)).containsExactly(true, false);
        assertThat(Catalog.decode(fixture.catalog.encode())).isEqualTo(fixture.catalog);
    }

    @Test
    void onlyAFreshReportFromTheGroupsOwnLogEndsAMove() {
        GroupId id = create(A.withHosts("h1"));
        fixture.apply("move", id, "h1", "h2");

        fixture.apply("settle", id, ClusterId.of(8, 8), "h2", 100);
        fixture.apply("settle", id, CatalogFixture.LOG, "h1", 100);
        fixture.apply("settle", id, CatalogFixture.LOG, "h2", 1);
        assertThat(fixture.group("a").assignment().holders()).hasSize(2);

        fixture.apply("settle", id, CatalogFixture.LOG, "h2", 100);
        assertThat(fixture.group("a").assignment().holders()).containsExactly(NodeId.of("h2"));
    }

    @Test
    void hostsThatAreNeededStay() {
        create(A);
        assertRefused("add a host first", "drain", "h1");
        fixture.addHost("");
        create(GroupSpec.of("b", "k").withHosts("h2"));
        assertRefused("pinned", "drain", "h2");
        fixture.apply("drain", "h1");
        assertRefused("drain it first", "remove", "h1");
    }

    @Test
    void formatOneStaysTheSame() {
        create(A);

        assertThat(fixture.catalog.encode().lines())
                .containsExactly(
                        "catalog-1 6 1000 1  false",
                        "host h1  k ACTIVE",
                        "host h2  k ACTIVE",
                        "host h3  k ACTIVE",
                        "group a.00000000000003e9 a:k:1:3:: h1,h2,h3 h1,h2,h3 h1,h2,h3 5 00000000000000070000000000000007 0 0");
    }

    /** The golden directory has a sole host, so its log cannot have these. */
    @Test
    void commandsOfFormatOneKeepTheirMeaning() {
        fixture.addHost("");
        create(A);

        Stream.of("drain h4", "remove h4").forEach(fixture::apply);
        assertThat(fixture.catalog.encode().lines()).contains("host h4  k LEAVING");

        Stream.of(
                        "forget h4",
                        "replace a.00000000000003e9 h2",
                        "create b:k:1:1::",
                        "move b.00000000000003eb  h1",
                        "renew b.00000000000003eb")
                .forEach(fixture::apply);
        assertThat(fixture.catalog.encode().lines())
                .containsExactly(
                        "catalog-1 14 1000 4  false",
                        "host h1  k ACTIVE",
                        "host h2  k ACTIVE",
                        "host h3  k ACTIVE",
                        "group a.00000000000003ea a:k:1:3::h2 h2  h2 0  0 0",
                        "group b.00000000000003ec b:k:1:1::    0  0 0");
    }
}
