package io.github.reactiveraft.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.HeapBudget;
import io.github.reactiveraft.api.LeaderExecution;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.internal.RoomCheck;
import io.github.reactiveraft.tables.internal.json.Json;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import io.github.reactiveraft.tables.internal.protocol.Signature;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A service at its quota or its memory budget. */
class FullServiceTest {

    record Run() implements Command<Long> {}

    record Charge(int order) {}

    private static final Table<Integer, String> ROWS = Table.of("rows", Integer.class, String.class);
    private static final String FOREIGN = "courier-12345678901234567";

    private Consumer<Transaction> code = tx -> {};
    private Member member = start(builder());

    private ServiceBuilder builder() {
        return Service.named("shop")
                .table(ROWS)
                .quota(4_000)
                .consumer(DurableConsumer.of("payments", Charge.class))
                .command(Run.class, (run, tx) -> {
                    code.accept(tx);
                    return tx.index();
                });
    }

    private static Member start(ServiceBuilder release) {
        Member started = Member.of(release.build());
        started.clusterId = Optional.of(ClusterId.of(1, 2));
        started.apply(Signature.message(new BuiltIn.Tick()));
        return started;
    }

    private long run(Consumer<Transaction> handler) {
        code = handler;
        return member.submit(new Run());
    }

    private long run(String key, Consumer<Transaction> handler) {
        code = handler;
        return member.submit(new Run(), key);
    }

    private void fill(Consumer<Transaction> handler) {
        assertThatThrownBy(() -> IntStream.range(0, 100).forEach(n -> run(handler)))
                .hasMessageContaining("QuotaExceeded");
    }

    private static void addRow(Transaction tx) {
        tx.put(ROWS, (int) tx.index(), "x".repeat(200));
    }

    private static String idOf(BuiltIn.Waiting event) {
        return "payments-" + event.time() + "-" + event.index() + "-" + event.number();
    }

    private static String foreignId(int number) {
        return FOREIGN + "0" + String.valueOf(number).length() + "-5-" + number;
    }

    private BuiltIn.Batch claim(int eventCount) {
        run(tx -> IntStream.range(0, eventCount).forEach(order -> tx.emit(new Charge(order))));
        return member.submit(new BuiltIn.Claim("payments"));
    }

    private BuiltIn.Batch settle(BuiltIn.Batch batch, long after, Long... done) {
        return member.submit(new BuiltIn.Settle("payments", batch.lease(), List.of(done), after, 100, false));
    }

    @Test
    void eventsDoNotRefuseTheCommandsOfTheirWorker() {
        fill(tx -> tx.emit(new Charge(1)));
        assertThatThrownBy(() -> run(FullServiceTest::addRow)).isInstanceOf(Refusal.class);

        member.submit(new BuiltIn.Claim("payments"));

        assertThat(run(FullServiceTest::addRow)).isPositive();
        assertThatThrownBy(() -> run(tx -> tx.emit(new Charge(1)))).isInstanceOf(Refusal.class);
    }

    @Test
    void deliveriesAndRemovalsUseAReserveThatHasAnEnd() {
        run(tx -> tx.put(ROWS, 0, ""));
        fill(FullServiceTest::addRow);

        assertThat(run(foreignId(1), FullServiceTest::addRow)).isPositive();
        assertThat(run("key", tx -> tx.remove(ROWS, 0))).isPositive();
        run(foreignId(2), tx -> tx.put(ROWS, 1, "x".repeat(1_000_000)));
        assertThatThrownBy(() -> run(foreignId(3), tx -> tx.put(ROWS, 2, "x".repeat(100_000))))
                .isInstanceOf(RaftException.Rejected.class)
                .hasMessageContaining("raise the quota");
    }

    @Test
    void quotaAndRetentionApplyWhileTheSchemaIsHeld() {
        long first = run("key", tx -> {});
        assertThat(member.status().usedBytes()).isEqualTo(146);
        member.advance(Duration.ofMinutes(2));

        member = member.restartedAs(builder()
                .feature("next")
                .holdUpgrade(true)
                .quota(9_000)
                .idempotencyKeyRetention(Duration.ofMinutes(1))
                .build());
        assertThat(run("key", tx -> {})).isEqualTo(first);
        member.upgrade().advance(Duration.ofSeconds(1));

        assertThat(member.status().quotaBytes()).isEqualTo(9_000);
        assertThat(member.status().usedBytes()).isZero();
    }

