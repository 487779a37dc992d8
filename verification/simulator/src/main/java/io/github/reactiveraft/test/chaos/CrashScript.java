package io.github.reactiveraft.test.chaos;

import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftLimits;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.SessionPolicy;
import io.github.reactiveraft.api.SnapshotPolicy;
import io.github.reactiveraft.api.model.SnapshotAdoption;
import io.github.reactiveraft.core.protocol.Effect;
import io.github.reactiveraft.test.chaos.verdict.Finding;
import io.github.reactiveraft.test.sim.NetworkModel;
import io.github.reactiveraft.test.sim.Partitions;
import io.github.reactiveraft.test.sim.SimCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * A short run that is worth being cut short at every step.
 *
 * @param name what it is about
 * @param plan the cluster, its clients and how long it takes
 * @param acts what happens in it beside that
 */
record CrashScript(String name, ChaosPlan plan, List<Act> acts) {

    static final String FILES_TAKEN = "snapshots of files are taken and deleted";
    static final String FILES_SENT = "a follower catches up from files";

    private static final RaftLimits TIGHT = RaftLimits.defaults()
            .withBatch(2, 1_024)
            .withWindow(2, 1_024)
            .withTailBytes(64 * 1_024)
            .withEntryBytes(2_000)
            .withPending(60, 10_000);

    /** So small that every script but the shortest has snapshots, and entries behind them. */
    private static final SnapshotPolicy SNAPSHOTS = new SnapshotPolicy(5, 64 * 1_024, 2);

    /** What happens at an instant. */
    record Act(long millis, Deed deed) {}

    /** Does something to a cluster. */
    interface Deed {
        void run(SimCluster<RegisterWrite, Integer, RegisterAnswer> cluster, Partitions partitions, Machines machines);
    }

    static List<CrashScript> all() {
        return List.of(
                new CrashScript("first start and election", plan(1, 3, 1_200, 1, 400), List.of()),
                new CrashScript("steady writes", plan(2, 3, 1_400, 2, 60), List.of()),
                new CrashScript("a cluster of one", plan(3, 1, 1_600, 2, 40), List.of()),
                new CrashScript("segment after segment", plan(4, 3, 1_100, 2, 10), List.of()),
                new CrashScript(
                        "a leader cut off, with entries that nobody else has",
                        plan(5, 3, 3_300, 1, 150),
                        List.of(
                                new Act(1_300, (cluster, partitions, machines) -> partitions.isolate(leader(cluster))),
                                new Act(2_700, (cluster, partitions, machines) -> {
                                    machines.findings().check(() -> requireResigned(cluster));
                                    partitions.heal();
                                }))),
                new CrashScript("a follower that cannot hear its leader", plan(11, 3, 3_400, 1, 8_000), deafness()),
                new CrashScript(
                        "a follower that catches up",
                        plan(6, 3, 2_200, 1, 60),
                        List.of(
                                new Act(800, (cluster, partitions, machines) -> cluster.kill(follower(cluster))),
                                new Act(1_800, (cluster, partitions, machines) -> bootAll(machines)))),
                new CrashScript(
                        "everybody loses power at once",
                        plan(7, 3, 2_500, 1, 80),
                        List.of(
                                new Act(1_300, (cluster, partitions, machines) -> {
                                    for (int node = 0; node < cluster.size(); node++) {
                                        cluster.powerCut(node);
                                    }
                                }),
                                new Act(1_500, (cluster, partitions, machines) -> bootAll(machines)))),
                new CrashScript(
                        "a leader that dies and comes back",
                        plan(8, 3, 3_000, 1, 120),
                        List.of(
                                new Act(
                                        1_300,
                                        (cluster, partitions, machines) -> cluster.powerCut(leaderNumber(cluster))),
                                new Act(2_600, (cluster, partitions, machines) -> bootAll(machines)))),
                new CrashScript("limits that are always reached", plan(9, 3, 1_100, TIGHT, 3, 40), List.of()),
                new CrashScript("five members", plan(10, 5, 1_200, 1, 120), List.of()),
                new CrashScript("the leader of two removes itself", plan(12, 2, 3_400, 1, 400), selfRemoval()),
                new CrashScript("a former leader with the longest log", plan(13, 3, 4_400, 1, 8_000), longestLog()),
                new CrashScript("the longest log has an old term", plan(14, 3, 5_400, 1, 8_000), oldTerm()),
                // This seed has a state machine that blocks, see MachineKind.
                new CrashScript("a snapshot overtakes a slow state machine", plan(16, 3, 2_600, 3, 100), overtaking()),
                // These seeds have a state machine with files, see MachineKind.
                new CrashScript(FILES_TAKEN, plan(26, 1, 1_600, 2, 40), List.of()),
                new CrashScript(
                        FILES_SENT,
                        plan(31, 3, 2_300, 1, 50),
                        List.of(
                                new Act(1_100, (cluster, partitions, machines) -> cluster.kill(follower(cluster))),
                                new Act(1_900, (cluster, partitions, machines) -> bootAll(machines)))));
    }

