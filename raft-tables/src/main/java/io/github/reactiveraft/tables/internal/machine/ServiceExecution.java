package io.github.reactiveraft.tables.internal.machine;

import io.github.reactiveraft.api.LeaderExecution;
import io.github.reactiveraft.tables.internal.schema.Definition;
import io.github.reactiveraft.tables.internal.store.TableData;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Lets the leader of a service run its handlers (ADR 0058). */
final class ServiceExecution implements LeaderExecution {

    /** The command version from which on the log holds writes, and the feature level that allows it. */
    static final int VERSION = 2;

    private final Supplier<ServiceState> state;
    private final FailureLog failures;
    private final HandlerWatch watch;
    private @Nullable HandlerInspector inspector;
    private volatile boolean isSwitchedOn;
    private volatile boolean isNew = true;
    private volatile long compactionIndex;

    ServiceExecution(Definition definition, Supplier<ServiceState> state, FailureLog failures) {
        this.state = state;
        this.failures = failures;
        this.watch = new HandlerWatch(definition);
    }

    void inspectWith(HandlerInspector next) {
        inspector = next;
    }

    /** Lets other threads see what has changed. */
    void publish(ServiceState present) {
        isNew = present.binding().schema().revision() == 0;
        compactionIndex = present.log()
                .filter(log -> !log.isCompacted())
                .map(ServiceState.LogState::compactUpTo)
                .orElse(0L);
    }

    boolean isSwitchedOn() {
        return isSwitchedOn;
    }

    @Override
    public int commandVersion() {
        return VERSION;
    }

    @Override
    public void switchedOn() {
        isSwitchedOn = true;
    }

    @Override
    public boolean isNew() {
        return isNew;
    }

    @Override
    public long compactionIndex() {
        return compactionIndex;
    }

    @Override
    public Optional<String> restartReason() {
        return watch.restartReason();
    }

    @Override
    public Batch begin() {
        return begin(UnaryOperator.identity());
    }

    /** @param copy gives each table as later writes do not change it */
    Batch begin(UnaryOperator<TableData> copy) {
        return new DraftBatch(new ServiceState(state.get(), copy), watch.new OfBatch());
    }

    private final class DraftBatch implements Batch {

        private final ServiceState drafted;
        private final HandlerWatch.OfBatch runs;

        DraftBatch(ServiceState drafted, HandlerWatch.OfBatch runs) {
            this.drafted = drafted;
            this.runs = runs;
        }

        @Override
        public ByteBuffer execute(ByteBuffer command, Context context) {
            byte[] message = new byte[command.remaining()];
            command.get(command.position(), message);
            Draft draft = new Draft(drafted, context);
            HandlerRunner handlers = new HandlerRunner(draft, runs, failures, inspector);
            return draft.finish(new CommandRunner(draft, handlers, failures).execute(message));
        }

        @Override
        public ByteBuffer skip() {
            return Writes.none();
        }

        @Override
        public boolean isOverdueAfter(Duration step) {
            return runs.isOverdueAfter(step);
        }

        @Override
        public void close() {
            runs.close();
        }
    }
}
