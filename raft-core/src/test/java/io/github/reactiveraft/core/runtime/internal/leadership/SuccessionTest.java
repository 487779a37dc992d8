package io.github.reactiveraft.core.runtime.internal.leadership;

import static io.github.reactiveraft.core.runtime.internal.leadership.Tables.id;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.Member;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.core.runtime.Bench;
import io.github.reactiveraft.core.runtime.internal.leadership.Succession.Rank;
import java.time.Duration;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SuccessionTest {

    private static final Evidence ONGOING = new Evidence(12, true, 0, false);

    private final Bench bench = new Bench();
    private final Succession succession = bench.succession;

    @Test
    void preferredMembersComeFirstAndSlowOnesLast() {
        Tables speeds = new Tables(7).write(2, 300).links(4, 160);
        succession.onRound(speeds.table(), new TreeMap<>());
        succession.probations().onRecovered(id(3));
        Membership members = preferring(speeds, 6);

        assertThat(IntStream.rangeClosed(2, 6).mapToObj(Tables::id).sorted(succession.order(members)))
                .containsExactly(id(6), id(5), id(4), id(3), id(2));
        assertThat(speeds.members())
                .filteredOn(member -> !succession.mayLead(member, members))
                .containsExactly(id(2), id(3));
    }

    @Test
    void preferredMemberMayLeadOverADiskThatNoCallerNotices() {
        Tables speeds = new Tables(3).allLinks(140).write(2, 60);
        succession.onRound(speeds.table(), reported(Slowness.Kind.DISK, ONGOING, true));

        assertThat(succession.preferredTo(id(1), preferring(speeds, 2))).containsExactly(id(2));
        assertThat(succession.preferredTo(id(2), preferring(speeds, 2))).isEmpty();
        assertThat(succession.avoided()).containsExactly(id(2));
    }

    @Test
    void preferredMemberDoesNotReturnOverASlowLinkOverWhichItHasLed() {
        Tables speeds = new Tables(3).links(2, 300).wasNear(2);

        succession.onRound(speeds.table(), reported(Slowness.Kind.LINK, ONGOING, false));
        assertThat(succession.rank(id(2), preferring(speeds, 2))).isEqualTo(Rank.PREFERRED);

        succession.onRound(speeds.table(), reported(Slowness.Kind.LINK, ONGOING, true));
        assertThat(succession.rank(id(2), preferring(speeds, 2))).isEqualTo(Rank.SLOW);
    }

    @Test
    void memberWhoseSlownessIsEndingWaitsForItsProbation() {
        Tables speeds = new Tables(3);
        succession.onRound(speeds.table(), reported(Slowness.Kind.DISK, new Evidence(4, true, 8, false), true));

        assertThat(succession.rank(id(2), preferring(speeds, 2))).isEqualTo(Rank.ON_PROBATION);
    }

    @Test
    void slownessHasNoEffectIfItIsOnlyReported() {
        Succession reporting = new Succession(bench.time, LeaderPolicy.DEFAULTS.withHandOverWhenSlow(false));
        Tables speeds = new Tables(3).write(2, 300);
        reporting.onRound(speeds.table(), reported(Slowness.Kind.DISK, ONGOING, true));
        reporting.probations().onRecovered(id(2));

        assertThat(reporting.rank(id(2), preferring(speeds, 2))).isEqualTo(Rank.PREFERRED);
        assertThat(reporting.avoided()).isEmpty();
    }

    @Test
    void figuresThatNoLeaderRenewsAreForgotten() {
        Tables speeds = new Tables(3).write(2, 300);
        succession.onRound(speeds.table(), reported(Slowness.Kind.DISK, ONGOING, true));

        bench.pass(Duration.ofSeconds(15));

        assertThat(succession.mayLead(id(2), preferring(speeds, 2))).isTrue();
        assertThat(succession.slowMembers()).isEmpty();
    }

    private static SortedMap<NodeId, Slowness> reported(Slowness.Kind kind, Evidence evidence, boolean hasLed) {
        return new TreeMap<>(
                Map.of(id(2), new Slowness(kind, Duration.ofMillis(300), Duration.ZERO, evidence, hasLed)));
    }

    private static Membership preferring(Tables speeds, int preferred) {
        SortedMap<NodeId, Member> members = new TreeMap<>();
        speeds.members().forEach(member -> members.put(member, new Member("", 0, member.equals(id(preferred)))));
        return new Membership(speeds.members(), members);
    }
}