    /** Unless somebody lost its power meanwhile, the others go on believing in the leader (thesis §4.2.3). */
    private static List<Act> deafness() {
        List<RaftNode<?, ?, ?>> lives = new ArrayList<>();
        List<NodeId> leaders = new ArrayList<>();
        return List.of(
                new Act(1_700, (cluster, partitions, machines) -> {
                    if (cluster.isLeader(leaderNumber(cluster))) {
                        leaders.add(leader(cluster));
                        lives.addAll(lives(cluster));
                    }
                    partitions.oneWay(leader(cluster), cluster.id(follower(cluster)));
                }),
                new Act(3_200, (cluster, partitions, machines) -> {
                    boolean isUndisturbed = !leaders.isEmpty() && lives.equals(lives(cluster));
                    if (isUndisturbed && !leaders.contains(leader(cluster))) {
                        machines.findings()
                                .add(Finding.progress("A member that cannot hear the leader has deposed it"));
                    }
                    partitions.heal();
                }));
    }

    /**
     * The leader is cut off when the joint membership is committed, so it alone has the entry that removes it. Then it
     * has the longer log, and nobody else can be elected (thesis §4.2.2).
     */
    private static List<Act> selfRemoval() {
        List<Act> acts = new ArrayList<>();
        acts.add(new Act(
                1_300,
                (cluster, partitions, machines) -> cluster.node(leaderNumber(cluster))
                        .ifPresent(leader -> leader.admin()
                                .changeMembers(
                                        Members.of(cluster.id(follower(cluster)).value()))
                                .onErrorComplete(RaftException.class)
                                .subscribe(step -> {}, cluster.simulation()::fail))));
        for (long millis = 1_300; millis < 1_800; millis += 10) {
            acts.add(new Act(millis, (cluster, partitions, machines) -> {
                if (cluster.checks().membership().isJoint()) {
                    partitions.isolate(leader(cluster));
                }
            }));
        }
        return acts;
    }

    /**
     * A leader is cut off. It returns when its successor has committed fewer entries and has died, and must not be
     * elected (§5.4.1).
     */
    private static List<Act> longestLog() {
        return List.of(
                new Act(1_300, (cluster, partitions, machines) -> cutOffWithNewEntries(cluster, partitions)),
                new Act(2_700, (cluster, partitions, machines) -> {
                    cluster.powerCut(leaderNumber(cluster));
                    partitions.heal();
                }));
    }

    /**
     * A leader is cut off. Another member begins the next term, and loses its only voter at that moment. Only the
     * former leader can be elected then, and it learns the term only from the answer to its pre-vote (§5.1).
     */
    private static List<Act> oldTerm() {
        List<RaftNode<?, ?, ?>> survivors = new ArrayList<>();
        return List.of(
                new Act(1_300, (cluster, partitions, machines) -> {
                    int former = leaderNumber(cluster);
                    cutOffWithNewEntries(cluster, partitions);
                    cluster.observe((node, effects, view) -> {
                        if (view.role() == Role.CANDIDATE
                                && survivors.isEmpty()
                                && lives(cluster).size() == 3) {
                            IntStream.range(0, 3)
                                    .filter(other -> other != former && other != cluster.number(node))
                                    .limit(1)
                                    .forEach(cluster::kill);
                            survivors.addAll(lives(cluster));
                        }
                    });
                }),
                new Act(2_700, (cluster, partitions, machines) -> partitions.heal()),
                new Act(5_300, (cluster, partitions, machines) -> {
                    if (survivors.equals(lives(cluster)) && !cluster.isLeader(leaderNumber(cluster))) {
                        machines.findings().add(Finding.progress("Two of three members elect no leader"));
                    }
                }));
    }

