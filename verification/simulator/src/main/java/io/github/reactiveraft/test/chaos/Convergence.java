package io.github.reactiveraft.test.chaos;

import io.github.reactiveraft.api.Diagnosis;
import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.StorageHealth;
import io.github.reactiveraft.api.spi.StorageException.Reason;
import io.github.reactiveraft.core.protocol.Effect;
import io.github.reactiveraft.test.chaos.serving.SlownessEvidence;
import io.github.reactiveraft.test.chaos.verdict.Finding;
import io.github.reactiveraft.test.chaos.verdict.KnownLimit;
import io.github.reactiveraft.test.sim.SimCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntPredicate;
import reactor.core.publisher.Mono;

/**
 * The second phase: everything is healed, and a cluster with a majority of sound members has to come back; first
 * without the others, if the adversary took them down, so that nobody's help can hide that a majority is at odds.
 */
final class Convergence {

    private static final Duration LEADER_LIMIT = Duration.ofSeconds(20);
    private static final Duration AGREEMENT_LIMIT = Duration.ofSeconds(30);
    private static final Duration OPERATION_LIMIT = Duration.ofSeconds(10);
    private static final Duration CHANGE_LIMIT = Duration.ofSeconds(30);
    private static final Duration QUIET = Duration.ofSeconds(10);
    private static final int OPERATION_COUNT = 10;

    /** A leader that was slow until the healing needs two rounds of comparing speeds to learn that it is no longer. */
    private static final Duration LATE_HANDOVER = Duration.ofSeconds(3);

    private final SimCluster<?, ?, ?> cluster;
    private final Machines machines;
    private final Function<IntPredicate, Mono<Void>> operation;

    /** @param operation writes and reads through the given members until both have succeeded */
    Convergence(SimCluster<?, ?, ?> cluster, Machines machines, Function<IntPredicate, Mono<Void>> operation) {
        this.cluster = cluster;
        this.machines = machines;
        this.operation = operation;
    }

    void check() {
        try {
            converge();
        } catch (Finding finding) {
            Optional<KnownLimit> limit = machines.lackOfMajority();
            if (finding.kind() != Finding.Kind.PROGRESS || limit.isEmpty()) {
                throw finding;
            }
            machines.findings().check(machines.lateMembers()::requireTrueDiagnoses);
            throw finding.expectedAs(limit.get());
        } finally {
            machines.disks().requireSound();
        }
    }

    private void converge() {
        await(LEADER_LIMIT, "a leader, a majority being up", () -> areUp(machines.awake()) && leaderCount() == 1);
        operate();
        machines.trusted().forEach(this::mistake);
        machines.wake();
        await(LEADER_LIMIT, "a leader, all sound members being up", () -> allUp() && leaderCount() == 1);
        machines.members().forEach(this::giveUpIfKeptOut);
        if (machines.isChanging()) {
            changeMembers();
        }
        for (int number = 0; number < OPERATION_COUNT; number++) {
            operate();
        }
        machines.disks().requireSound();
        await(LEADER_LIMIT, "a leader that is a voter", this::isLedByVoter);
        await(AGREEMENT_LIMIT, "all sound members having applied the same", this::isAgreed);
        requireQuiet();
    }

    private void requireQuiet() {
        long before = highestTerm();
        List<Boolean> areExplained = new ArrayList<>();
        cluster.observe((node, effects, view) -> {
            if (effects.stream().anyMatch(Effect.HandOver.class::isInstance)) {
                areExplained.add(goesByOldFigures(cluster.number(node)));
            }
        });
        cluster.advance(LATE_HANDOVER);
        boolean isLate = !areExplained.isEmpty() && !areExplained.contains(false) && highestTerm() == before + 1;
        if (isLate) {
            machines.findings()
                    .expect(KnownLimit.HANDOVER_AFTER_SLOWNESS, Finding.progress("A healed leader has handed over"));
        }
        long term = isLate ? before + 1 : before;
        cluster.advance(QUIET.minus(LATE_HANDOVER));
        Finding.requireProgress(
                highestTerm() == term && leaderCount() == 1,
                () -> "A healed cluster holds elections: from term " + term + " it went to " + highestTerm()
                        + states());
    }

    /** Whether a leader takes itself for slow, by evidence that it began to gather before the healing. */
    private boolean goesByOldFigures(int leader) {
        return machines.wasSlowUntilHealed(leader)
                && cluster.node(leader).filter(SlownessEvidence::isSlowLeader).isPresent();
    }

    /**
     * A log that was damaged before its member was first admitted cannot be told from that of a cluster without an id.
     * The leader may keep such a member out, but has to report it.
     */
    private void giveUpIfKeptOut(int node) {
        NodeId id = cluster.id(node);
        BooleanSupplier isDamagedOutsider = () -> cluster.checks().membership().dataOf(id) == 0
                && cluster.status(node)
                        .filter(status -> status.storage() == StorageHealth.DAMAGED)
                        .isPresent();
        if (!isDamagedOutsider.getAsBoolean()) {
            return;
        }
        await(
                AGREEMENT_LIMIT,
                "admitting or reporting " + id,
                () -> !isDamagedOutsider.getAsBoolean() || isReportedAsStranger(id));
        if (isDamagedOutsider.getAsBoolean()) {
            machines.findings().expect(KnownLimit.DAMAGED_BEFORE_ADMISSION, Finding.progress(id + " is kept out"));
            machines.kill(node, false);
            machines.giveUp(node);
        }
    }

