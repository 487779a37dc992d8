package io.github.reactiveraft.benchmarks.probe;

import io.github.reactiveraft.benchmarks.system.Caller;
import io.github.reactiveraft.benchmarks.system.Completion;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.SplittableRandom;

/**
 * A load, and how long it is measured.
 *
 * @param isRead whether the calls are linearizable reads, not commands
 * @param payload bytes of a command, 8 or more
 * @param inFlight the number of calls under way; with a rate, the largest number
 * @param warmUp how long it runs before it is measured
 * @param time how long it is measured
 * @param rate the number of calls to start per second, whether or not others have ended; 0 to start each one when
 *     another has ended
 * @param pause the delay after a failed call
 */
public record LoadSpec(
        boolean isRead, int payload, int inFlight, Duration warmUp, Duration time, long rate, Duration pause) {

    private static final Duration DEFAULT_PAUSE = Duration.ofMillis(10);

    /** A load that starts each call when another has ended. It has no length yet. */
    public static LoadSpec closed(boolean isRead, int payload, int inFlight) {
        return new LoadSpec(isRead, payload, inFlight, Duration.ZERO, Duration.ZERO, 0, DEFAULT_PAUSE);
    }

    /** Such a load of commands. */
    public static LoadSpec writes(int payload, int inFlight) {
        return closed(false, payload, inFlight);
    }

    /** Returns a copy with another {@link #warmUp}. */
    public LoadSpec after(Duration other) {
        return new LoadSpec(isRead, payload, inFlight, other, time, rate, pause);
    }

    /** Returns a copy with another {@link #time}. */
    public LoadSpec lasting(Duration other) {
        return new LoadSpec(isRead, payload, inFlight, warmUp, other, rate, pause);
    }

    /** Returns a copy with another {@link #rate}. */
    public LoadSpec withRate(long perSecond) {
        return new LoadSpec(isRead, payload, inFlight, warmUp, time, perSecond, pause);
    }

    /** Returns a copy with another {@link #pause}. */
    public LoadSpec withPause(Duration other) {
        return new LoadSpec(isRead, payload, inFlight, warmUp, time, rate, other);
    }

    /** The line that describes the load to another process; durations are in milliseconds. */
    public Words words(String first) {
        return Words.of(first)
                .with("mode", isRead ? "read" : "write")
                .with("payload", payload)
                .with("inflight", inFlight)
                .with("warmup", warmUp.toMillis())
                .with("time", time.toMillis())
                .with("rate", rate)
                .with("pause", pause.toMillis());
    }

    static LoadSpec of(Words words) {
        return new LoadSpec(
                words.text("mode").equals("read"),
                words.count("payload"),
                words.count("inflight"),
                Duration.ofMillis(words.number("warmup")),
                Duration.ofMillis(words.number("time")),
                words.number("rate"),
                Duration.ofMillis(words.number("pause")));
    }

    /** A command that adds one; the remaining bytes do not compress. */
    byte[] command() {
        byte[] command = new byte[payload];
        new SplittableRandom(1).nextBytes(command);
        ByteBuffer.wrap(command).putLong(1);
        return command;
    }

    void call(Caller caller, byte[] command, Completion completion) {
        try {
            if (isRead) {
                caller.read(completion);
            } else {
                caller.write(command, completion);
            }
        } catch (RuntimeException refused) {
            completion.failed(refused);
        }
    }
}
