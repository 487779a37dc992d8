package io.github.reactiveraft.rocksdb;

import io.github.reactiveraft.api.HeapBudget;
import io.github.reactiveraft.api.LeaderExecution;
import io.github.reactiveraft.api.internal.DataCheck;
import io.github.reactiveraft.api.internal.RoomCheck;
import io.github.reactiveraft.api.internal.ServiceMarker;
import io.github.reactiveraft.tables.internal.store.StoredState;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** A leader's execution whose handlers read a frozen database. A failure of that is never logged as an outcome. */
record RocksDbExecution(LeaderExecution execution, StoredState<?, ?> state, Supplier<DatabaseReader> freeze)
        implements LeaderExecution, ServiceMarker, RoomCheck, DataCheck {

    @Override
    public int commandVersion() {
        return execution.commandVersion();
    }

    @Override
    public void switchedOn() {
        execution.switchedOn();
    }

    @Override
    public void switchedOn(int version) {
        execution.switchedOn(version);
    }

    @Override
    public void drawOn(HeapBudget budget) {
        execution.drawOn(budget);
    }

    @Override
    public void requireRoomForCommand(byte[] start, int length) {
        RoomCheck.of(execution).requireRoomForCommand(start, length);
    }

    @Override
    public Optional<String> foreignData() {
        return DataCheck.of(execution).foreignData();
    }

    @Override
    public boolean isRolledBack() {
        return execution.isRolledBack();
    }

    @Override
    public boolean holdsSwitch() {
        return execution.holdsSwitch();
    }

    @Override
    public boolean isNew() {
        return execution.isNew();
    }

    @Override
    public long compactionIndex() {
        return execution.compactionIndex();
    }

    @Override
    public Optional<String> restartReason() {
        return execution.restartReason();
    }

    @Override
    public Batch begin() {
        DatabaseReader rows = freeze.get();
        return new FrozenBatch(state.begin(rows), rows);
    }

    private record FrozenBatch(Batch batch, DatabaseReader rows) implements Batch {

        @Override
        public ByteBuffer execute(ByteBuffer command, Context context) {
            return unlessClosed(() -> batch.execute(command, context), batch::skip);
        }

        @Override
        public List<ByteBuffer> executeInParts(ByteBuffer command, Context context) {
            return unlessClosed(() -> batch.executeInParts(command, context), () -> List.of(batch.skip()));
        }

        /** A leader that has lost its office may restore a snapshot, which closes the rows under its last batch. */
        private <T> T unlessClosed(Supplier<T> executed, Supplier<T> skipped) {
            try {
                return rows.ifSound(executed.get());
            } catch (IllegalStateException failure) {
                if (rows.isClosed()) {
                    return rows.ifSound(skipped.get());
                }
                throw failure;
            }
        }

        @Override
        public ByteBuffer query(ByteBuffer query) {
            return rows.ifSound(batch.query(query));
        }

        @Override
        public ByteBuffer skip() {
            return batch.skip();
        }

        @Override
        public boolean mayRunAhead() {
            return batch.mayRunAhead();
        }

        @Override
        public boolean assume(List<ByteBuffer> writes, long term, long index) {
            return unlessClosed(() -> batch.assume(writes, term, index), () -> false);
        }

        @Override
        public boolean isOverdueAfter(Duration step) {
            return batch.isOverdueAfter(step);
        }

        @Override
        public void close() {
            batch.close();
            rows.close();
        }
    }
}
