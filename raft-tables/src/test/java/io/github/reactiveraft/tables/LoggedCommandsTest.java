package io.github.reactiveraft.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import io.github.reactiveraft.tables.internal.protocol.Signature;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A cluster that still logs commands, as release 0.3 does. */
class LoggedCommandsTest extends MachineFixture {

    LoggedCommandsTest() {
        member = Member.replaying(base().build());
    }

    @Test
    void laterBuiltInCommandsHaveToWait() {
        assertThat(List.<Command<?>>of(new BuiltIn.Hold(), new BuiltIn.Report("mailer", 1, 1, "")))
                .allSatisfy(command -> assertThatThrownBy(() -> member.submit(command))
                        .isInstanceOf(RaftException.NewerVersion.class));
    }

    @Test
    void loweredQuotaComesWithASchemaAndRefusesOnlyGrowth() {
        fill(3);
        member = member.restartedAs(base().quota(1).build());
        assertThat(member.machine.upgradeCommand().orElseThrow().json()).contains("raft-set-schema");
        member.upgrade();

        run(tx -> tx.remove(ROWS, 0));

        assertThatThrownBy(() -> run(tx -> tx.put(ROWS, 0, ""))).hasMessageContaining("QuotaExceeded");
        assertThat(member.status().tables()).containsEntry("rows", 2L);
    }

    @Test
    void everyCommandWaitsEvenForAMigrationThatNamesItsTables() {
        fill(1_001);
        member = member.restartedAs(
                base().migration("m", ROWS, List.of(), (row, tx) -> {}).build());

        member.apply(member.machine.upgradeCommand().orElseThrow());

        assertThatThrownBy(() -> member.machine.validate(Signature.message(RUN)))
                .isInstanceOf(RaftException.Unavailable.class);
    }

    @Test
    void idOfADeliveryHasTheTimeEvenIfTheClusterHasAnId() {
        nameCluster();
        run(tx -> tx.emit(new Mail("ann")));

        assertThat(member.submit(new BuiltIn.Claim("mailer")).events().get(0).time())
                .isEqualTo(member.placeAfter(0).timestamp().toEpochMilli());
    }

    @Test
    void statusBlamesAWrapperOnlyIfTheNodeHasNotSeenTheLeaderExecution() {
        var machine = base().build().machine();
        ServiceMessage status = Signature.message(new BuiltIn.GetStatus());

        assertThat(machine.nextWakeup()).isPresent().isEqualTo(machine.nextWakeup());
        assertThat(machine.query(status).json()).contains("A wrapper");

        assertThat(machine.leaderExecution()).isPresent();
        assertThat(machine.query(status).json())
                .contains("when all members allow feature level 2")
                .doesNotContain("A wrapper");
    }
}
