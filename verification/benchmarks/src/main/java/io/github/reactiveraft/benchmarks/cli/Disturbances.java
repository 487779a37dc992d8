package io.github.reactiveraft.benchmarks.cli;

import static io.github.reactiveraft.benchmarks.cli.Scenario.check;

import io.github.reactiveraft.benchmarks.cluster.Calls;
import io.github.reactiveraft.benchmarks.cluster.Cluster;
import io.github.reactiveraft.benchmarks.probe.LoadSpec;
import io.github.reactiveraft.benchmarks.results.Result;
import io.github.reactiveraft.benchmarks.system.Operation;
import io.github.reactiveraft.processes.Pause;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Disturbs a cluster under a steady load, and measures the commands that are due meanwhile.
 *
 * @param cluster runs {@link #LOAD} in the background, and takes no snapshots by itself
 * @param stateBytes the size of a snapshot
 */
record Disturbances(Cluster cluster, long stateBytes, Consumer<Result> results) {

    static final LoadSpec LOAD =
            LoadSpec.writes(Scenario.PAYLOAD, Scenario.FULL_LOAD).withRate(5_000);

    /** The entries that a suspended follower misses; many more than a log keeps before a snapshot. */
    private static final long MISSED = 50_000;

    /** A member has caught up if it lacks no more entries than are due in 20 ms. */
    private static final long NEAR = 100;

    /** A higher median shows a backlog, which would hide the disturbances. */
    private static final double MAX_CALM_MILLIS = 100;

    private static final Duration SCRAPE_INTERVAL = Duration.ofMillis(100);
    private static final Duration REST = Duration.ofSeconds(3);

    /**
     * The first catch-up and the first transfer also measure how their code is compiled, so they are repeated. The
     * learner stays, so it comes last.
     *
     * @param time how long the calm and the scraping are measured
     */
    void measureAll(Duration time) {
        Calls calm = during("calm", () -> Pause.of(time));
        check(calm.millis("p50") < MAX_CALM_MILLIS, "The cluster lags: raise --warmup, or stop other work");
        catchUp("catch-up");
        catchUp("catch-up-again");
        snapshotTaken();
        snapshotSent("snapshot-sent");
        snapshotSent("sent-again");
        metrics(time);
        learner();
    }

    private void catchUp(String name) {
        int leader = leaderAfterRest();
        int follower = leaveBehind(leader);
        during(name, () -> resume(follower, leader));
        check(restoredBytes(follower) == 0, "The follower got a snapshot, not entries");
    }

    private void snapshotTaken() {
        int leader = leaderAfterRest();
        long before = cluster.process(leader).writtenBytes();
        during("snapshot-taken", () -> snapshot(leader));
        check(cluster.process(leader).writtenBytes() - before >= stateBytes, "The leader wrote less than its state");
    }

    /** Lasts until the follower has restored the snapshot and caught up. */
    private void snapshotSent(String name) {
        int leader = leaderAfterRest();
        long before = restoredBytes(follower(leader));
        int follower = leaveBehind(leader);
        snapshot(leader);
        Pause.of(REST);
        during(name, () -> resume(follower, leader));
        check(restoredBytes(follower) - before >= stateBytes, "The follower got entries, not a snapshot");
    }

    private void metrics(Duration time) {
        Pause.of(REST);
        // The first rounds turn the metrics on and get their code compiled.
        scrape(time.multipliedBy(2));
        during("metrics", () -> scrape(time));
        onAll(Operation.END_METRICS);
    }

    private void scrape(Duration length) {
        long begunAt = System.nanoTime();
        for (long due = 0; due <= length.toNanos(); due += SCRAPE_INTERVAL.toNanos()) {
            Pause.of(Duration.ofNanos(Math.max(0, begunAt + due - System.nanoTime())));
            check(!onAll(Operation.SCRAPE).contains(0L), "A scrape had no meters of Raft");
        }
    }

    private void learner() {
        int leader = leaderAfterRest();
        int learner = cluster.startMembers(1);
        snapshot(leader);
        Pause.of(REST);
        during("learner", () -> {
            check(cluster.addLearner(leader, learner) == 1, "The cluster has no learner");
            awaitCaughtUp(learner, leader);
        });
        check(restoredBytes(learner) >= stateBytes, "The learner got entries, not a snapshot");
    }

    private int leaderAfterRest() {
        Pause.of(REST);
        return cluster.leader();
    }

    private void snapshot(int member) {
        long applied = cluster.applied(member);
        check(cluster.operate(member, Operation.SNAPSHOT) >= applied, "The snapshot is not new");
    }

    private static int follower(int leader) {
        return leader == 0 ? 1 : 0;
    }

    /** Suspends a follower: after a restart, its JIT compiler would be measured too. */
    private int leaveBehind(int leader) {
        int follower = follower(leader);
        cluster.process(follower).pause();
        long wanted = cluster.applied(leader) + MISSED;
        cluster.await("the leader to get far ahead", () -> cluster.applied(leader) >= wanted);
        return follower;
    }

    private void resume(int follower, int leader) {
        cluster.process(follower).resume();
        awaitCaughtUp(follower, leader);
    }

    private void awaitCaughtUp(int member, int leader) {
        cluster.await("a member to catch up", () -> cluster.applied(leader) - cluster.applied(member) <= NEAR);
    }

    private long restoredBytes(int member) {
        return cluster.operate(member, Operation.RESTORED_BYTES);
    }

    private List<Long> onAll(Operation operation) {
        return IntStream.range(0, cluster.spec().memberCount())
                .mapToObj(member -> cluster.operate(member, operation))
                .toList();
    }

    private Calls during(String name, Runnable action) {
        // The last member is never suspended.
        int observer = cluster.spec().memberCount() - 1;
        long term = cluster.operate(observer, Operation.TERM);
        Duration compiled = cluster.compilerTime();
        Calls calls = cluster.client().during(action);
        check(calls.doneCount() > 0, "No command was done during " + name);
        // A compiler thread that ends takes its processor time with it.
        long compilerMillis = Math.max(0, cluster.compilerTime().minus(compiled).toMillis());
        results.accept(Result.of("name", name)
                .with(calls.figures())
                .with("compilerMillis", compilerMillis)
                .with("elections", cluster.operate(observer, Operation.TERM) - term));
        return calls;
    }
}
