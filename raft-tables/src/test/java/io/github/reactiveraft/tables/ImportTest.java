package io.github.reactiveraft.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.LeaderExecution;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.host.GroupId;
import io.github.reactiveraft.tables.internal.protocol.Import;
import io.github.reactiveraft.tables.internal.protocol.Signature;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ImportTest {

    record User(String mail, int age, @Default("EUR") String currency) {
        User {
            if (age < 0) {
                throw new IllegalArgumentException("an age cannot be negative");
            }
        }
    }

    record Touch(String id) implements Command<Void> {}

    private static final Table<String, User> USERS = Table.of("users", String.class, User.class);
    private static final long NOW = Instant.parse("2030-01-01T00:00:00Z").toEpochMilli();

    private static ServiceBuilder shop() {
        return Service.named("shop")
                .table(USERS, USERS.uniqueIndex("mail"))
                .voidCommand(Touch.class, (touch, tx) -> {});
    }

    private static Import.Row user(String id, String mail, int age) {
        return new Import.Row('"' + id + '"', "{\"mail\":\"" + mail + "\",\"age\":" + age + "}", Optional.empty());
    }

    private static Import.Row until(Import.Row row, long expiresAt) {
        return new Import.Row(row.key(), row.value(), Optional.of(expiresAt));
    }

    private static Import of(Import.Row... rows) {
        return new Import("users", List.of(rows), false, false, Optional.empty());
    }

    private static Import overwriting(Import.Row... rows) {
        return new Import("users", List.of(rows), true, false, Optional.empty());
    }

    private static List<String> results(Import.Answer answer) {
        return answer.rows().stream()
                .map(row -> (row.verdict() + " " + row.field() + " " + row.cause()).strip())
                .toList();
    }

    @Test
    void eachRowPassesTheChecksOfAPutAndReachesTheFollowers() {
        Member member = Member.of(shop().build());

        Import.Answer answer = member.submit(of(
                user("ann", "a", 30),
                user("bob", "b", -1),
                user("cy", "a", 20),
                new Import.Row("\"di\"", "{\"mail\":\"d\",\"age\":\"old\"}", Optional.empty()),
                new Import.Row("5", "{}", Optional.empty()),
                new Import.Row("\"ed\"", "{\"mail\":\"e\",\"age\":1,\"colour\":2}", Optional.empty()),
                user("x".repeat(5_000), "x", 1),
                user("flo", "f", 40)));

        assertThat(results(answer))
                .zipSatisfy(
                        List.of(
                                "INSERTED",
                                "BAD value an age cannot be negative",
                                "BAD  another row has the same values in the unique index users(mail)",
                                "BAD value.age 'old' is not a valid int",
                                "BAD key expected a string",
                                "BAD value there is no field 'colour'",
                                "BAD  A row of the table users has a key of",
                                "INSERTED"),
                        (result, start) -> assertThat(result).startsWith(start));
        assertThat(member.rows(USERS))
                .isEqualTo("[{'key':'ann','value':{'age':30,'mail':'a'}},{'key':'flo','value':{'age':40,'mail':'f'}}]");
        assertThat(member.changes).hasSize(2);
    }

    @Test
    void rowIsReplacedOnlyOnRequestAndKeepsItsExpiryUnlessOneIsGiven() {
        Member member = Member.of(shop().build());
        member.submit(of(until(user("ann", "a", 30), NOW + 60_000)));

        assertThat(results(member.submit(of(
                        user("ann", "a", 30),
                        user("ann", "a", 31),
                        until(user("ann", "a", 30), Long.MAX_VALUE),
                        until(user("bob", "b", 1), NOW)))))
                .containsExactly("UNCHANGED", "EXISTS  age", "EXISTS  its expiry", "EXPIRED");
        assertThat(member.changes).hasSize(1);

        assertThat(results(member.submit(overwriting(user("ann", "a", 31))))).containsExactly("REPLACED");
        assertThat(results(member.submit(overwriting(until(user("ann", "a", 32), NOW)))))
                .singleElement()
                .asString()
                .startsWith("BAD expiresAt");
        assertThat(member.rows(USERS)).contains("31");
        member.advance(Duration.ofSeconds(61));
        assertThat(member.rows(USERS)).isEqualTo("[]");
    }

    @Test
    void dryRunStopsWhereTheQuotaStopsTheImport() {
        Member member = Member.of(shop().quota(2_000).build());
        List<Import.Row> rows =
                IntStream.range(0, 20).mapToObj(n -> user("u" + n, "m" + n, n)).toList();

        Import.Answer first =
                member.submit(new Import("users", rows.subList(0, 5), false, false, Optional.of(Import.Growth.NONE)));
        Import.Answer rest =
                member.submit(new Import("users", rows.subList(5, 20), false, false, Optional.of(first.growth())));
        assertThat(member.rows(USERS)).isEqualTo("[]");
        assertThat(member.changes).isEmpty();

        List<String> real = results(member.submit(of(rows.toArray(Import.Row[]::new))));
        assertThat(real).last().asString().contains("STOPPED", "quota of 2000 bytes");
        assertThat(results(rest)).isEqualTo(real.subList(5, real.size()));
        assertThat(member.status().usedBytes()).isBetween(1_800L, 2_000L);
    }

    @Test
    void shardKeepsItsOwnRowsAndTellsWhereTheOthersBelong() {
        Service sharded = Service.named("shop").shards(3).shardKey(USERS).build();
        Member member = Member.of(sharded, GroupId.of("shop.1of3", 1));
        List<String> ids = IntStream.range(0, 30).mapToObj(n -> "u" + n).toList();

        Import.Answer answer =
                member.submit(of(ids.stream().map(id -> user(id, id, 1)).toArray(Import.Row[]::new)));

        assertThat(answer.rows())
                .map(row -> row.verdict() == Import.Verdict.INSERTED ? 1 : row.shard())
                .containsExactlyElementsOf(ids.stream().map(sharded::shardOf).toList());
    }

    @Test
    void tableWithoutAShardKeyNeedsAChosenShard() {
        Member member =
                Member.of(Service.named("shop").shards(3).shardLocal(USERS).build(), GroupId.of("shop.1of3", 1));

        assertThatThrownBy(() -> member.submit(of(user("ann", "a", 1)))).hasMessageContaining("no shard key");
        assertThat(results(member.submit(
                        new Import("users", List.of(user("ann", "a", 1)), false, true, Optional.empty()))))
                .containsExactly("INSERTED");
    }

    @Test
    void tablesOfTheFrameworkTakeNoRows() {
        Member member = Member.of(shop().build());

        assertThatThrownBy(() -> member.submit(new Import("raft-timers", List.of(), false, false, Optional.empty())))
                .hasMessageContaining("only [users]");
    }

    @Test
    void spellingThatTheTransportWouldNotRecogniseIsRejected() {
        Member member = Member.of(shop().build());
        String command = Signature.message(of(user("ann", "a", 1))).json();

        assertThat(List.of(
                        " " + command,
                        "{ " + command.substring(1),
                        command.replace("raft-admin", "raft\\u002dadmin"),
                        "{\"raft-once\":{\"key\":\"k\",\"command\":" + command + "}}"))
                .allSatisfy(other -> assertThatThrownBy(() -> member.apply(ServiceMessage.of(other)))
                        .isInstanceOf(RaftException.Rejected.class));
        assertThat(member.rows(USERS)).isEqualTo("[]");
    }

    record Name(String name) {}

    @StoredAs("Name")
    record NameAndMail(String name, @Default("none") String mail) {}

    private static final Table<String, Name> NAMES = Table.of("users", String.class, Name.class);
    private static final Table<String, NameAndMail> MAILS = Table.of("users", String.class, NameAndMail.class);

    private static Import.Row ann(String json) {
        return new Import.Row("\"ann\"", json.replace('\'', '"'), Optional.empty());
    }

    private static Member withMail() {
        Member member = Member.of(Service.named("shop").table(NAMES).build())
                .restartedAs(Service.named("shop").table(MAILS).build())
                .upgrade();
        member.submit(of(ann("{'name':'Ann','mail':'secret'}")));
        return member;
    }

    @Test
    void overwritingDropsARetiredFieldAndAnOldExportStillImports() {
        Member member = withMail()
                .restartedAs(
                        Service.named("shop").table(MAILS).retire("Name.mail").build())
                .upgrade();
        assertThat(member.machine.figures()).containsEntry("retired-fields", 1L);

        assertThat(results(member.submit(of(ann("{'name':'Ann'}"))))).containsExactly("UNCHANGED");
        assertThat(results(member.submit(overwriting(ann("{'name':'Ann','mail':'secret'}")))))
                .containsExactly("REPLACED");
        assertThat(member.rows(MAILS)).doesNotContain("secret");
    }

    @Test
    void afterARollbackALaterFieldIsKeptOrDroppedAsTheFileSaysButNeverSet() {
        Member member = withMail()
                .restartedAs(Service.named("shop").table(NAMES).build())
                .upgrade();

        assertThat(results(member.submit(of(ann("{'name':'Ann','mail':'secret'}"), ann("{'name':'Ann'}")))))
                .containsExactly("UNCHANGED", "EXISTS  mail");
        assertThat(results(member.submit(
                        overwriting(ann("{'name':'Anne','mail':'secret'}"), ann("{'name':'A','mail':5}")))))
                .satisfiesExactly(
                        kept -> assertThat(kept).isEqualTo("REPLACED"),
                        set -> assertThat(set).startsWith("BAD").contains("deploy that again"));
        assertThat(member.rows(NAMES)).contains("{'mail':'secret','name':'Anne'}");

        member.submit(overwriting(ann("{'name':'Anne','mail':'none'}")));
        assertThat(member.rows(NAMES)).contains("{'name':'Anne'}");
    }

    @Test
    void batchEndsWhenItsTimeIsUp() {
        Member member = Member.of(shop().build());
        Member.Place place = member.placeAfter(0);
        LeaderExecution.Context late = new LeaderExecution.Context() {
            @Override
            public long term() {
                return place.term();
            }

            @Override
            public long index() {
                return place.index();
            }

            @Override
            public Instant timestamp() {
                return place.timestamp();
            }

            @Override
            public long applyIndex(int byteCount) {
                return place.index();
            }

            @Override
            public void endBatch() {}

            @Override
            public boolean isTimeUp() {
                return true;
            }
        };
        LeaderExecution.Batch batch = member.begin(false);
        String command =
                Signature.message(of(user("ann", "a", 1), user("bob", "b", 2))).json();

        member.install(
                member.machine.commandCodec().decode(batch.execute(StandardCharsets.UTF_8.encode(command), late)));

        batch.close();
        assertThat(member.rows(USERS)).contains("ann").doesNotContain("bob");
    }

    /** A member of release 0.5 would forward the command of any client. */
    @Test
    void importWaitsForItsFeatureLevel() {
        Member member = Member.of(shop().build());
        member.executions().forEach(execution -> execution.switchedOn(3));

        assertThatThrownBy(() -> member.submit(of(user("ann", "a", 1)))).isInstanceOf(RaftException.NewerVersion.class);
    }
}