    /** The leader appends the sessions of new clients, who give up before they have sent a command. */
    private static void cutOffWithNewEntries(
            SimCluster<RegisterWrite, Integer, RegisterAnswer> cluster, Partitions partitions) {
        partitions.isolate(leader(cluster));
        for (int client = 100; client < 104; client++) {
            cluster.client("c" + client, Duration.ofMillis(200), leaderNumber(cluster))
                    .submit(RegisterWrite.of(client, 1, 0, RegisterWrite.ANY))
                    .onErrorComplete(RaftException.class)
                    .subscribe(answer -> {}, cluster.simulation()::fail);
        }
    }

    /**
     * A follower's state machine stalls while entries are committed. The follower is cut off until it needs a snapshot,
     * and the state machine asks for more entries at the moment when that snapshot replaces the log.
     */
    private static List<Act> overtaking() {
        return List.of(
                new Act(1_000, (cluster, partitions, machines) -> {
                    int slow = follower(cluster);
                    cluster.process(slow).ifPresent(process -> process.stallStateMachine(true));
                    cluster.observe((node, effects, view) -> {
                        if (cluster.number(node) == slow && effects.stream().anyMatch(CrashScript::replacesLog)) {
                            cluster.process(slow).ifPresent(process -> process.stallStateMachine(false));
                        }
                    });
                }),
                new Act(1_300, (cluster, partitions, machines) -> partitions.isolate(cluster.id(follower(cluster)))),
                new Act(2_200, (cluster, partitions, machines) -> partitions.heal()));
    }

    private static boolean replacesLog(Effect effect) {
        SnapshotAdoption adoption = effect instanceof Effect.Persist write ? write.adoption() : null;
        return adoption != null && adoption.isReset();
    }

    /** The lives that the members are in: a member that starts again is another node. */
    private static List<RaftNode<?, ?, ?>> lives(SimCluster<?, ?, ?> cluster) {
        List<RaftNode<?, ?, ?>> lives = new ArrayList<>();
        for (int node = 0; node < cluster.size(); node++) {
            cluster.node(node).ifPresent(lives::add);
        }
        return lives;
    }

    private static ChaosPlan plan(long seed, int nodeCount, long millis, int clientCount, long thinkMillis) {
        return plan(seed, nodeCount, millis, RaftLimits.defaults(), clientCount, thinkMillis);
    }

    private static ChaosPlan plan(
            long seed, int nodeCount, long millis, RaftLimits limits, int clientCount, long thinkMillis) {
        return new ChaosPlan(
                seed,
                nodeCount,
                Duration.ofMillis(millis),
                new TreeSet<>(),
                Duration.ofSeconds(1),
                NetworkModel.reliable().withSilence(NetworkModel.Silence.REFUSED),
                4_096,
                limits,
                clientCount,
                Duration.ofMillis(thinkMillis),
                4,
                SNAPSHOTS,
                SessionPolicy.defaults());
    }

    /** By now who was cut off has given up (thesis §6.2), and at most a successor leads. */
    private static void requireResigned(SimCluster<?, ?, ?> cluster) {
        long count =
                IntStream.range(0, cluster.size()).filter(cluster::isLeader).count();
        Finding.requireProgress(count <= 1, () -> "A leader that hears nobody goes on leading beside its successor");
    }

    private static int leaderNumber(SimCluster<?, ?, ?> cluster) {
        for (int node = 0; node < cluster.size(); node++) {
            if (cluster.isLeader(node)) {
                return node;
            }
        }
        return 0;
    }

    private static NodeId leader(SimCluster<?, ?, ?> cluster) {
        return cluster.id(leaderNumber(cluster));
    }

    private static int follower(SimCluster<?, ?, ?> cluster) {
        return (leaderNumber(cluster) + 1) % cluster.size();
    }

    private static void bootAll(Machines machines) {
        for (int node = 0; node < machines.size(); node++) {
            machines.boot(node);
        }
    }
}
