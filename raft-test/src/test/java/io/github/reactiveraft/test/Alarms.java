package io.github.reactiveraft.test;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.api.Wakeup;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * A command sets an alarm that rings after so many milliseconds, and from then on at a fixed period. Each ring emits by
 * how many milliseconds it is late. The state is the time of the next ring, and a command answers with the log time.
 */
final class Alarms extends Sum {

    /** Only tells the time. */
    static final long TICK = 0;

    private final Duration period;

    Alarms(Duration period) {
        this.period = period;
    }

    @Override
    public Long apply(Long delay, ApplyContext<Long> context) {
        long now = context.timestamp().toEpochMilli();
        if (delay != TICK) {
            sum = now + delay;
        } else if (sum != 0 && sum <= now) {
            context.emit(now - sum);
            sum += period.toMillis();
        }
        return now;
    }

    @Override
    public Optional<Wakeup<Long>> nextWakeup() {
        return sum == 0 ? Optional.empty() : Optional.of(new Wakeup<>(Instant.ofEpochMilli(sum), TICK));
    }
}
