package io.github.reactiveraft.benchmarks.probe;

import java.nio.ByteBuffer;
import java.time.Duration;

/**
 * A load, and how long it is measured.
 *
 * @param mode the kind of calls
 * @param payload bytes of a command, 8 or more
 * @param inFlight the number of calls under way; with a rate, the largest number
 * @param warmUp how long it runs before it is measured
 * @param time how long it is measured
 * @param rate the number of calls to start per second, whether or not others have ended; 0 to start each one when
 *     another has ended
 * @param pause the delay after a failed call
 */
public record LoadSpec(
        Mode mode, int payload, int inFlight, Duration warmUp, Duration time, long rate, Duration pause) {

    private static final Duration DEFAULT_PAUSE = Duration.ofMillis(10);

    /**
     * Checks the ranges.
     *
     * @throws IllegalArgumentException if a value is out of range
     */
    public LoadSpec {
        if (payload < Long.BYTES || inFlight < 1 || rate < 0 || warmUp.isNegative() || time.isNegative()) {
            throw new IllegalArgumentException(
                    "payload takes 8 or more, inflight 1 or more, and nothing may be negative: payload=" + payload
                            + " inflight=" + inFlight + " rate=" + rate);
        }
    }

    /** A load that starts each call when another has ended. */
    public static LoadSpec closed(Mode mode, int payload, int inFlight, Duration warmUp, Duration time) {
        return new LoadSpec(mode, payload, inFlight, warmUp, time, 0, DEFAULT_PAUSE);
    }

    /** Returns a copy with another {@link #rate}. */
    public LoadSpec withRate(long perSecond) {
        return new LoadSpec(mode, payload, inFlight, warmUp, time, perSecond, pause);
    }

    /** Returns a copy with another {@link #pause}. */
    public LoadSpec withPause(Duration other) {
        return new LoadSpec(mode, payload, inFlight, warmUp, time, rate, other);
    }

    /** The reverse of {@link #words}. */
    public static LoadSpec of(Words words) {
        return new LoadSpec(
                Mode.of(words.text("mode")),
                Math.toIntExact(words.number("payload")),
                Math.toIntExact(words.number("inflight")),
                Duration.ofMillis(words.number("warmup")),
                Duration.ofMillis(words.number("time")),
                words.number("rate"),
                Duration.ofMillis(words.number("pause")));
    }

    /** The line that describes the load to another process; durations are in milliseconds. */
    public Words words(String first) {
        return Words.of(first)
                .with("mode", mode.word())
                .with("payload", payload)
                .with("inflight", inFlight)
                .with("warmup", warmUp.toMillis())
                .with("time", time.toMillis())
                .with("rate", rate)
                .with("pause", pause.toMillis());
    }

    /** A command that adds one; the remaining bytes do not compress. */
    byte[] command() {
        byte[] command = new byte[payload];
        long bits = 1;
        for (int i = Long.BYTES; i < payload; i++) {
            bits = bits * 6_364_136_223_846_793_005L + 1_442_695_040_888_963_407L;
            command[i] = (byte) (bits >>> 56);
        }
        ByteBuffer.wrap(command).putLong(1);
        return command;
    }
}
