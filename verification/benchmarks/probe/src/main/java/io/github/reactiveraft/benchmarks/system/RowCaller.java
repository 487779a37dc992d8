package io.github.reactiveraft.benchmarks.system;

import java.util.Base64;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * Gives every key-value store the same rows, whatever the payload is. Writes visit all rows in a scattered order, and
 * reads in another one. A read fails unless it finds a whole value, so all rows must be written first.
 */
public abstract class RowCaller implements Caller {

    /** The system property with the number of rows. */
    public static final String ROWS = "benchmark.rows";

    /** The length of a value, which is random ASCII text. */
    public static final int VALUE_BYTES = 1_000;

    // Primes above any number of rows, so that their multiples reach each row once in a round.
    private static final long WRITE_STRIDE = 2_654_435_761L;
    private static final long READ_STRIDE = 3_266_489_917L;

    private final int rowCount = Integer.getInteger(ROWS, 100_000);
    private final String text = randomText();
    private final AtomicLong writeCount = new AtomicLong();
    private final AtomicLong readCount = new AtomicLong();

    /** These are written next, so there are no more of them than calls in flight. */
    private final Queue<String> failedKeys = new ConcurrentLinkedQueue<>();

    protected RowCaller() {}

    /** Adds or replaces a row; completes with any number. */
    protected abstract void put(String key, String value, Completion completion);

    /** Fetches a value with a linearizable read; completes with its length, or with 0 if it is missing. */
    protected abstract void get(String key, Completion completion);

    @Override
    public final void write(byte[] ignored, Completion completion) {
        String failed = failedKeys.poll();
        long count = failed == null ? writeCount.getAndIncrement() : writeCount.get();
        String key = failed == null ? key(count, WRITE_STRIDE) : failed;
        int offset = Math.floorMod(count * WRITE_STRIDE, text.length() - VALUE_BYTES);
        put(key, text.substring(offset, offset + VALUE_BYTES), new Callbacks(completion::done, cause -> {
            failedKeys.add(key);
            completion.failed(cause);
        }));
    }

    @Override
    public final void read(Completion completion) {
        String key = key(readCount.getAndIncrement(), READ_STRIDE);
        LongConsumer check = length -> {
            if (length == VALUE_BYTES) {
                completion.done(length);
            } else {
                completion.failed(new IllegalStateException(key + " has " + length + " bytes"));
            }
        };
        get(key, new Callbacks(check, completion::failed));
    }

    private String key(long count, long stride) {
        return "row-" + (count % rowCount * stride % rowCount);
    }

    private static String randomText() {
        byte[] bytes = new byte[3 << 20];
        new SplittableRandom(1).nextBytes(bytes);
        return Base64.getUrlEncoder().encodeToString(bytes);
    }

    private record Callbacks(LongConsumer onDone, Consumer<Throwable> onFailed) implements Completion {

        @Override
        public void done(long number) {
            onDone.accept(number);
        }

        @Override
        public void failed(Throwable cause) {
            onFailed.accept(cause);
        }
    }
}
