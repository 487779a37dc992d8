package io.github.reactiveraft.micrometer;

import io.github.reactiveraft.api.host.RaftHost;
import io.github.reactiveraft.api.session.Problem;
import io.github.reactiveraft.api.session.ProblemCode;
import io.micrometer.core.instrument.Clock;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The gauge of problems. Each code has a series with its usual severity from the start. The other severities are rare,
 * so their series are added when they first occur.
 */
final class ProblemMeters {

    private record Series(String code, String severity) {}

    private final RaftHost host;
    private final MeterSet meters;
    private final Supplier<Map<Series, Long>> counts;
    private final Set<Series> registered = ConcurrentHashMap.newKeySet();

    ProblemMeters(RaftHost host, Clock clock, MeterSet meters) {
        this.host = host;
        this.meters = meters;
        this.counts = new PerScrape<>(this::count, clock);
    }

    void register() {
        for (ProblemCode code : ProblemCode.values()) {
            register(new Series(
                    code.name(), Problem.of(code, null, null, "").severity().name()));
        }
    }

    private void register(Series series) {
        if (registered.add(series)) {
            meters.gauge(
                    "raft.problems",
                    "Problems that this member knows of, without their consequences",
                    () -> counts.get().getOrDefault(series, 0L),
                    "code",
                    series.code(),
                    "severity",
                    series.severity());
        }
    }

    private Map<Series, Long> count() {
        Map<Series, Long> found = host.reportedProblems().stream()
                .collect(Collectors.groupingBy(one -> new Series(one.code(), one.severity()), Collectors.counting()));
        found.keySet().forEach(this::register);
        return found;
    }
}
