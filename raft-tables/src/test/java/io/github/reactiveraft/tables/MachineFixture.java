package io.github.reactiveraft.tables;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.HeapBudget;
import io.github.reactiveraft.api.LeaderExecution;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import io.github.reactiveraft.tables.internal.protocol.JsonMessage;
import io.github.reactiveraft.tables.internal.protocol.KeyOptions;
import io.github.reactiveraft.tables.internal.protocol.KeyedCommand;
import io.github.reactiveraft.tables.internal.protocol.Signature;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;

/** A service with one table, whose releases a test extends. Each test gives the code of the command {@code Run}. */
abstract class MachineFixture {

    /** Answers with its index, which tells a repetition from a new run. */
    record Run(int number) implements Command<Long> {}

    record Mail(String to) {}

    static final Table<Integer, String> ROWS = Table.of("rows", Integer.class, String.class);
    static final Table<Integer, String> OTHERS = Table.of("others", Integer.class, String.class);
    static final DurableConsumer<Mail> MAILER = DurableConsumer.of("mailer", Mail.class);
    static final Duration SECOND = Duration.ofSeconds(1);
    static final Run RUN = new Run(0);

    Consumer<Transaction> code = tx -> {};
    Member member = Member.of(base().build());

    final ServiceBuilder base() {
        return Service.named("shop").table(ROWS, OTHERS).consumer(MAILER).command(Run.class, (run, tx) -> {
            code.accept(tx);
            return tx.index();
        });
    }

    final long run(Consumer<Transaction> handler) {
        code = handler;
        return member.submit(RUN);
    }

    final long run(String key, Consumer<Transaction> handler) {
        code = handler;
        return member.submit(RUN, key);
    }

    final <T> T ask(Function<Transaction, T> question) {
        List<T> answer = new ArrayList<>();
        run(tx -> answer.add(question.apply(tx)));
        return answer.get(0);
    }

    final void deploy(ServiceBuilder release) {
        member = member.restartedAs(release.build()).upgrade();
    }

    final void fill(int rowCount) {
        run(tx -> IntStream.range(0, rowCount).forEach(n -> tx.put(ROWS, n, "old")));
    }

    /** Leaves a migration of {@link #ROWS} unfinished, which holds up nothing else. */
    final void beginMigration(ServiceBuilder release) {
        fill(10);
        member = member.restartedAs(
                release.migration("renew", ROWS, List.of(), (row, tx) -> tx.put(ROWS, row.key(), "new"))
                        .build());
        step(member.machine.upgradeCommand().orElseThrow());
    }

    final void switchOn(int version) {
        member.executions().forEach(execution -> execution.switchedOn(version));
    }

    final void drawOn(HeapBudget budget) {
        member.executions().forEach(execution -> execution.drawOn(budget));
    }

    final void limitHeap(long bytes) {
        member.executions().forEach(execution -> execution.limitHeap(bytes));
    }

    final void setQuota(long bytes) {
        member.apply(Signature.message(
                new BuiltIn.SetLimits(bytes, Duration.ofDays(1).toMillis())));
    }

    final void nameCluster() {
        member.clusterId = Optional.of(ClusterId.of(1, 2));
        member.apply(Signature.message(new BuiltIn.Tick()));
    }

    final List<String> failedIds() {
        return member.failed().stream().map(BuiltIn.Failed::id).toList();
    }

    final boolean retry(String id) {
        return member.submit(new BuiltIn.RetryFailed(id, false));
    }

    /** Applies a command in a batch whose time is up, so that only one row expires or is migrated in its entry. */
    final String step(ServiceMessage command) {
        LeaderExecution.Batch batch = member.begin(false);
        ByteBuffer writes = batch.execute(bytesOf(command), new Hurried(member.placeAfter(0)));
        batch.close();
        return install(writes);
    }

    final ByteBuffer execute(LeaderExecution.Batch batch, Object command) {
        return batch.execute(bytesOf(Signature.message(command)), member.placeAfter(0));
    }

    /** Returns the outcome. */
    final String install(ByteBuffer writes) {
        return member.install(member.machine.commandCodec().decode(writes)).json();
    }

    static ByteBuffer bytesOf(ServiceMessage message) {
        return ByteBuffer.wrap(JsonMessage.bytesOf(message));
    }

    static ServiceMessage keyed(String key, KeyOptions options, Object command) {
        return new KeyedCommand(key, JsonMessage.bytesOf(Signature.message(command)), options).message();
    }

    /** The id of a delivery of this group. */
    static String idOf(BuiltIn.Waiting event) {
        return "mailer-" + event.time() + "-" + event.index() + "-" + event.number();
    }

    /** The id of a delivery of another group. */
    static String foreignId(int number) {
        return "courier-123456789012345670" + String.valueOf(number).length() + "-5-" + number;
    }

    static void fail(Transaction tx) {
        throw new IllegalStateException("The handler has a bug at index " + tx.index());
    }

    private record Hurried(Member.Place place) implements LeaderExecution.Context {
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
    }
}
