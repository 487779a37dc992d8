package io.github.reactiveraft.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.host.GroupId;
import java.nio.ByteBuffer;
import java.time.DayOfWeek;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;

/** Which shard a key belongs to, and what keeps it there. */
class ShardKeysTest {

    record Seat(String show, int number) {}

    record Hold(Seat seat, String customer, Optional<String> note) implements Command<Void> {}

    record HoldLater(String show, Seat seat) implements Command<Void> {}

    record Count(String show) implements Query<Long> {}

    record Browse() implements Query<Page<Seat, String>> {}

    private static final Table<Seat, String> SEATS = Table.of("seats", Seat.class, String.class);
    private static final Service SERVICE = keyedBy("seat.show").shards(2).build();
    private static final GroupId FIRST = GroupId.of("seats.0of2", 1);
    private static final Seat OWN = new Seat("bob", 1);
    private static final Seat FOREIGN = new Seat("ann", 1);

    private static ServiceBuilder withoutKeys() {
        return Service.named("seats")
                .table(SEATS)
                .voidCommand(Hold.class, (hold, tx) -> tx.put(SEATS, hold.seat(), hold.customer()))
                .voidCommand(
                        HoldLater.class, (later, tx) -> tx.schedule("hold", Duration.ofSeconds(1), hold(later.seat())))
                .query(Count.class, (count, view) -> view.count(SEATS, Range.all()));
    }

    private static ServiceBuilder keyedBy(String field) {
        return withoutKeys()
                .shardKey(Hold.class, field)
                .shardKey(HoldLater.class, "show")
                .shardKey(Count.class, "show");
    }

    private static Hold hold(Seat seat) {
        return new Hold(seat, "ann", Optional.empty());
    }

    /** The numbers come from a separate implementation of the manual's description. */
    @Test
    void hashNeverChanges() {
        Service service = Service.named("any").shards(1_000).build();

        assertThat(Stream.<Object>of(
                                "",
                                "ann",
                                "Zo\u00eb",
                                42,
                                42L,
                                -1L,
                                new UUID(1, 2),
                                DayOfWeek.MONDAY,
                                new Seat("lear", 7))
                        .map(service::shardOf))
                .containsExactly(267, 723, 496, 161, 161, 870, 273, 662, 905);
    }

    @Test
    void regularKeysSpreadEvenly() {
        Service service = Service.named("any").shards(16).build();
        int[] counts = new int[16];

        IntStream.range(0, 16_000).forEach(n -> counts[service.shardOf(16 * n)]++);

        assertThat(IntStream.of(counts)).allMatch(count -> count > 880 && count < 1_120);
    }

    @Test
    void buildNamesWhatIsMissingOrWrong() {
        assertThatThrownBy(withoutKeys().shards(1)::build)
                .hasMessage("These commands need a shardKey(): [Hold, HoldLater]");
        assertThatThrownBy(withoutKeys().shards(2).shardKey(Command.class, "seat")::build)
                .hasMessage("These queries need a shardKey() or a merge(): [Count]");
        assertThatThrownBy(keyedBy("seat.row")::build)
                .hasMessage("The shard key of Hold: Seat has no field 'row', only [show, number]");
        assertThatThrownBy(keyedBy("note")::build).hasMessageContaining("Hold.note cannot be optional");
        assertThatThrownBy(keyedBy("seat").shardKey(Hold.class, "customer")::build)
                .hasMessageContaining("more than one");
        assertThatThrownBy(keyedBy("seat").merge(Count.class, (count, all) -> 0L)::build)
                .hasMessageContaining("more than one");
        assertThatThrownBy(keyedBy("seat").shardKey(Seat.class, "show")::build)
                .hasMessageContaining("no command or query");
        assertThatThrownBy(() -> withoutKeys().merge(Browse.class, (browse, all) -> all.get(0)))
                .hasMessageContaining("cannot be merged");
        assertThatThrownBy(() -> withoutKeys().shards(0)).hasMessage("shards takes 1 to 1024, but is 0");
        assertThatThrownBy(Service.named("_seats").shards(2)::build).hasMessageContaining("name of a sharded service");
    }

    @Test
    void shardRejectsTheRequestsOfAnother() {
        Member member = Member.of(SERVICE, FIRST);

        member.submit(hold(OWN));

        assertThatThrownBy(() -> member.submit(hold(FOREIGN)))
                .isInstanceOf(RaftException.Rejected.class)
                .hasMessage("The key of this Hold belongs to shard 1, but this is shard 0 of 2");
        assertThatThrownBy(() -> member.read(new Count(FOREIGN.show()))).isInstanceOf(RaftException.Rejected.class);
        assertThat(member.read(new Count(OWN.show()))).isEqualTo(1);
    }

    @Test
    void timerCannotCarryTheKeyOfAnotherShard() {
        Member member = Member.of(SERVICE, FIRST);

        member.submit(new HoldLater(OWN.show(), OWN));
        assertThatThrownBy(() -> member.submit(new HoldLater(OWN.show(), FOREIGN)))
                .isInstanceOf(HandlerException.class);
        member.advance(Duration.ofSeconds(2));

        assertThat(member.rows(SEATS)).contains("'show':'" + OWN.show()).doesNotContain("'show':'" + FOREIGN.show());
    }

    @Test
    void releaseCannotChangeAKeyOrTheNumberOfShards() {
        Member member = Member.of(SERVICE, FIRST);

        StepVerifier.create(restore(member, SERVICE.machineFor(FIRST))).verifyComplete();
        assertRefused(
                member,
                keyedBy("customer").shards(2).build().machineFor(FIRST),
                "sharded by String seat.show in the cluster");
        assertThatThrownBy(() -> keyedBy("seat.show").shards(3).build().machineFor(FIRST))
                .hasMessageEndingWith("run a release with shards(2)");
        assertThatThrownBy(() -> member.replayedBy(withoutKeys().build()))
                .hasMessageContaining("belongs to shard 0 of 2");
    }

    @Test
    void shardRefusesTheBackupOfAnother() {
        assertRefused(
                Member.of(SERVICE, GroupId.of("seats.1of2", 2)), SERVICE.machineFor(FIRST), "belongs to shard 1 of 2");
        assertRefused(Member.of(withoutKeys().build()), SERVICE.machineFor(FIRST), "belongs to shard 0 of 1");
        assertRefused(Member.of(SERVICE), SERVICE.machineFor(FIRST), "belongs to shard all of 2");
    }

    @Test
    void oneShardHasTheSchemaOfAServiceWithoutShards() {
        assertThat(keyedBy("seat").shards(1).build().schema())
                .isEqualTo(withoutKeys().build().schema());
    }

    private static Mono<Void> restore(Member from, StateMachine<?, ?, ?> to) {
        return to.restore(Flux.just(ByteBuffer.wrap(from.snapshot())));
    }

    private static void assertRefused(Member from, StateMachine<?, ?, ?> to, String reason) {
        StepVerifier.create(restore(from, to))
                .verifyErrorSatisfies(error -> assertThat(error).hasMessageContaining(reason));
    }
}
