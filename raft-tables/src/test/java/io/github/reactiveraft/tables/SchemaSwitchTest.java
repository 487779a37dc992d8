package io.github.reactiveraft.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.HeapBudget;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.session.ApplicationSwitch;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import io.github.reactiveraft.tables.internal.protocol.Outcomes;
import io.github.reactiveraft.tables.internal.protocol.Signature;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The leader's own commands when they come late, and what waits for the migration that a switch begins. */
class SchemaSwitchTest extends MachineFixture {

    private ServiceMessage proposalOf(ServiceBuilder release) {
        member = member.restartedAs(release.build());
        return member.machine.upgradeCommand().orElseThrow();
    }

    private ServiceBuilder stoppingEverything() {
        return base().migration("grow", ROWS, (row, tx) -> tx.put(ROWS, row.key(), "much longer than it was before"));
    }

    @Test
    void switchThatComesTwiceCountsOnce() {
        ServiceMessage next = proposalOf(base().feature("next"));

        member.apply(next);
        member.apply(Signature.message(new BuiltIn.Suspend(3, Set.of("feature next"))));
        member.apply(next);

        assertThat(member.status().revision()).isEqualTo(3);
        assertThat(member.status().schema()).doesNotContainKey("feature next");
    }

    @Test
    void suspensionForAnotherRevisionDoesNothing() {
        deploy(base().feature("next"));

        member.apply(Signature.message(new BuiltIn.Suspend(2, Set.of("feature next"))));

        assertThat(member.status().schema()).containsKey("feature next");
    }

    @Test
    void rollbackIsNotCompletedBelowTheThirdVersion() {
        deploy(base().feature("next"));
        member = member.restartedAs(base().build());

        switchOn(2);
        assertThat(member.machine.upgradeCommand()).isEmpty();

        switchOn(3);
        assertThat(member.machine.upgradeCommand().orElseThrow().json()).contains("raft-suspend");
    }

    @Test
    void earlierCompactionDoesNotCountForALaterOne() {
        step(proposalOf(base().feature("next")));
        ServiceMessage compacted = member.machine.upgradeCommand().orElseThrow();
        long index = member.machine.leaderExecution().orElseThrow().compactionIndex();

        member.apply(Signature.message(new BuiltIn.Compacted(index - 1, 0)));
        assertThat(member.machine.upgradeCommand()).contains(compacted);

        member.apply(compacted);
        assertThat(member.machine.upgradeCommand()).isEmpty();
    }

    @Test
    void logsAreDroppedForASwitchThatRetiresATableButNotForOneThatAddsOne() {
        Table<Integer, String> third = Table.of("third", Integer.class, String.class);
        step(proposalOf(base().table(third)));
        assertThat(member.machine.leaderExecution().orElseThrow().compactionIndex())
                .isZero();

        step(proposalOf(base().table(third).retire("table others")));

        assertThat(member.machine.leaderExecution().orElseThrow().compactionIndex())
                .isPositive();
    }

    @Test
    void tableThatHasGotRowsSinceTheProposalIsNotRetired() {
        ServiceMessage retirement = proposalOf(base().retire("table others"));
        run(tx -> tx.put(OTHERS, 1, "late"));

        member.apply(retirement);

        assertThat(member.rows(OTHERS)).contains("late");
        assertThat(member.status().schema()).containsKey("table others");
    }

    @Test
    void noSwitchInterruptsAMigration() {
        beginMigration(base());
        BuiltIn.Status before = member.status();

        step(Signature.message(
                new BuiltIn.SetSchema(before.revision() + 1, before.schema(), List.of("renew"), before.quotaBytes())));
        member.advance(SECOND);

        assertThat(member.status().revision()).isEqualTo(before.revision());
        assertThat(member.rows(ROWS)).doesNotContain("old");
    }

    @Test
    void limitsDoNotComeBeforeTheFirstSchema() {
        member.log.clear();
        member = member.replayedBy(base().build());

        member.apply(Signature.message(new BuiltIn.Tick()));

        assertThat(member.machine.upgradeCommand()).isEmpty();
        assertThat(member.machine.nextWakeup().orElseThrow().command().json()).contains("raft-set-schema");
    }

    @Test
    void holdAndRowsOfItsTableWaitForAMigration() {
        beginMigration(base());

        assertThatThrownBy(() -> member.submit(new BuiltIn.Hold())).isInstanceOf(RaftException.Unavailable.class);
        assertThat(member.machine
                        .query(ServiceMessage.of("{\"raft-rows\":{\"table\":\"rows\"}}"))
                        .json())
                .isEqualTo(Outcomes.BUSY.json());
        assertThat(member.rows(OTHERS)).isEqualTo("[]");
    }

