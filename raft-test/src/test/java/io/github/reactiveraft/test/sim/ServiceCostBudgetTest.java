package io.github.reactiveraft.test.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.api.LeaderExecution;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.Service;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.tables.Table;
import io.github.reactiveraft.tables.internal.protocol.Signature;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import javax.management.JMException;
import javax.management.ObjectName;
import org.junit.jupiter.api.Test;

/**
 * What a service adds to the costs in {@link CostBudgetTest}, for a command that reads a row and writes it. The budgets
 * hold without the optimizing compiler, which only removes allocations.
 */
class ServiceCostBudgetTest {

    private static final int ROW_COUNT = 10_000;
    private static final Table<Integer, Seat> SEATS = Table.of("seats", Integer.class, Seat.class);
    private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");

    record Seat(String customer, long version) {}

    record Book(int seat, String customer) implements Command<Long> {}

    private final StateMachine<ServiceMessage, ServiceMessage, ServiceMessage> machine = Service.named("seats")
            .table(SEATS)
            .command(Book.class, (book, tx) -> {
                long version = tx.get(SEATS, book.seat()).map(Seat::version).orElse(0L) + 1;
                return tx.put(SEATS, book.seat(), new Seat(book.customer(), version))
                        .version();
            })
            .build()
            .machine();
    private final LeaderExecution execution = machine.leaderExecution().orElseThrow();
    private long lastIndex;

    @Test
    void commandStaysWithinItsBudgetOfAllocatedBytes() throws JMException {
        execution.switchedOn(machine.commandVersion());
        install(execute(encode(List.of(machine.nextWakeup().orElseThrow().command()))));
        List<ByteBuffer> commands = encode(IntStream.range(0, ROW_COUNT)
                .<ServiceMessage>mapToObj(n -> Signature.message(new Book(n * 7_919 % ROW_COUNT, "customer-" + n)))
                .toList());
        // The first round and the first count fill the table, and load classes.
        install(execute(commands));
        allocatedBytes();

        long start = allocatedBytes();
        List<ByteBuffer> writes = execute(commands);
        long executed = allocatedBytes();
        ServiceMessage last = install(writes);
        long installed = allocatedBytes();

        assertThat(last.json()).isEqualTo("{\"result\":2}");
        assertThat((executed - start) / ROW_COUNT).as("on the leader").isBetween(1L, 5_100L);
        assertThat((installed - executed) / ROW_COUNT).as("on each member").isBetween(1L, 1_520L);
    }

    private List<ByteBuffer> encode(List<ServiceMessage> commands) {
        return commands.stream()
                .map(command -> ByteBuffer.wrap(machine.commandCodec().encode(command)))
                .toList();
    }

    private List<ByteBuffer> execute(List<ByteBuffer> commands) {
        LeaderExecution.Batch batch = execution.begin();
        List<ByteBuffer> writes = new ArrayList<>(commands.size());
        for (ByteBuffer command : commands) {
            writes.add(batch.execute(command, new Entry(lastIndex + 1 + writes.size())));
        }
        batch.close();
        return writes;
    }

    /** Returns the last outcome. */
    private ServiceMessage install(List<ByteBuffer> writes) {
        ServiceMessage outcome = ServiceMessage.of("null");
        for (ByteBuffer each : writes) {
            outcome = machine.apply(machine.commandCodec().decode(each), new Entry(++lastIndex));
        }
        return outcome;
    }

    private static long allocatedBytes() throws JMException {
        return (Long) ManagementFactory.getPlatformMBeanServer()
                .getAttribute(new ObjectName(ManagementFactory.THREAD_MXBEAN_NAME), "CurrentThreadAllocatedBytes");
    }

    /** An entry that nobody watches, in a batch without a limit. */
    private record Entry(long index) implements LeaderExecution.Context, ApplyContext<ServiceMessage> {
        @Override
        public long term() {
            return 1;
        }

        @Override
        public Instant timestamp() {
            return NOW;
        }

        @Override
        public long applyIndex(int byteCount) {
            return index;
        }

        @Override
        public void endBatch() {}

        @Override
        public boolean isTimeUp() {
            return false;
        }

        @Override
        public RandomGenerator random() {
            throw new AssertionError("A service seeds its own");
        }

        @Override
        public void emit(ServiceMessage change) {}
    }
}
