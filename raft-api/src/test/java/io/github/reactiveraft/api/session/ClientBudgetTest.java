package io.github.reactiveraft.api.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.github.reactiveraft.api.RaftException;
import org.junit.jupiter.api.Test;

class ClientBudgetTest {

    private static final int MIB = 1 << 20;

    private final ClientBudget budget = new ClientBudget(8 * MIB, () -> 4);

    private static Admission group() {
        return new Admission("this client", 100_000, 32 * MIB);
    }

    private int fill(Admission group, int size) {
        int count = 0;
        while (catchThrowableOfType(RaftException.Overloaded.class, () -> budget.admit(group, size)) == null) {
            count++;
        }
        return count;
    }

    @Test
    void groupThatHasUsedUpTheBudgetLeavesTheOthersTheirShare() {
        assertThat(fill(group(), MIB)).isEqualTo(8);
        assertThat(fill(group(), MIB)).isEqualTo(2);
    }

    @Test
    void largeCallsLeaveRoomForSmallOnes() {
        Admission group = group();
        fill(group, MIB);

        assertThat(fill(group, 100)).isBetween(2_000, 2_048);
    }

    @Test
    void onlyVerySmallCallsGetThatRoom() {
        Admission group = group();
        fill(group, MIB);

        assertThat(fill(group, 1000)).isZero();
    }

    @Test
    void emptyCallsCountToo() {
        assertThat(fill(group(), 0)).isEqualTo(8 * 1024);
    }

    @Test
    void callsThatHaveEndedOrThatTheirGroupHasRefusedCountNoMore() {
        Admission small = new Admission("this client", 1, 32 * MIB);
        assertThat(fill(small, MIB)).isEqualTo(1);

        budget.release(small, MIB);

        assertThat(fill(group(), MIB)).isEqualTo(8);
    }

    @Test
    void commandOfAStreamWaitsIfItWouldPassHalfOfTheBudgetAndHalfOfItsGroupsShare() {
        Admission busy = group();
        budget.admit(busy, 3 * MIB);

        assertThat(budget.hasRoomForStream(busy, MIB / 2)).isTrue();
        assertThat(budget.hasRoomForStream(busy, MIB)).isFalse();
        assertThat(budget.hasRoomForStream(group(), MIB)).isTrue();
        assertThat(budget.hasRoomForStream(group(), MIB + 1)).isFalse();
    }

    @Test
    void callsThatHaveEndedGiveBackExactlyWhatTheyTook() {
        Admission group = group();
        for (int call = 0; call < 10; call++) {
            budget.admit(group, 100);
            budget.release(group, 100);
        }

        assertThat(fill(group, 0)).isEqualTo(8 * 1024);
    }
}
