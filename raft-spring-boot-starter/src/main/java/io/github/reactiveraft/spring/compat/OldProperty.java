package io.github.reactiveraft.spring.compat;

import io.github.reactiveraft.api.RaftTiming;
import io.github.reactiveraft.config.internal.Setting;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A setting that an application has made under its name of release 0.2. It wins over the present name, which such an
 * application may fill by accident, from a variable such as RAFT_TIMEOUT.
 */
public record OldProperty(String name, Setting setting, Duration value) {

    private static final String TIMING = "raft.timing";

    /**
     * Translates {@code raft.patience} and the three parts of {@code raft.timing}. Each part has a default of its own.
     * Where that of the maximum cannot fit, it follows the minimum.
     */
    public static List<OldProperty> of(
            @Nullable Duration patience,
            @Nullable Duration heartbeat,
            @Nullable Duration electionTimeoutMin,
            @Nullable Duration electionTimeoutMax) {
        List<OldProperty> all = new ArrayList<>();
        if (patience != null) {
            all.add(new OldProperty("raft.patience", Setting.TIMEOUT, patience));
        }
        if (heartbeat == null && electionTimeoutMin == null && electionTimeoutMax == null) {
            return all;
        }
        RaftTiming usual = RaftTiming.defaults();
        Duration shortest = Objects.requireNonNullElse(electionTimeoutMin, usual.electionTimeoutMin());
        Duration longest = shortest.compareTo(usual.electionTimeoutMax()) < 0
                ? usual.electionTimeoutMax()
                : shortest.multipliedBy(2);
        all.add(new OldProperty(TIMING, Setting.HEARTBEAT, Objects.requireNonNullElse(heartbeat, usual.heartbeat())));
        all.add(new OldProperty(TIMING, Setting.ELECTION_TIMEOUT, shortest));
        all.add(new OldProperty(
                TIMING, Setting.ELECTION_TIMEOUT_MAX, Objects.requireNonNullElse(electionTimeoutMax, longest)));
        return all;
    }
}
