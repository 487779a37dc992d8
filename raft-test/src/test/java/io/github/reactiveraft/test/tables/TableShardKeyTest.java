package io.github.reactiveraft.test.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.ReadMode;
import io.github.reactiveraft.api.ReadToken;
import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.HandlerException;
import io.github.reactiveraft.tables.Index;
import io.github.reactiveraft.tables.Query;
import io.github.reactiveraft.tables.Range;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.tables.Table;
import io.github.reactiveraft.tables.Update;
import io.github.reactiveraft.test.HostCluster;
import io.github.reactiveraft.test.RaftClusters;
import io.github.reactiveraft.test.Seeds;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.test.StepVerifier;

/** A handler cannot use the rows of another shard unnoticed, even in a test with a single group. */
class TableShardKeyTest {

    record Transfer(String from, String to) implements Command<Long> {}

    record Forget(String from, String other) implements Command<Boolean> {}

    record Remind(String from, String other) implements Command<Void> {}

    record Peek(String from, String other) implements Query<Long> {}

    record Line(String customer, String product) {}

    record Amount(int count, String note) {}

    record Scan(String from, String how, String customer) implements Query<Long> {}

    private static final Table<Line, Amount> LINES = Table.of("lines", Line.class, Amount.class);
    private static final Index<Line, Amount> BY_NOTE = LINES.uniqueIndex("note", "customer");

    private final ShardedBank bank = new ShardedBank();
    private final String own = bank.accountIn(0);
    private final String other = bank.accountIn(1);
    private final Service service = bank.builder()
            .table(BY_NOTE)
            .shardKey(LINES, "customer")
            .command(Transfer.class, (transfer, tx) -> {
                tx.put(ShardedBank.ACCOUNTS, transfer.from(), -1L);
                return tx.put(ShardedBank.ACCOUNTS, transfer.to(), 1L);
            })
            .shardKey(Transfer.class, "from")
            .command(Forget.class, (forget, tx) -> tx.remove(ShardedBank.ACCOUNTS, forget.other()))
            .shardKey(Forget.class, "from")
            .voidCommand(
                    Remind.class,
                    (remind, tx) -> tx.schedule("t", Duration.ofSeconds(1), new ShardedBank.Deposit(remind.other(), 1)))
            .shardKey(Remind.class, "from")
            .query(
                    Peek.class,
                    (peek, view) -> view.get(ShardedBank.ACCOUNTS, peek.other()).orElse(0L))
            .shardKey(Peek.class, "from")
            .query(Scan.class, (scan, view) -> switch (scan.how()) {
                case "prefix" -> view.count(LINES, Range.prefix(scan.customer()));
                case "key" -> view.count(LINES, Range.prefix(new Line(scan.customer(), "tea")));
                case "index" -> view.count(BY_NOTE, Range.prefix("note", scan.customer()));
                case "note" -> view.count(BY_NOTE, Range.prefix("note"));
                default -> view.count(LINES, Range.all());
            })
            .shardKey(Scan.class, "from")
            .build();

    private static void assertFails(Mono<?> call, String because) {
        StepVerifier.create(call)
                .verifyErrorSatisfies(failure ->
                        assertThat(failure).isInstanceOf(HandlerException.class).hasMessageContaining(because));
    }

    @Seeds(1)
    void rowsAndTimersOfAnotherShardFailTheHandler(RaftClusters clusters) {
        ServiceClient client =
                ServiceClient.of(clusters.simulated(service::machine).client("c1"));

        assertFails(client.submit(new Transfer(own, other)), "a row of the table accounts belongs to shard 1");
        assertFails(client.submit(new Forget(own, other)), "belongs to shard 1");
        assertFails(client.submit(new Remind(own, other)), "a timer's command belongs to shard 1");
        assertFails(client.read(new Peek(own, other)), "belongs to shard 1");
        StepVerifier.create(client.read(new Peek(own, own))).expectNext(0L).verifyComplete();
        StepVerifier.create(client.submit(new Transfer(own, own)))
                .expectNext(1L)
                .verifyComplete();
    }