    private boolean isReportedAsStranger(NodeId id) {
        return machines.trusted().stream()
                .filter(cluster::isLeader)
                .map(leader -> cluster.node(leader).orElseThrow().diagnosis())
                .anyMatch(found -> found.cause() == Diagnosis.Cause.OTHER_CLUSTER
                        && found.members().contains(id));
    }

    /** What was under way comes to its end unless somebody has to help. Then any members can be named. */
    private void changeMembers() {
        if (machines.recognition().fit().size() == cluster.size()) {
            await(CHANGE_LIMIT, "the end of the change under way", machines.recognition()::isSettled);
        }
        name(machines.recognition().fit());
        machines.replaceLost();
        name(machines.trusted());
    }

    private void name(List<Integer> nodes) {
        Operators operators = new Operators(cluster, machines, (millis, action) -> {});
        Members wanted = operators.any(nodes);
        boolean[] isOver = new boolean[1];
        operators.untilDoneInTurn(wanted).subscribe(none -> {}, cluster.simulation()::fail, () -> isOver[0] = true);
        Finding.requireProgress(
                cluster.runUntil(() -> isOver[0], CHANGE_LIMIT),
                () -> "The members do not become " + wanted + " in " + CHANGE_LIMIT + ": " + operators.refusal()
                        + states());
        await(LEADER_LIMIT, "a leader among " + wanted, () -> leaderCount() == 1);
    }

    /** A directory is for one process at a time, and for its own node only: also for one that is down. */
    private void mistake(int node) {
        boolean isSettled = cluster.isUp(node) == cluster.node(node).isPresent();
        boolean isFounded = cluster.checks().disk(cluster.id(node)).hardState().term() > 0;
        if (isSettled && isFounded) {
            Optional<Reason> refusal = ForeignNode.refusal(cluster, node);
            boolean isRefused = cluster.isUp(node) ? refusal.equals(Optional.of(Reason.IN_USE)) : refusal.isPresent();
            Finding.requireSafety(
                    isRefused, () -> "A stranger got into the directory of " + cluster.id(node) + ": " + refusal);
        }
    }

    /** Runs one operation, which must succeed. */
    void operate() {
        boolean[] isOver = new boolean[1];
        operation
                .apply(machines.trusted()::contains)
                .subscribe(none -> {}, cluster.simulation()::fail, () -> isOver[0] = true);
        await(OPERATION_LIMIT, "the end of an operation", () -> isOver[0]);
    }

    private void await(Duration limit, String what, BooleanSupplier condition) {
        Finding.requireProgress(
                cluster.runUntil(condition, limit),
                () -> "The healed cluster has not got to " + what + " in " + limit + states());
    }

    private boolean allUp() {
        return areUp(machines.trusted());
    }

    private boolean areUp(List<Integer> wanted) {
        return wanted.stream().allMatch(node -> cluster.node(node).isPresent());
    }

    private long leaderCount() {
        return machines.trusted().stream().filter(cluster::isLeader).count();
    }

    /** A leader that a change leaves without a vote serves on for a moment, and then transfers its leadership. */
    private boolean isLedByVoter() {
        return machines.trusted().stream()
                .filter(cluster::isLeader)
                .map(cluster::id)
                .anyMatch(cluster.checks().membership().end()::hasVoter);
    }

    private long highestTerm() {
        return machines.trusted().stream().mapToLong(cluster::term).max().orElse(0);
    }

    private boolean isAgreed() {
        List<Integer> sound = machines.members();
        int count = cluster.applied(sound.get(0)).size();
        return allUp()
                && sound.stream()
                        .map(cluster::status)
                        .flatMap(Optional::stream)
                        .allMatch(status -> status.storage() == StorageHealth.OK)
                && sound.stream().allMatch(node -> cluster.applied(node).size() == count)
                && sound.stream()
                                .map(cluster::status)
                                .flatMap(Optional::stream)
                                .map(status -> status.lastApplied())
                                .distinct()
                                .count()
                        == 1;
    }

    private String states() {
        StringBuilder lines = new StringBuilder();
        for (int node = 0; node < cluster.size(); node++) {
            Optional<? extends RaftNode<?, ?, ?>> running = cluster.node(node);
            lines.append("\n  ")
                    .append(cluster.id(node))
                    .append(machines.trusted().contains(node) ? " " : " (given up) ")
                    .append(running.map(up -> up.status().toString()).orElse("down"))
                    .append(", applied ")
                    .append(cluster.applied(node).size());
        }
        return lines.toString();
    }
}
