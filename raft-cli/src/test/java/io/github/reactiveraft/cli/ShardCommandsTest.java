package io.github.reactiveraft.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.Query;
import io.github.reactiveraft.tables.Range;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceClient;
import io.github.reactiveraft.tables.Table;
import io.github.reactiveraft.tables.Update;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;

/** The command line and a service in shards. */
@Timeout(120)
@Tag("slow")
class ShardCommandsTest extends HostFixture {

    record Add(String account, long amount) implements Command<Long> {}

    record Balance(String account) implements Query<Long> {}

    record Total() implements Query<Long> {}

    private static final Table<String, Long> ACCOUNTS = Table.of("accounts", String.class, Long.class);

    static final Service BANK = Service.named("bank")
            .shards(2)
            .shardKey(ACCOUNTS)
            .command(
                    Add.class,
                    (add, tx) -> tx.put(
                            ACCOUNTS,
                            add.account(),
                            tx.get(ACCOUNTS, add.account()).orElse(0L) + add.amount()))
            .shardKey(Add.class, "account")
            .query(
                    Balance.class,
                    (balance, view) -> view.get(ACCOUNTS, balance.account()).orElse(0L))
            .shardKey(Balance.class, "account")
            .query(
                    Total.class,
                    (total, view) -> view.values(ACCOUNTS, Range.all()).reduce(0L, Long::sum))
            .merge(Total.class, (total, parts) -> parts.stream().reduce(0L, Long::sum))
            .build();

    private static String accountIn(int shard) {
        return IntStream.range(0, 100)
                .mapToObj(n -> "a" + n)
                .filter(key -> BANK.shardOf(key) == shard)
                .findFirst()
                .orElseThrow();
    }

    @BeforeEach
    void create() {
        bootstrap(1);
        raft("groups create bank --kind bank --shards 2 --replicas 1").done();
    }

    @Test
    void callGoesToTheShardOfItsKeyAndCallsAPartAPart() {
        String account = "{\"account\":\"" + accountIn(1) + "\"";

        assertThat(raft("call Add " + account + ",\"amount\":5} --group bank")
                        .done()
                        .strip())
                .isEqualTo("5");
        assertThat(raft("call Balance " + account + "} --group bank.1of2").err())
                .isEmpty();
        assertThat(raft("call Total --group bank").done().strip()).isEqualTo("{\"bank.0of2\":0,\"bank.1of2\":5}");
        assertThat(raft("call Total --group bank.1of2").err()).contains("only the part of shard 1 of 2");
        assertThat(raft("call Add {} --group bank").failed(5)).contains("account");
    }

    @Test
    void statusCoversEveryShard() {
        assertThat(raft("service --group bank").done()).containsSubsequence("0 of 2", "Handlers", "1 of 2", "Handlers");
        assertThat(raft("service --group bank --json").done()).hasLineCount(2);
        assertThat(raft("service --group bank.1of2 --json").done()).hasLineCount(1);
    }

    @Test
    void verificationOfADirectoryNoticesAWholeFileInTheWrongPlace() throws IOException {
        Path all = root.resolve("all");
        raft("groups backup DIR/all").done();
        assertThat(raft("verify-backup DIR/all").done())
                .contains("bank.0of2.backup is whole", "bank.1of2.backup is whole");

        Files.copy(
                all.resolve("bank.0of2.backup"), all.resolve("bank.1of2.backup"), StandardCopyOption.REPLACE_EXISTING);

        assertThat(raft("verify-backup DIR/all").failed(1)).contains("is not the file that the manifest lists");
    }

    @Test
    void backupUnderLoadIsOfOneMoment() {
        ServiceClient bank = BANK.client(first());
        // At any moment, the total is 0 or 1.
        Disposable load = Mono.defer(
                        () -> bank.submit(new Add(accountIn(0), 1)).then(bank.submit(new Add(accountIn(1), -1))))
                .repeat()
                .subscribe();
        bank.follow(ACCOUNTS, Range.all()).take(50).blockLast(LIMIT);

        Run backup = raft("groups backup DIR/all");
        load.dispose();
        raft("groups restore DIR/all bank --as copy --directory DIR/h1").done();

        assertThat(backup.done()).contains("is complete");
        assertThat(backup.err()).doesNotContain("one moment");
        ServiceClient copy = BANK.client(first(), "copy");
        assertThat(copy.read(new Total()).block(LIMIT)).isBetween(0L, 1L);
        assertThat(copy.submit(new Add("new", 3)).block(Duration.ofSeconds(5))).isEqualTo(3);
        assertThatThrownBy(() -> copy.follow(ACCOUNTS, Range.all())
                        .filter(update -> update.kind() == Update.Kind.SYNCED)
                        .flatMap(synced -> copy.close())
                        .blockLast(LIMIT))
                .isInstanceOf(RaftException.Closed.class);
        assertThat(bank.read(new Total()).block(LIMIT)).isBetween(0L, 1L);
    }
}
