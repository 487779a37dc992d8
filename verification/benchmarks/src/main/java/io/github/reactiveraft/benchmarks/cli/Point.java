package io.github.reactiveraft.benchmarks.cli;

import io.github.reactiveraft.benchmarks.cluster.Cluster;
import io.github.reactiveraft.benchmarks.cluster.Measurement;
import io.github.reactiveraft.benchmarks.probe.LoadSpec;
import java.time.Duration;
import java.util.List;

/**
 * A kind of load to be measured.
 *
 * @param mode one of {@link #MODES}
 * @param payload bytes of a command
 * @param concurrency calls under way at a time
 */
record Point(String mode, int payload, int concurrency) {

    static final String DURABLE = "durable";
    static final String READ = "read";
    static final String EMBEDDED = "embedded";
    static final List<String> MODES = List.of(DURABLE, READ, EMBEDDED);

    static Point writes(int payload, int concurrency) {
        return new Point(DURABLE, payload, concurrency);
    }

    static Point reads(int payload, int concurrency) {
        return new Point(READ, payload, concurrency);
    }

    Measurement load(Cluster cluster, Duration warmUp, Duration time) {
        LoadSpec load = LoadSpec.closed(mode.equals(READ), payload, concurrency)
                .after(warmUp)
                .lasting(time);
        return mode.equals(EMBEDDED) ? cluster.loadEmbedded(load) : cluster.load(load);
    }

    /** The name in tables, such as "256 B ×64". */
    String label() {
        String bytes = payload % 1024 == 0 ? payload / 1024 + " KiB" : payload + " B";
        return (mode.equals(DURABLE) ? "" : mode + " ") + bytes + " ×" + concurrency;
    }
}