    @Test
    void keyOfADeliveryStaysUntilARetentionAfterItsAcknowledgement() {
        BuiltIn.Batch batch = claim(3);
        String second = idOf(batch.events().get(1));
        long first = run(second, tx -> {});
        member.advance(Duration.ofDays(3));
        assertThat(run(second, tx -> {})).isEqualTo(first);

        settle(member.submit(new BuiltIn.Claim("payments")), 3, 1L, 2L, 3L);
        member.advance(Duration.ofHours(23));
        assertThat(run(second, tx -> {})).isEqualTo(first);
        assertThat(run(idOf(batch.events().get(0)), tx -> {})).isGreaterThan(first);

        member.advance(Duration.ofHours(2));
        assertThatThrownBy(() -> run(second, tx -> {})).hasMessageContaining("long ago");
    }

    @Test
    void keyFromAnotherGroupStaysWhileItIsWithinTheWindow() {
        long first = run(foreignId(2), tx -> {});
        run(foreignId(BuiltIn.DELIVERY_WINDOW + 1), tx -> {});
        member.advance(Duration.ofDays(3));
        assertThat(run(foreignId(2), tx -> {})).isEqualTo(first);

        run(foreignId(BuiltIn.DELIVERY_WINDOW + 2), tx -> {});
        assertThat(run(foreignId(1), tx -> {})).isGreaterThan(first);
        member.advance(Duration.ofDays(3));
        assertThatThrownBy(() -> run(foreignId(2), tx -> {})).hasMessageContaining("long ago");
    }

    @Test
    void workerGetsNoEventBeyondTheWindow() {
        member = start(builder().quota(1 << 24));
        BuiltIn.Batch batch = claim(BuiltIn.DELIVERY_WINDOW + 5);

        assertThat(settle(batch, BuiltIn.DELIVERY_WINDOW, 2L).events()).isEmpty();
        assertThat(settle(batch, BuiltIn.DELIVERY_WINDOW, 1L).events()).hasSize(2);
    }

    @Test
    void keysFromBeforeTheThirdVersionStay() {
        member.executions().forEach(LeaderExecution::switchedOn);
        List<Long> first = List.of(run("key", tx -> {}), run(foreignId(1), tx -> {}));
        assertThat(Json.text(member.snapshot())).doesNotContain("keys");

        member = member.restartedAs(builder().build());

        assertThat(List.of(run("key", tx -> {}), run(foreignId(1), tx -> {}))).isEqualTo(first);
    }

    @Test
    void transactionBeyondTheBudgetFailsAloneEvenIfItsHandlerCatchesThat() {
        member = start(builder().quota(1 << 24));
        member.executions()
                .forEach(execution -> execution.drawOn(new HeapBudget() {
                    @Override
                    public long transactionLimit() {
                        return 100_000;
                    }
                }));
        run(tx -> tx.schedule("nightly", Duration.ofSeconds(1), new Run()));

        assertThatThrownBy(() -> run("key", tx -> {
                    addRow(tx);
                    assertThatThrownBy(() -> tx.put(ROWS, 0, "x".repeat(100_000)))
                            .isInstanceOf(Refusal.class);
                }))
                .isInstanceOf(Refusal.class)
                .hasMessageContaining("-Xmx");
        member.advance(Duration.ofSeconds(2));

        assertThat(member.failed()).singleElement().asString().contains("timer/nightly", "-Xmx");
        assertThat(member.rows(ROWS)).isEqualTo("[]");
        assertThat(run("key", tx -> {})).isPositive();
    }

