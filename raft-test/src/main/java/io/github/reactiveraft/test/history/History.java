package io.github.reactiveraft.test.history;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/**
 * Records operations while they run. {@link #invoke} returns a handle, and {@link #complete} takes the answer. An
 * operation without an answer may have happened or not, unless you call {@link #happened} or {@link #neverHappened}.
 * The fewer operations have an unknown outcome, the faster the check.
 *
 * <p>Not thread-safe. Methods throw {@link IllegalStateException} if a call contradicts an earlier one, and
 * {@link IndexOutOfBoundsException} for an unknown handle.
 *
 * @param <I> inputs
 * @param <O> outputs
 */
public final class History<I, O> {

    private final List<Operation<I, O>> operations = new ArrayList<>();

    /** Operations whose answer may still come. */
    private final BitSet open = new BitSet();

    /** Operations that left no trace; they keep their handles, so that those of the others stay what they are. */
    private final BitSet struck = new BitSet();

    /** An empty history. */
    public History() {}

    /**
     * Records that a client starts an operation.
     *
     * @param at the time, in nanoseconds on the clock of the history
     * @return the handle for recording the outcome
     */
    public int invoke(String client, String key, I input, long at) {
        int handle = operations.size();
        operations.add(new Operation<>(client, key, input, at, new Outcome.Unknown<>()));
        open.set(handle);
        return handle;
    }

    /**
     * Records the answer.
     *
     * @throws IllegalArgumentException if it arrived before the call
     */
    public void complete(int handle, O output, long at) {
        requireOpen(handle);
        resolve(handle, new Outcome.Completed<>(output, at));
    }

    /** Records that no answer will come: the client gave up, or the outcome is unknown. */
    public void lost(int handle) {
        requireOpen(handle);
        open.clear(handle);
    }

    /**
     * Records that an operation without an answer took effect at some time after its call. The committed log may show
     * this, for example.
     */
    public void happened(int handle) {
        requireDoubt(handle);
        resolve(handle, new Outcome.Happened<>());
    }

    /**
     * Records that an operation had no effect and never will, for example because it was rejected. Removes it from the
     * history.
     */
    public void neverHappened(int handle) {
        requireDoubt(handle);
        open.clear(handle);
        struck.set(handle);
    }

    /**
     * A copy of all operations so far, in the order of their calls. Operations that are still running count as unknown.
     */
    public List<Operation<I, O>> operations() {
        List<Operation<I, O>> kept = new ArrayList<>(operations.size() - struck.cardinality());
        for (int handle = struck.nextClearBit(0);
                handle < operations.size();
                handle = struck.nextClearBit(handle + 1)) {
            kept.add(operations.get(handle));
        }
        return List.copyOf(kept);
    }

    private void requireOpen(int handle) {
        Operation<I, O> operation = operations.get(handle);
        if (!open.get(handle)) {
            throw new IllegalStateException("Is not open any more: " + operation);
        }
    }

    private void requireDoubt(int handle) {
        Operation<I, O> operation = operations.get(handle);
        if (operation.outcome().isCertain() || struck.get(handle)) {
            throw new IllegalStateException("Is in no doubt any more: " + operation);
        }
    }

    private void resolve(int handle, Outcome<O> outcome) {
        Operation<I, O> asked = operations.get(handle);
        operations.set(handle, new Operation<>(asked.client(), asked.key(), asked.input(), asked.calledAt(), outcome));
        open.clear(handle);
    }
}
