package io.github.reactiveraft.test.chaos;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.api.BlockingStateMachine;
import io.github.reactiveraft.api.QueryView;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Consumer;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The same registers as a state machine that blocks. Reports every call that comes when it must not. */
final class BlockingRegisters extends RegisterMachine
        implements BlockingStateMachine<RegisterWrite, Integer, RegisterAnswer> {

    private final Consumer<Throwable> findings;
    private boolean isCleared;
    private boolean isInBatch;
    private boolean isRestoring;
    private boolean hasView;
    private int roundCount;

    BlockingRegisters(Consumer<Throwable> findings) {
        this.findings = findings;
    }

    private void require(boolean isRight, String problem) {
        if (!isRight) {
            findings.accept(new AssertionError(problem));
        }
    }

    private void requireAtRest(String call) {
        require(
                isCleared && !isInBatch && !isRestoring,
                call + " was called before clear, or within a batch or a restore");
    }

    @Override
    public void clear() {
        isCleared = true;
    }

    @Override
    public RegisterAnswer apply(RegisterWrite write, ApplyContext<RegisterAnswer> context) {
        require(isCleared && !isRestoring, "apply was called before clear, or within a restore");
        isInBatch = true;
        return super.apply(write, context);
    }

    @Override
    public void endBatch() {
        require(isInBatch, "A batch without commands was ended");
        isInBatch = false;
    }

    @Override
    public RegisterAnswer query(Integer key) {
        requireAtRest("query");
        return super.query(key);
    }

    /** Only every other round of queries gets a view, so that both ways are taken. */
    @Override
    public Optional<QueryView<Integer, RegisterAnswer>> openView() {
        requireAtRest("openView");
        require(!hasView, "A second view was opened");
        hasView = ++roundCount % 2 == 0;
        return hasView ? Optional.of(new View(copy())) : Optional.empty();
    }

    @Override
    public long digest() {
        requireAtRest("digest");
        return super.digest();
    }

    @Override
    public Publisher<ByteBuffer> snapshot() {
        requireAtRest("snapshot");
        return super.snapshot();
    }

    @Override
    public Mono<Void> restore(Flux<ByteBuffer> chunks) {
        requireAtRest("restore");
        require(!hasView, "restore was called while a view was open");
        isRestoring = true;
        return super.restore(chunks).doOnSuccess(none -> isRestoring = false);
    }

    private final class View implements QueryView<Integer, RegisterAnswer> {

        private final SortedMap<Integer, Long> registers;

        View(SortedMap<Integer, Long> registers) {
            this.registers = registers;
        }

        @Override
        public RegisterAnswer query(Integer key) {
            return new RegisterAnswer(true, registers.getOrDefault(key, RegisterWrite.INITIAL));
        }

        @Override
        public void close() {
            hasView = false;
        }
    }
}
