package io.github.reactiveraft.core.host.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.HardState;
import io.github.reactiveraft.api.model.Incarnation;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.Recovered;
import io.github.reactiveraft.api.model.SnapshotMeta;
import io.github.reactiveraft.core.protocol.RaftCore;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class ReplicaSlotTest {
    private static final NodeId SELF = NodeId.of("h1");

    private final CatalogFixture fixture = new CatalogFixture("", "");

    /**
     * A closed replica whose log names it as a member since an index. The catalog has its group on h2 as of index 10.
     */
    private ReplicaSlot.Goal goalOfMemberSince(long index, boolean isCurrent) {
        fixture.apply("create", GroupSpec.of("a", "k").withHosts("h2"));
        fixture.balance();
        ReplicaSlot slot = new ReplicaSlot(fixture.group("a").id());
        fixture.apply("settle", slot.id, CatalogFixture.LOG, "h2", 10);
        Membership members = new Membership(new TreeSet<>(List.of(SELF)));
        EntryId last = new EntryId(1, index);
        slot.closedWith = new RaftCore(
                        SELF,
                        new Recovered(
                                Incarnation.of(1),
                                new HardState(1, null, new TreeMap<>()),
                                new SnapshotMeta(last, 0, members),
                                last,
                                List.of(),
                                index,
                                0,
                                members,
                                EntryId.NONE,
                                List.of(),
                                new TreeMap<>()))
                .view();
        return slot.goal(fixture.catalog, isCurrent, SELF);
    }

    @Test
    void replicaThatHasMovedAwayIsDeletedOnlyByACurrentCatalog() {
        assertThat(goalOfMemberSince(10, true)).isEqualTo(ReplicaSlot.Goal.DELETE);
        assertThat(goalOfMemberSince(10, false)).isEqualTo(ReplicaSlot.Goal.RUN);
    }

    @Test
    void replicaThatWasAddedAfterTheCatalogsReportStays() {
        assertThat(goalOfMemberSince(11, true)).isEqualTo(ReplicaSlot.Goal.RUN);
    }
}
