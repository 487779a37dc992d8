package io.github.reactiveraft.benchmarks.cli;

import io.github.reactiveraft.benchmarks.cluster.Cluster;
import io.github.reactiveraft.benchmarks.cluster.Measurement;
import io.github.reactiveraft.benchmarks.results.Sample;
import io.github.reactiveraft.processes.Pause;
import io.github.reactiveraft.processes.SystemCalls;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** Takes samples of a cluster, and notices if other work on the machine disturbs them. */
final class Sampler {

    /** How often a sample is taken at most while other work disturbs it. */
    static final int ATTEMPTS = 4;

    /** If the disk takes this many times its best time, other machines or processes use it. */
    private static final double SLOW_DISK_FACTOR = 3;

    /** A smaller best time counts as this, because small times vary more. */
    private static final double MIN_FORCE_MICROS = 100;

    private static final Duration DISK_REST = Duration.ofMillis(300);
    private static final Duration MAX_SETTLING = Duration.ofSeconds(2);
    private static final Duration COUNTING = Duration.ofMillis(250);

    private final Cluster cluster;
    private final Consumer<String> notes;
    private double fastestForceMicros = Double.MAX_VALUE;

    Sampler(Cluster cluster, Consumer<String> notes) {
        this.cluster = cluster;
        this.notes = notes;
    }

    Cluster cluster() {
        return cluster;
    }

    /** Runs the points in turns: each takes paths that the JIT compilers have to see. */
    void warmUp(List<Point> points, WarmUp warmUp) {
        warmUp.run(cluster.spec().system(), time -> loadInTurns(points, time), cluster::compilerTime, notes);
    }

    private void loadInTurns(List<Point> points, Duration time) {
        long rounds = Math.max(1, time.dividedBy(WarmUp.ROUND));
        Duration turn = time.dividedBy(rounds * points.size());
        for (int i = 0; i < rounds; i++) {
            points.forEach(point -> point.load(cluster, turn, Duration.ZERO));
        }
    }

    /** Measures a point; repeats it up to three times if other work disturbed it, but never hides a failure. */
    Sample sample(Point point, Duration time) {
        Duration settling = time.compareTo(MAX_SETTLING) < 0 ? time : MAX_SETTLING;
        Sample sample = sampleOnce(point, settling, time);
        for (int i = 1; i < ATTEMPTS && sample.isDisturbed() && !sample.hasFailures(); i++) {
            notes.accept(sample.system() + ", " + sample.point() + ": the machine had other work; again");
            sample = sampleOnce(point, settling, time);
        }
        sample.figures().with("systemCalls", systemCalls(point));
        return sample;
    }

    /** Measures a point even if other work disturbs it, and puts no other load on the cluster. */
    Sample sampleOnce(Point point, Duration settling, Duration time) {
        double before = forceMicros();
        Measurement measured = point.load(cluster, settling, time);
        double force = Math.max(before, forceMicros());
        boolean isDiskSlow = force > SLOW_DISK_FACTOR * Math.max(MIN_FORCE_MICROS, fastestForceMicros);
        return new Sample(
                cluster.spec().system(),
                point.label(),
                isDiskSlow || measured.costs().isDisturbed(),
                measured.calls().hasFailures(),
                measured.calls().figures().with(measured.perCall()).with("forceMicros", force));
    }

    /** Measures the disk after the members have finished their writes. */
    private double forceMicros() {
        Pause.of(DISK_REST);
        double now = cluster.forceMicros();
        fastestForceMicros = Math.min(fastestForceMicros, now);
        return now;
    }

    /** Counted in a load of their own, so that the counting does not slow down the sample. */
    private double systemCalls(Point point) {
        AtomicLong doneCount = new AtomicLong();
        OptionalLong calls = SystemCalls.ALL.during(
                cluster.processes(),
                () -> doneCount.set(
                        point.load(cluster, Duration.ZERO, COUNTING).calls().doneCount()));
        return calls.isEmpty() ? Double.NaN : (double) calls.getAsLong() / doneCount.get();
    }
}
