package io.github.reactiveraft.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import io.github.reactiveraft.tables.internal.protocol.Signature;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The methods of a transaction with unusual arguments, and on rows that have expired but are not removed yet. */
class TransactionLimitsTest extends MachineFixture {

    record Undeclared() implements Command<Void> {}

    @StoredAs("Run")
    record Namesake(int number) implements Command<Long> {}

    record Tenant(String name) implements Command<Void> {}

    record TenantName(String name) implements Query<String> {}

    record Total() implements Query<Long> {}

    private void assertFails(Consumer<Transaction> handler, String why) {
        assertThat(this.<String>ask(tx -> {
                    try {
                        handler.accept(tx);
                        return "It has not failed";
                    } catch (IllegalArgumentException | IllegalStateException | Refusal failure) {
                        return String.valueOf(failure.getMessage());
                    }
                }))
                .contains(why);
    }

    /** Only the first of the expired rows and due timers is gone when the handler runs. */
    private <T> T askInAHurry(Function<Transaction, T> question) {
        List<T> answer = new ArrayList<>();
        code = tx -> answer.add(question.apply(tx));
        step(Signature.message(RUN));
        return answer.get(0);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, -1})
    void timeToLiveMustBePositive(int seconds) {
        assertFails(tx -> tx.put(ROWS, 1, "a", Duration.ofSeconds(seconds)), "must be positive");
    }

    @Test
    void expiryInThePastRemovesTheRow() {
        fill(1);

        run(tx -> tx.put(ROWS, 0, "new", tx.now()));

        assertThat(member.rows(ROWS)).isEqualTo("[]");
    }

    @Test
    void timerWithAnyNegativeDelayIsDueAtOnce() {
        run(tx -> tx.schedule("t", Duration.ofSeconds(Long.MIN_VALUE), RUN));
        code = tx -> tx.put(ROWS, 1, "ran");

        member.advance(Duration.ofMillis(20));

        assertThat(member.rows(ROWS)).contains("ran");
    }

    @Test
    void whatIsNotDeclaredCannotBeUsed() {
        assertFails(tx -> tx.schedule("t", SECOND, new Undeclared()), "command()");
        assertFails(tx -> tx.schedule("t", SECOND, new Namesake(1)), "command()");
        assertFails(tx -> tx.isEnabled("unknown"), "feature()");
    }

    @Test
    void eventLargerThanAValueIsNotEmitted() {
        assertFails(tx -> tx.emit(new Mail("x".repeat(1 << 20))), "the limit is 1048576");

        assertThat(member.changes).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"0, 100000", "1000000, 67"})
    void transactionEndsAtTheLimitOfItsWritesOrBytes(int length, int fitting) {
        String value = "x".repeat(length);
        List<String> written = new ArrayList<>();

        assertThatThrownBy(() ->
                        run(tx -> IntStream.rangeClosed(0, fitting).forEach(n -> written.add(tx.put(ROWS, 1, value)))))
                .isInstanceOf(HandlerException.class);

        assertThat(written.size()).isEqualTo(fitting);
    }

    @Test
    void randomNumbersGoOnWithinATransaction() {
        List<Long> numbers =
                ask(tx -> List.of(tx.random().nextLong(), tx.random().nextLong()));

        assertThat(numbers).doesNotHaveDuplicates();
    }

    @Test
    void expiredRowIsNeitherInAPageNorRemovedAgainButADueTimerIsCancelled() {
        run(tx -> {
            List.of(1, 2).forEach(key -> tx.put(ROWS, key, "brief", SECOND));
            tx.put(ROWS, 3, "lasting");
            tx.schedule("t", Duration.ofSeconds(2), RUN);
        });
        member.skip(Duration.ofSeconds(2));

        List<Object> answers =
                askInAHurry(tx -> List.of(tx.page(ROWS, Range.all(), 9).rows(), tx.remove(ROWS, 2), tx.cancel("t")));

        assertThat(answers).containsExactly(List.of(new Row<>(3, "lasting")), false, true);
        assertThat(member.status().timers()).isZero();
    }

    @Test
    void pageNeedsALimit() {
        assertFails(tx -> tx.page(ROWS, Range.all(), 0), "limit");
        assertThat(rowsUpTo(0)).contains("rejected", "at least 1");
    }

    @Test
    void pageEndsAtAMebibyte() {
        run(tx -> List.of(1, 2, 3).forEach(key -> tx.put(ROWS, key, "x".repeat(600_000))));

        Page<Integer, String> page = ask(tx -> tx.page(ROWS, Range.all(), 9));

        assertThat(page.rows()).extracting(Row::key).containsExactly(1, 2);
        assertThat(page.next()).isPresent();
        assertThat(rowsUpTo(9).replace("xx", ""))
                .contains("\"key\":2", "\"next\":")
                .doesNotContain("\"key\":3");
    }

    private String rowsUpTo(int limit) {
        return member.machine
                .query(Signature.message(new BuiltIn.GetRows("rows", "[]", Optional.empty(), Optional.empty(), limit)))
                .json();
    }

    @Test
    void memberTellsWhichShardTakesARequest() {
        Service sharded = Service.named("shop")
                .shards(7)
                .voidCommand(Tenant.class, (tenant, tx) -> {})
                .query(TenantName.class, (tenant, view) -> tenant.name())
                .query(Total.class, (total, view) -> 0L)
                .shardKey(Tenant.class, "name")
                .shardKey(TenantName.class, "name")
                .merge(Total.class, (total, answers) -> 0L)
                .build();
        member = Member.of(sharded);

        assertThat(List.<Object>of(new Tenant("ann"), new TenantName("bob"), new Total()))
                .map(request -> member.read(
                        new BuiltIn.GetShard(Signature.message(request).json())))
                .containsExactly(sharded.shardOf("ann"), sharded.shardOf("bob"), null);
    }
}
