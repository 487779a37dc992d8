package io.github.reactiveraft.cli.node;

import io.github.reactiveraft.api.RaftTiming;
import io.github.reactiveraft.cli.option.DurationConverter;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options for elections, as a picocli mixin. Those that are not given keep their usual ratio to the others. */
final class TimingOptions {

    private static final int HEARTBEATS_IN_A_TIMEOUT = 5;
    private static final Duration LONGEST_HEARTBEAT = Duration.ofSeconds(10);

    @Option(
            names = "--election-timeout",
            paramLabel = "DURATION",
            converter = DurationConverter.class,
            description = "The shortest time without a leader before a follower starts an election (default: 500ms, or"
                    + " five heartbeats if that is longer). Raise it on all nodes for a slow network.")
    private @Nullable Duration shortest;

    @Option(
            names = "--election-timeout-max",
            paramLabel = "DURATION",
            converter = DurationConverter.class,
            description = "The longest such time (default: twice the shortest).")
    private @Nullable Duration longest;

    @Option(
            names = "--heartbeat",
            paramLabel = "DURATION",
            converter = DurationConverter.class,
            description = "The longest time in which a leader sends nothing (default: a fifth of --election-timeout).")
    private @Nullable Duration heartbeat;

    /** Throws {@link IllegalArgumentException} with the range if they do not fit together. */
    RaftTiming timing() {
        Duration timeout = shortest != null ? shortest : RaftTiming.defaults().electionTimeoutMin();
        if (shortest == null && heartbeat != null) {
            timeout = Collections.max(List.of(timeout, heartbeat.multipliedBy(HEARTBEATS_IN_A_TIMEOUT)));
        }
        Duration usualBeat = Collections.min(List.of(timeout.dividedBy(HEARTBEATS_IN_A_TIMEOUT), LONGEST_HEARTBEAT));
        return new RaftTiming(
                Objects.requireNonNullElse(heartbeat, usualBeat),
                timeout,
                Objects.requireNonNullElse(longest, timeout.multipliedBy(2)));
    }
}
