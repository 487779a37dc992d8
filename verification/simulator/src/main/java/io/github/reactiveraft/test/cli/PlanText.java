package io.github.reactiveraft.test.cli;

import io.github.reactiveraft.test.chaos.ChaosPlan;
import io.github.reactiveraft.test.chaos.SeedKind;
import io.github.reactiveraft.test.chaos.dense.DensePlan;
import io.github.reactiveraft.test.chaos.mistakes.MistakePlan;
import io.github.reactiveraft.test.sim.Disturbance;
import java.util.List;

/** A plan in words. */
final class PlanText {

    private PlanText() {}

    static List<String> of(SeedKind kind, long seed) {
        if (kind.isDense()) {
            return of(kind, DensePlan.of(seed));
        }
        return switch (kind) {
            case MISTAKES -> of(MistakePlan.of(seed));
            case HOSTS ->
                List.of("Seed " + seed + ": groups on hosts, with an operator, and these faults: "
                        + ChaosPlan.of(seed).faults() + ".");
            case ERASURES ->
                List.of("Seed " + seed
                        + ": erasures on single nodes, or on hosts whose groups move, with these faults: "
                        + ChaosPlan.of(seed).faults() + ".");
            default -> of(kind, ChaosPlan.of(seed));
        };
    }

    private static List<String> of(SeedKind kind, DensePlan plan) {
        return List.of(
                NumberFormats.format(
                        "Seed %d, %s: %d members get %d operations a second, with handovers and restarts.",
                        plan.seed(), kind, plan.memberCount(), plan.perSecond()),
                "Network: " + plan.carriage() + ", with a round trip of " + plan.roundTrip() + ".",
                "Members: " + plan.limits() + ", " + plan.timing() + ", " + plan.snapshots() + ", " + plan.sessions()
                        + ".",
                "Code: " + plan.codeTimes() + ".",
                plan.isExtreme()
                        ? "The internal limits are extreme, so progress is not judged."
                        : "The internal limits are distorted.");
    }

    private static List<String> of(MistakePlan plan) {
        return List.of(
                NumberFormats.format(
                        "Seed %d: %d initial members of %d nodes, and an operator makes mistakes.",
                        plan.seed(), plan.voterCount(), plan.nodeCount()),
                NumberFormats.format(
                        "Network: %s; what cannot get through ends as %s; %d ms round trip on %s.",
                        plan.network().carriage(),
                        plan.network().silence(),
                        plan.roundTrip().toMillis(),
                        plan.hasOneFarNode() ? "the links of one node" : "all links"),
                "Nodes: " + (plan.isStrict() ? "strict" : "default") + " bootstrap, empty members are re-added by "
                        + (plan.isReadmitting() ? "the leader, " : "the operator, ") + plan.snapshots() + ".",
                "Mistakes, round by round: " + plan.rounds()
                        + (plan.hasFaults() ? ", with crashes and partitions." : "."));
    }

    private static List<String> of(SeedKind kind, ChaosPlan plan) {
        Disturbance chance = plan.network().disturbance();
        return List.of(
                NumberFormats.format(
                        "Seed %d: %d members for %d s, then everything is healed and they have to come back.",
                        plan.seed(), plan.nodeCount(), plan.duration().toSeconds()),
                kind != SeedKind.FAULTS
                        ? "Clients: " + plan.clientCount()
                                + " of a service, whose releases are deployed and rolled back. Its entries may be smaller than below."
                        : NumberFormats.format(
                                "Clients: %d, which share %d registers and think for %d ms on average.",
                                plan.clientCount(),
                                plan.keyCount(),
                                plan.thinkTime().toMillis()),
                NumberFormats.format(
                        "Network: %s; what cannot get through ends as %s; by chance, loss %.4f and %.4f, duplicates %.4f "
                                + "(%.2f of them late), damage %.4f, resets per minute %.1f.",
                        plan.network().carriage(),
                        plan.network().silence(),
                        chance.requestLoss(),
                        chance.replyLoss(),
                        chance.duplication(),
                        chance.lateReplay(),
                        chance.corruption(),
                        chance.resetsPerMinute()),
                "Nodes: log files of " + plan.segmentBytes() + " bytes, " + plan.limits() + ", " + plan.snapshots()
                        + ", " + plan.sessions() + ".",
                plan.faults().isEmpty()
                        ? "Faults: none."
                        : "Faults, one every " + plan.faultInterval().toMillis() + " ms on average: " + plan.faults()
                                + ".");
    }
}
