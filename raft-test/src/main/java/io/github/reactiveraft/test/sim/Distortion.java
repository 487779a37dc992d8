package io.github.reactiveraft.test.sim;

import io.github.reactiveraft.api.internal.Limit;
import io.github.reactiveraft.api.internal.Tuning;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/** Draws the internal limits of a simulation: about half of them stay as they are, and the others get tiny or huge. */
final class Distortion implements Tuning {
    private static final long MILLI = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long MIB = 1 << 20;

    private final Map<Limit, Long> changed = new EnumMap<>(Limit.class);

    /** The values with which a cluster must still make progress. Beyond them, only its safety is promised. */
    private record Sane(long least, long most) {}

    /**
     * @param isExtreme whether a limit may leave its {@link Sane} range: down to 1, and up to ten times the range's
     *     upper end
     */
    Distortion(RandomGenerator random, boolean isExtreme) {
        for (Limit limit : Limit.values()) {
            Sane sane = sane(limit);
            boolean mayGrow = sane.most() > limit.inProduction();
            long least = isExtreme ? 1 : sane.least();
            long most = isExtreme && mayGrow ? 10 * sane.most() : sane.most();
            switch (random.nextInt(6)) {
                case 0 -> changed.put(limit, least);
                case 1 -> changed.put(limit, Math.min(most, least * random.nextLong(2, 9)));
                case 2 -> changed.put(limit, most);
                default -> {}
            }
        }
    }

    private static Sane sane(Limit limit) {
        return switch (limit) {
            case LOOP_BURST,
                    GROUP_TURN_TASKS,
                    BLOCKING_BATCH_ENTRIES,
                    APPLY_SLICE_ENTRIES,
                    READS_PER_ROUND,
                    WATCH_SLICE_CHANGES,
                    RELEASED_CALLS,
                    BACKGROUND_ROWS -> new Sane(1, 100_000);
            case WRITES_PER_SYNC -> new Sane(2, 100_000);
            case FREE_APPENDS, FREE_FORWARDS -> new Sane(1, 64);
            case GROUP_TURN_TIME, APPLY_SLICE_TIME -> new Sane(1, 20 * MILLI);
            case TURN_TIME -> new Sane(MILLI, 200 * MILLI);
            case COMMIT_DELAY, BATCH_GAP -> new Sane(MILLI / 10, 100 * MILLI);
            case FIRST_RETRY_PAUSE, COMMAND_RETRY_PAUSE -> new Sane(2 * MILLI, 500 * MILLI);
            case RECENT_LOG_BYTES, FORWARDED_RESULT_BYTES, FORWARDED_ANSWER_BYTES -> new Sane(1, 8 * MIB);
            case SNAPSHOT_SLICE_BYTES -> new Sane(512, 8 * MIB);
            case WORKER_EVENT_BYTES -> new Sane(256, 32 * MIB);
            case LEAST_WINDOW_BYTES -> new Sane(256, 8 * 1024);
            case WAITING_PEER_REQUESTS -> new Sane(32, 100_000);
            // These limits never exceed their production values, which would break a format or a promise of the manual.
            case SYNC_RECORD_DELAY -> new Sane(50 * MILLI, limit.inProduction());
            case WRITES_PART_BYTES -> new Sane(100, limit.inProduction());
            case KEPT_RESULT_BYTES -> new Sane(4_096, limit.inProduction());
            case SESSION_WINDOW -> new Sane(16, limit.inProduction());
            case TABLE_PAGE_ROWS -> new Sane(1, limit.inProduction());
        };
    }

    @Override
    public long valueOf(Limit limit) {
        return changed.getOrDefault(limit, limit.inProduction());
    }

    @Override
    public String toString() {
        return changed.toString();
    }
}
