package io.github.reactiveraft.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.tables.internal.json.Json;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import io.github.reactiveraft.tables.internal.protocol.KeyOptions;
import io.github.reactiveraft.tables.internal.protocol.KeyedCommand;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IdempotencyKeyTest {

    record Pay(long amount, @Default("0") double rate) implements Command<Long> {}

    record Echo(int length) implements Command<String> {}

    static final Table<String, Long> PAID = Table.of("paid", String.class, Long.class);

    private long limit = 100;

    private final ServiceBuilder builder = Service.named("payments")
            .table(PAID)
            .idempotencyKeyRetention(Duration.ofHours(1))
            .command(
                    Echo.class,
                    (echo, tx) -> "x"
                            .repeat(tx.put(PAID, "echo", (long) echo.length()).intValue()))
            .command(Pay.class, (pay, tx) -> {
                if (pay.amount() / limit > 0) {
                    throw new Refusal("Too much");
                }
                return tx.put(PAID, "a", tx.get(PAID, "a").orElse(0L) + pay.amount());
            });

    private final Member member = Member.of(builder.build());

    private static ServiceMessage once(String command) {
        return ServiceMessage.of("{\"raft-once\": {\"command\": " + command + " , \"key\": \"\\u006b\"}}");
    }

    @Test
    void repetitionGetsTheFirstResultUntilTheKeyExpires() {
        assertThat(member.submit(new Pay(5, 0), "k")).isEqualTo(5);
        Member restarted = member.restartedAs(builder.build());

        assertThat(restarted.submit(new Pay(5, 0), "other")).isEqualTo(10);
        assertThat(restarted.submit(new Pay(5, 0), "k")).isEqualTo(5);
        restarted.advance(Duration.ofHours(1));
        assertThat(restarted.submit(new Pay(5, 0), "k")).isEqualTo(15);
    }

    @Test
    void repetitionInTheSameBatchAndInOtherJsonIsRecognised() {
        List<ServiceMessage> batch = member.execute(
                once("{\"Pay\":{\"amount\":5,\"rate\":4.9E-324}}"),
                once("{ \"Pay\": { \"rate\": 5.0e-324, \"amount\": \"5\" } }"));

        assertThat(batch.stream().map(member::install).map(ServiceMessage::json))
                .containsOnly("{\"result\":5}");
    }

    @Test
    void repetitionIsNotRejectedByAStricterRelease() {
        member.submit(new Pay(5, 0), "k");
        Member stricter = member.restartedAs(builder.validate(Pay.class, pay -> {
                    throw new IllegalArgumentException("Closed");
                })
                .build());

        assertThat(stricter.submit(new Pay(5, 0), "k")).isEqualTo(5);
        assertThatThrownBy(() -> stricter.submit(new Pay(5, 0), "new"))
                .isInstanceOf(RaftException.Rejected.class)
                .hasMessage("Closed");
    }

    @Test
    void repetitionOfARetiredCommandGetsItsResult() {
        member.submit(new Pay(5, 0), "k");

        Member retired =
                member.restartedAs(builder.retire("command Pay").build()).upgrade();

        assertThat(retired.submit(new Pay(5, 0), "k")).isEqualTo(5);
        assertThatThrownBy(() -> retired.submit(new Pay(5, 0), "new")).hasMessageContaining("retired");
    }

    @Test
    void anotherCommandIsRefused() {
        member.submit(new Pay(5, 0), "k");

        assertThatExceptionOfType(Refusal.class)
                .isThrownBy(() -> member.submit(new Pay(5, 0.5), "k"))
                .satisfies(refusal ->
                        assertThat(refusal.reason(Refusal.KeyReused.class)).isPresent());
    }

    @Test
    void refusalAndFailureAreKept() {
        assertThatThrownBy(() -> member.submit(new Pay(500, 0), "refused")).hasMessage("Too much");
        limit = 0;
        assertThatThrownBy(() -> member.submit(new Pay(500, 0), "failed")).isInstanceOf(HandlerException.class);

        limit = 1_000;

        assertThatThrownBy(() -> member.submit(new Pay(500, 0), "refused")).hasMessage("Too much");
        assertThatThrownBy(() -> member.submit(new Pay(500, 0), "failed")).isInstanceOf(HandlerException.class);
        assertThat(member.submit(new Pay(500, 0), "new")).isEqualTo(500);
    }

    @Test
    void commandWhoseOutcomeCannotBeKeptChangesNothing() {
        assertThatThrownBy(() -> member.submit(new Echo(300_000), "k")).isInstanceOf(HandlerException.class);
        assertThat(member.rows(PAID)).isEqualTo("[]");

        Member full = Member.of(builder.quota(200).build());
        assertThatThrownBy(() -> full.submit(new Pay(1, 0), "k")).hasMessageContaining("QuotaExceeded");
        assertThat(full.submit(new Pay(1, 0))).isEqualTo(1);
    }

    @Test
    void fullServiceStillRecordsTheTargetOfACommandThatMayRemoveRows() {
        Member full = Member.of(builder.quota(200).build());
        full.submit(new Pay(1, 0));

        full.submit(new BuiltIn.Target(1), "k");

        assertThatThrownBy(() -> full.submit(new BuiltIn.Target(2), "k")).hasMessageContaining("another command");
    }

    @Test
    void malformedKeysAreRejected() {
        String pay = "\"command\":{\"Pay\":{\"amount\":1}}";
        for (String fields : List.of(
                pay,
                "\"key\":\"\"," + pay,
                "\"key\":1," + pay,
                "\"key\":\"" + "k".repeat(256) + "\"," + pay,
                "\"key\":\"k\",\"more\":[]," + pay,
                "\"key\":\"k\",\"command\":1",
                "\"key\":\"k\",\"command\":{\"raft-tick\":{}}",
                "\"key\":\"k")) {
            assertThatThrownBy(() -> member.send("{\"raft-once\":{" + fields + "}}"))
                    .as(fields)
                    .isInstanceOf(RaftException.Rejected.class);
        }
    }

    @Test
    void clusterThatLogsCommandsTakesNoKey() {
        assertThatThrownBy(() -> Member.replaying(builder.build()).submit(new Pay(1, 0), "k"))
                .isInstanceOf(RaftException.NewerVersion.class);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void outcomeIsFoundUnderItsKeyAndItsAlias(int version) {
        member.executions().forEach(execution -> execution.switchedOn(version));
        member.submit(new Pay(5, 0), "first alone");

        assertThat(payWith("a", "first alone")).isEqualTo("{\"result\":5}");
        assertThat(List.of(payWith("b", "cookie 1"), payWith("b", "cookie 2"))).containsOnly("{\"result\":10}");
        assertThat(member.submit(new Pay(5, 0), "cookie 1")).isEqualTo(10);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4})
    void sharedKeyGivesItsOutcomeOnlyToTheFirstCaller(int version) {
        member.executions().forEach(execution -> execution.switchedOn(version));
        KeyOptions shared = KeyOptions.NONE.withSharedKey("random");

        assertThat(List.of(payWith("ann", shared), payWith("ann", shared), payWith("ann", KeyOptions.NONE)))
                .containsOnly("{\"result\":5}");
        assertThat(List.of(payWith("bob", shared), payWith("random", KeyOptions.NONE)))
                .allMatch(outcome -> outcome.contains("KeyReused"));
    }

    @Test
    void formerKeysAreReadButNoLongerWritten() {
        member.submit(new Pay(5, 0), "old cookie");
        KeyOptions one = KeyOptions.NONE.keepingOneKey();

        assertThat(payWith("ann", one.withSharedKey("old").withAlias("old cookie")))
                .isEqualTo("{\"result\":5}");
        assertThat(payWith("bob", one.withSharedKey("old"))).contains("KeyReused");
        assertThat(payWith("ann 2", one.withSharedKey("new").withAlias("cookie")))
                .isEqualTo("{\"result\":10}");
        assertThat(List.of(member.submit(new Pay(5, 0), "ann 2"), member.submit(new Pay(5, 0), "cookie")))
                .containsExactly(15L, 20L);
    }

    @Test
    void optionsThatAnEarlierLeaderWouldIgnoreNeedTheSwitch() {
        member.executions().forEach(execution -> execution.switchedOn(3));

        for (KeyOptions options : List.of(KeyOptions.NONE.keepingOneKey(), KeyOptions.NONE.overtaking())) {
            assertThatThrownBy(() -> payWith("k", options)).matches(KeyOptions::areTooNew);
        }
    }

    private String payWith(String key, String alias) {
        return payWith(key, KeyOptions.NONE.withAlias(alias));
    }

    private String payWith(String key, KeyOptions options) {
        return member.send(new KeyedCommand(key, Json.utf8("{\"Pay\":{\"amount\":5}}"), options)
                        .message()
                        .json())
                .json();
    }
}
