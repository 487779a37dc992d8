package io.github.reactiveraft.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import io.github.reactiveraft.tables.internal.protocol.Outcomes;
import io.github.reactiveraft.tables.internal.protocol.Signature;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Writes are installed only where the leader has expected them, and upon the writes that it has read. */
class WritesTest {

    record Add(long amount) implements Command<Long> {}

    static final Table<String, Long> TOTALS = Table.of("totals", String.class, Long.class);

    private static Service release(long factor) {
        return Service.named("totals")
                .table(TOTALS)
                .command(
                        Add.class,
                        (add, tx) -> tx.put(TOTALS, "t", tx.get(TOTALS, "t").orElse(0L) + factor * add.amount()))
                .build();
    }

    private static ServiceMessage add(long amount) {
        return Signature.message(new Add(amount));
    }

    private final Member member = Member.of(release(1));

    @Test
    void commandsOfABatchSeeEachOtherButNobodyElseDoes() {
        List<ServiceMessage> batch = member.execute(add(1), add(2));

        assertThat(member.rows(TOTALS)).isEqualTo("[]");
        assertThat(batch.stream().map(member::install).map(ServiceMessage::json))
                .containsExactly("{\"result\":1}", "{\"result\":3}");
    }

    @Test
    void writesAtAnotherIndexAreNotInstalled() {
        List<ServiceMessage> batch = member.execute(add(1), add(2));
        member.skipIndex();

        assertThat(batch.stream().map(member::install)).containsOnly(Outcomes.BUSY);
        assertThat(member.rows(TOTALS)).isEqualTo("[]");
        assertThat(member.changes).isEmpty();
    }

    @Test
    void writesInAnotherTermAreNotInstalled() {
        ServiceMessage writes = member.execute(add(1)).get(0);
        member.term++;

        assertThat(member.install(writes)).isEqualTo(Outcomes.BUSY);
    }

    @Test
    void writesUponSkippedOnesAreNotInstalled() {
        List<ServiceMessage> batch = member.execute(add(1), add(2));
        member.skipIndex();

        assertThat(member.install(batch.get(1))).isEqualTo(Outcomes.BUSY);
        assertThat(member.submit(new Add(5))).isEqualTo(5);
    }

    @Test
    void writesThatHaveMissedOthersAreNotInstalled() {
        ServiceMessage stale =
                member.execute(Signature.message(new BuiltIn.Tick()), add(2)).get(1);
        member.skipIndex();
        Member other = Member.of(release(1));
        other.skipIndex();
        other.submit(new Add(1));

        assertThat(other.install(stale)).isEqualTo(Outcomes.BUSY);
    }

    @Test
    void clientCannotSubmitWrites() {
        ServiceMessage writes = member.execute(add(1)).get(0);

        assertThatThrownBy(() -> member.machine.validate(writes)).isInstanceOf(RaftException.Rejected.class);
        assertThatThrownBy(() -> member.execute(writes)).isInstanceOf(RaftException.Rejected.class);
    }

    @Test
    void changedHandlerLeavesThePastAlone() {
        member.submit(new Add(10));

        Member next = member.replayedBy(release(100));

        assertThat(next.snapshot()).isEqualTo(member.snapshot());
        assertThat(next.submit(new Add(1))).isEqualTo(110);
    }

    @Test
    void handlersMayChangeOnceTheLoggedCommandsAreCompacted() {
        Member former = Member.replaying(release(1));
        former.submit(new Add(10));
        assertThat(former.status().pending()).singleElement().asString().startsWith("log writes instead of commands");

        Member next = former.restartedAs(release(1), true);
        next.advance(Duration.ZERO);
        assertThat(next.machine.leaderExecution().orElseThrow().compactionIndex())
                .isEqualTo(3);
        assertThat(next.status().handlersMayChangeFrom()).isEmpty();

        next.upgrade();
        assertThat(next.status().handlersMayChangeFrom()).contains(4L);
        assertThat(next.status().pending()).isEmpty();
        assertThat(next.submit(new Add(1))).isEqualTo(11);
    }

    @Test
    void memberThatHasReplayedAnotherHandlerNeverAgreesWithTheOthers() {
        Member former = Member.replaying(release(1));
        former.submit(new Add(10));
        Member sound = former.restartedAs(release(1), true);
        Member wrong = former.replayedBy(release(2)).restartedAs(release(2), true);

        // It overwrites the only row that differs.
        sound.submit(new Add(1));
        wrong.install(sound.log.get(0));

        assertThat(wrong.rows(TOTALS)).isEqualTo(sound.rows(TOTALS));
        assertThat(wrong.restartedAs(release(2)).machine.digest()).isNotEqualTo(sound.machine.digest());
        assertThat(wrong.machine.upgradeCommand()).isPresent().isNotEqualTo(sound.machine.upgradeCommand());
    }

    @Test
    void commandIsNeverReplayedOnceHandlersMayChange() {
        Member wrapped = member.restartedAs(release(1), false);

        assertThatThrownBy(() -> wrapped.submit(new Add(1))).hasMessageContaining("must pass on leaderExecution()");
        assertThat(wrapped.install(add(1)).json()).startsWith("{\"rejected\"");
    }
}