    @Seeds(1)
    void rangeMustLieInTheOwnShard(RaftClusters clusters) {
        ServiceClient client =
                ServiceClient.of(clusters.simulated(service::machine).client("c1"));

        for (String how : List.of("prefix", "key", "index")) {
            StepVerifier.create(client.read(new Scan(own, how, own)))
                    .expectNext(0L)
                    .verifyComplete();
            assertFails(client.read(new Scan(own, how, other)), "belongs to shard 1");
        }
        assertFails(client.read(new Scan(own, "note", own)), "has rows in every shard");
        assertFails(client.read(new Scan(own, "all", own)), "has rows in every shard");
    }

    @Test
    void whatCannotWorkAcrossShardsIsNotBuilt() {
        Table<Long, Long> numbered = Table.of("numbered", Long.class, Long.class);

        assertThatThrownBy(bank.builder().table(LINES)::build)
                .hasMessageContaining("need a shardKey() or shardLocal(): [lines]");
        assertThatThrownBy(bank.builder().table(LINES.uniqueIndex("note")).shardKey(LINES, "customer")::build)
                .hasMessageContaining("lines(note) cannot be unique");
        Table<Line, Line> shadowed = Table.of("shadowed", Line.class, Line.class);
        assertThatThrownBy(
                        bank.builder().table(shadowed.uniqueIndex("customer")).shardKey(shadowed, "customer")::build)
                .hasMessageContaining("cannot be unique");
        assertThatThrownBy(bank.builder().shardKey(LINES, "client")::build).hasMessageContaining("no field 'client'");
        assertThatThrownBy(bank.builder().shardKey(numbered)::build).hasMessageContaining("shard key of the type long");
        assertThatThrownBy(bank.builder().shardLocal(ShardedBank.ACCOUNTS)::build)
                .hasMessageContaining("more than one");
    }

    @Seeds(1)
    void serviceWithoutDeclarationsRunsAndNamesItsTables(RaftClusters clusters) {
        Service released = Service.named("old").shards(2).table(LINES).build();

        StepVerifier.create(clusters.simulated(released::machine)
                        .client("c1")
                        .read(ServiceMessage.of("{\"raft-status\":{}}")))
                .assertNext(status -> assertThat(status.json()).contains("The table lines declares no shard key"))
                .verifyComplete();
    }

    @Seeds(1)
    void clientKeepsKeysAndTokensToTheirShard(RaftClusters clusters) {
        HostCluster hosts = clusters.hosts(Map.of("bank", service::machineFor), spec -> {});
        hosts.createGroup(service.groupSpec()).block();
        ServiceClient client = service.client(hosts.backgroundClient(), "bank", hosts.scheduler());
        ReadMode local = ReadMode.local(ReadToken.start());
        Mono<Long> ofOwn = hosts.drive(client.shardFor(own).read(new Peek(own, own), local));

        StepVerifier.create(ofOwn).expectNext(0L).verifyComplete();
        StepVerifier.create(hosts.drive(client.shardFor(other).read(new Peek(other, other), local)))
                .verifyErrorSatisfies(failure -> assertThat(failure)
                        .isInstanceOf(RaftException.Rejected.class)
                        .hasMessageContaining("token belongs to group bank.0of3"));
        StepVerifier.create(ofOwn).expectNext(0L).verifyComplete();
        assertThatThrownBy(() -> client.shardFor(42)).hasMessageContaining("shard key of the type int");
        Update<Line, Amount> synced = hosts.drive(
                        client.follow(LINES, Range.prefix(own)).elementAt(1))
                .blockOptional()
                .orElseThrow();
        StepVerifier.create(hosts.drive(client.shardFor(own)
                        .follow(LINES, Range.prefix(own))
                        .elementAt(1)
                        .map(Update::position)))
                .expectNext(synced.position())
                .verifyComplete();
    }
}
