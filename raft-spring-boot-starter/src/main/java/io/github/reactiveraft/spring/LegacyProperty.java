package io.github.reactiveraft.spring;

import io.github.reactiveraft.api.RaftTiming;
import io.github.reactiveraft.config.internal.Setting;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * A setting that an application has made under its name of release 0.2. It wins over the present name, which such an
 * application may fill by accident, from a variable such as RAFT_TIMEOUT.
 */
record LegacyProperty(String name, Setting setting, Duration value) {

    private static final String TIMING = "raft.timing";

    /**
     * Translates {@code raft.patience} and the three parts of {@code raft.timing}. Each part has a default of its own.
     * Where that of the maximum cannot fit, it follows the minimum.
     */
    static List<LegacyProperty> of(RaftProperties properties) {
        List<LegacyProperty> all = new ArrayList<>();
        if (properties.patience() != null) {
            all.add(new LegacyProperty("raft.patience", Setting.TIMEOUT, properties.patience()));
        }
        RaftProperties.Timing timing = properties.timing();
        if (timing.equals(new RaftProperties.Timing(null, null, null))) {
            return all;
        }
        RaftTiming usual = RaftTiming.defaults();
        Duration shortest = Objects.requireNonNullElse(timing.electionTimeoutMin(), usual.electionTimeoutMin());
        Duration longest = shortest.compareTo(usual.electionTimeoutMax()) < 0
                ? usual.electionTimeoutMax()
                : shortest.multipliedBy(2);
        all.add(new LegacyProperty(
                TIMING, Setting.HEARTBEAT, Objects.requireNonNullElse(timing.heartbeat(), usual.heartbeat())));
        all.add(new LegacyProperty(TIMING, Setting.ELECTION_TIMEOUT, shortest));
        all.add(new LegacyProperty(
                TIMING,
                Setting.ELECTION_TIMEOUT_MAX,
                Objects.requireNonNullElse(timing.electionTimeoutMax(), longest)));
        return all;
    }
}