    @Test
    void holdIsReleasedOnlyByItsOwnIndex() {
        long hold = member.submit(new BuiltIn.Hold());

        assertThat(member.submit(new BuiltIn.Release(hold - 1))).isNull();

        assertThatThrownBy(() -> member.submit(RUN)).isInstanceOf(RaftException.Unavailable.class);
        assertThat(member.submit(new BuiltIn.Release(hold))).isGreaterThan(hold);
    }

    @Test
    void migrationWithoutTargetsHoldsUpEveryQuery() {
        fill(2);

        step(proposalOf(stoppingEverything()));

        assertThatThrownBy(() -> member.read(new BuiltIn.GetBacklog("mailer")))
                .isInstanceOf(RaftException.Unavailable.class);
    }

    @Test
    void rowsExpireButNoTimerRunsWhileSuchAMigrationWaitsForMemory() {
        fill(1);
        run(tx -> tx.schedule(tx.put(OTHERS, 1, "brief", SECOND), SECOND, RUN));
        ServiceMessage next = proposalOf(stoppingEverything());
        limitHeap(0);
        member.apply(next);

        member.advance(Duration.ofSeconds(2));

        assertThat(member.status().tables()).containsEntry("others", 0L);
        assertThat(member.status().timers()).isOne();
        assertThat(member.changes).hasSize(1);
        assertThatThrownBy(() -> member.submit(RUN))
                .isInstanceOf(RaftException.Unavailable.class)
                .hasMessageContaining("-Xmx");
    }

    @Test
    void migrationThatHasMemoryAgainNoLongerReportsAFullHeap() {
        fill(10);
        ServiceMessage next = proposalOf(stoppingEverything());
        limitHeap(0);
        step(next);
        assertThatThrownBy(() -> member.submit(RUN)).hasMessageContaining("-Xmx");

        limitHeap(Long.MAX_VALUE);
        step(Signature.message(new BuiltIn.Tick()));

        assertThatThrownBy(() -> member.submit(RUN))
                .isInstanceOf(RaftException.Unavailable.class)
                .hasMessageNotContaining("-Xmx");
    }

    @ParameterizedTest
    @CsvSource({"40000, true", "60000, false"})
    void migrationLeavesHalfOfTheReserveToConsumers(int growth, boolean isMigrated) {
        fill(1);
        ServiceMessage next = proposalOf(
                base().migration("grow", ROWS, List.of(), (row, tx) -> tx.put(ROWS, row.key(), "x".repeat(growth))));
        drawOn(new HeapBudget() {
            @Override
            public long room() {
                return 0;
            }

            @Override
            public long reserve() {
                return 100_000;
            }
        });

        member.apply(next);

        assertThat(member.status().usedBytes() > growth).isEqualTo(isMigrated);
    }

    @Test
    void migrationDoesNotBringBackAnExpiredRow() {
        run(tx -> tx.put(ROWS, 1, "brief", SECOND));
        member.skip(SECOND);

        deploy(stoppingEverything());
        member.advance(SECOND);

        assertThat(member.rows(ROWS)).isEqualTo("[]");
    }

    @Test
    void migrationMayEmitEventsAndSetTimersWithoutNamingThem() {
        fill(1);

        deploy(base().migration("announce", ROWS, List.of(), (row, tx) -> {
            tx.emit(new Mail("ann"));
            tx.schedule("t", Duration.ofDays(1), RUN);
        }));

        assertThat(member.status().consumers()).containsEntry("mailer", 1L);
        assertThat(member.status().timers()).isOne();
    }

    @Test
    void figuresTellOfTheLatestSwitchAndOfAHeldOne() {
        deploy(base().feature("next"));
        assertThat(member.machine.figures())
                .containsEntry(ApplicationSwitch.REVOCABLE_SCHEMA.figure(), 2L)
                .doesNotContainKeys(ApplicationSwitch.FINAL_SCHEMA.figure(), "holds-upgrade");

        deploy(base().feature("next").retire("table others"));
        deploy(base().feature("next").retire("table others").holdUpgrade(true));

        assertThat(member.machine.figures())
                .containsEntry(ApplicationSwitch.FINAL_SCHEMA.figure(), 3L)
                .containsEntry("holds-upgrade", 1L)
                .doesNotContainKeys(ApplicationSwitch.REVOCABLE_SCHEMA.figure(), "retired-fields");
    }
}
