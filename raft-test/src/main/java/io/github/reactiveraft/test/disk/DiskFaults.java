package io.github.reactiveraft.test.disk;

import io.github.reactiveraft.core.storage.DiskFullException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;

/** What a disk was told to fail, and since when it is dead: it is asked before whatever the disk does. */
final class DiskFaults {

    private static final ByteBuffer ZEROS =
            ByteBuffer.allocate(CrashDisk.SECTOR_BYTES).asReadOnlyBuffer();

    private BooleanSupplier guard = () -> true;
    private boolean isDead;
    /** How many times something may still grow. */
    private long room = Long.MAX_VALUE;

    /** Whether its process may open no more files. */
    private boolean opensNothing;

    private Runnable onFull = () -> {};
    private LongConsumer onWrite = byteCount -> {};
    private boolean hasRefused;
    private boolean isReadFailing;
    private long operationCount;
    private long lastOperation = Long.MAX_VALUE;
    private long forceCount;
    private long failureCount;
    private long failingForce = Long.MAX_VALUE;

    void guard(BooleanSupplier newGuard) {
        guard = newGuard;
    }

    void die() {
        isDead = true;
    }

    void room(long growthCount) {
        room = growthCount;
        opensNothing = false;
        hasRefused = false;
    }

    void openNothing() {
        opensNothing = true;
        hasRefused = false;
    }

    long room() {
        return room;
    }

    void onFull(Runnable listener) {
        onFull = listener;
    }

    void onWrite(LongConsumer listener) {
        onWrite = listener;
    }

    /** Tells the listener of a write, unless it begins with zeros: allocations would make the throughput erratic. */
    void onWriting(ByteBuffer source) {
        int length = Math.min(source.remaining(), CrashDisk.SECTOR_BYTES);
        if (!source.slice(source.position(), length).equals(ZEROS.slice(0, length))) {
            onWrite.accept(source.remaining());
        }
    }

    void failRead() {
        isReadFailing = true;
    }

    void stopAfter(long count) {
        lastOperation = count;
    }

    void failForce(long number) {
        failingForce = number;
    }

    /** A guard, a stop and a death are none of what can be repaired: they are the end of a process or of the power. */
    void repair() {
        isReadFailing = false;
        room(Long.MAX_VALUE);
        failingForce = Long.MAX_VALUE;
    }

    long operationCount() {
        return operationCount;
    }

    long forceCount() {
        return forceCount;
    }

    long failureCount() {
        return failureCount;
    }

    void requirePower() throws IOException {
        if (isDead) {
            throw new IOException("The disk has no power");
        }
    }

    void requireRoom() throws IOException {
        requirePower();
        if (room == 0) {
            throw refusal("No space left on device");
        }
        room -= room == Long.MAX_VALUE ? 0 : 1;
    }

    void requireDescriptor() throws IOException {
        requirePower();
        if (opensNothing) {
            throw refusal("Too many open files");
        }
    }

    private DiskFullException refusal(String why) {
        failureCount++;
        if (!hasRefused) {
            hasRefused = true;
            onFull.run();
        }
        return new DiskFullException(why, null);
    }

    /** Something is about to change. */
    void beforeOperation() throws IOException {
        isDead = isDead || operationCount >= lastOperation || !guard.getAsBoolean();
        requirePower();
        operationCount++;
    }

    void beforeRead() throws IOException {
        requirePower();
        if (isReadFailing) {
            isReadFailing = false;
            failureCount++;
            throw new IOException("Input/output error");
        }
    }

    /** Counts a sync; answers whether it is the one that fails. */
    boolean isForceFailing() {
        boolean isFailing = ++forceCount == failingForce;
        failureCount += isFailing ? 1 : 0;
        return isFailing;
    }
}