    @Test
    void commandBeyondTheBudgetIsRejectedByItsStartUnlessItMayHaveRun() {
        LeaderExecution execution = member.executions().iterator().next();
        execution.drawOn(new HeapBudget() {
            @Override
            public long messageLimit() {
                return 2 << 20;
            }
        });
        RoomCheck room = RoomCheck.of(execution);
        byte[] plain = Json.utf8("{\"Run\":{\"text\":\"cut o");

        room.requireRoomForCommand(plain, 2 << 20);
        assertThatThrownBy(() -> room.requireRoomForCommand(plain, 3 << 20))
                .isInstanceOf(RaftException.Rejected.class)
                .hasMessageContaining("-Xmx");
        for (String start : List.of("{\"raft-once\":{\"key\":\"cut o", " { \"\\u0072aft-once\": {", "  {  \"raft-o")) {
            assertThatThrownBy(() -> room.requireRoomForCommand(Json.utf8(start), 3 << 20))
                    .isInstanceOf(RaftException.Unavailable.class)
                    .hasMessageContaining("-Xmx");
        }
    }

    @Test
    void transactionThatMustWaitGivesItsMemoryBackAtOnce() {
        member = start(builder().quota(1 << 24));
        AtomicLong held = new AtomicLong();
        member.executions()
                .forEach(execution -> execution.drawOn(new HeapBudget() {
                    @Override
                    public boolean tryHold(long batchBytes) {
                        boolean isFree = batchBytes < 1_000_000;
                        if (isFree) {
                            held.set(batchBytes);
                        }
                        return isFree;
                    }
                }));
        code = tx -> IntStream.range(0, 20).forEach(n -> tx.put(ROWS, n, "x".repeat(100_000)));

        member.execute(Signature.message(new Run()));

        assertThat(held).hasValueBetween(1, 100_000);
    }

    @Test
    void migrationWaitsForMemoryAndSaysSo() {
        run(tx -> tx.put(ROWS, 1, "a"));
        member = member.restartedAs(builder()
                .migration("grow", ROWS, List.of(), (row, tx) -> tx.put(ROWS, row.key(), "grown"))
                .build());
        member.executions().forEach(execution -> execution.limitHeap(0));
        member.upgrade();

        assertThatThrownBy(() -> run(tx -> tx.get(ROWS, 1))).hasMessageContaining("-Xmx");
        assertThat(member.status().warnings().orElseThrow()).anyMatch(text -> text.contains("-Xmx"));

        member.executions().forEach(execution -> execution.limitHeap(Long.MAX_VALUE));
        member.advance(Duration.ofSeconds(2));
        assertThat(member.rows(ROWS)).contains("grown");
    }

    @Test
    void serviceFarAboveALoweredQuotaDrains() {
        member = start(builder().quota(1 << 24));
        run(tx -> IntStream.range(0, 3).forEach(n -> tx.put(ROWS, -n, "x".repeat(n * 500_000))));
        String id = idOf(claim(1).events().get(0));
        member = member.restartedAs(builder().build());
        member.clusterId = Optional.of(ClusterId.of(1, 2));
        member.upgrade();

        assertThat(List.of(run(id, FullServiceTest::addRow), run("key", tx -> tx.remove(ROWS, 0))))
                .doesNotContainNull();
        assertThat(member.status().warnings().orElseThrow()).anyMatch(text -> text.contains("quota"));
    }

    @Test
    void timerThatWritesLessThanItFreesRunsAboveTheQuota() {
        run(tx -> tx.schedule("t".repeat(1_000), Duration.ofSeconds(1), new Run()));
        run(foreignId(1), tx -> tx.put(ROWS, 0, "x".repeat(9_000)));
        code = FullServiceTest::addRow;

        member.advance(Duration.ofSeconds(2));

        assertThat(member.status().tables()).containsEntry("rows", 2L);
    }

    @Test
    void largeOutcomesOfAnotherGroupsEventsDoNotPileUp() {
        member = start(builder().quota(1 << 26));
        Consumer<Transaction> refusal = tx -> {
            throw new Refusal("x".repeat(20_000));
        };
        IntStream.rangeClosed(1, 600)
                .forEach(n ->
                        assertThatThrownBy(() -> run(foreignId(n), refusal)).isInstanceOf(Refusal.class));
        assertThatThrownBy(() -> run(foreignId(400), tx -> {})).isInstanceOf(Refusal.class);

        member.advance(Duration.ofDays(2));

        assertThat(member.snapshot().length).isLessThan(5 << 20);
        assertThatThrownBy(() -> run(foreignId(400), tx -> {})).hasMessageContaining("may have run");
        assertThatThrownBy(() -> run(foreignId(501), tx -> {})).isInstanceOf(Refusal.class);
    }
}
