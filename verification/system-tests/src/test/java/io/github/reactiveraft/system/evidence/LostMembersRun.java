package io.github.reactiveraft.system.evidence;

import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Kills a member, deletes its directory and starts it again on other ports, again and again, while a client sends
 * commands. Each time, all three vote again without anybody's help. After a while no disk is left that the first
 * commands were written to.
 */
final class LostMembersRun {

    private static final int CALLER_COUNT = 2;

    private static final Duration VOTES_WITHIN = Duration.ofSeconds(10);
    private static final List<String> OPTIONS = MaintenanceRun.options("--readmit-empty-members");

    private final Path directory;
    private final MaintenanceRun run;
    private final SplittableRandom random = new SplittableRandom(1);

    private Duration longestAbsence = Duration.ZERO;

    LostMembersRun(Path directory, Consumer<String> progress) {
        this.directory = directory;
        this.run = new MaintenanceRun(progress);
    }

    /**
     * How it ended.
     *
     * @param verdict in one word
     * @param losses how many members lost their data
     * @param acknowledged commands that were acknowledged
     * @param failed commands of which the client was told that they failed, or that nobody knows
     * @param longestGapMillis the longest time in which nobody got an answer
     * @param longestAbsenceMillis the longest time from the start of a member until it voted
     * @param violations what must not be, empty if all is well
     */
    record Result(
            String verdict,
            int losses,
            long acknowledged,
            long failed,
            long longestGapMillis,
            long longestAbsenceMillis,
            List<String> violations)
            implements Outcome {}

    Result run(int lossCount) {
        try (EvidenceCluster cluster = new EvidenceCluster(directory, OPTIONS)) {
            IntStream.range(0, EvidenceCluster.NODE_COUNT).forEach(cluster::start);
            List<String> violations = run.run(
                    cluster,
                    cluster.addresses(),
                    CALLER_COUNT,
                    load -> random.ints(lossCount, 0, EvidenceCluster.NODE_COUNT)
                            .forEach(node -> lose(node, cluster, load)));
            return new Result(
                    Outcome.verdict(violations),
                    run.stepCount(),
                    run.acknowledged(),
                    run.failed(),
                    run.longestGapMillis(),
                    longestAbsence.toMillis(),
                    violations);
        }
    }

    private void lose(int node, EvidenceCluster cluster, RemoteLoad load) {
        RaftClient<Long, Long, List<Entry>> client = load.client();
        boolean isLeader = cluster.awaitLeader() == node;
        cluster.kill(List.of(node));
        // The other two are a majority only if the one that was lost before votes again.
        load.awaitMore();
        cluster.loseData(node);
        cluster.move(node);
        long startedAt = System.nanoTime();
        cluster.start(node);
        String address = cluster.addresses()[node];
        cluster.await(
                EvidenceCluster.name(node) + " as a voter again",
                VOTES_WITHIN,
                client.admin()
                        .members()
                        .filter(members -> isVoterAt(members, EvidenceCluster.name(node), address))
                        .filterWhen(members ->
                                client.admin().planChange(members).hasElements().map(isUnderWay -> !isUnderWay)));
        Duration absence = Duration.ofNanos(System.nanoTime() - startedAt);
        longestAbsence = absence.compareTo(longestAbsence) > 0 ? absence : longestAbsence;
        run.stepDone(
                EvidenceCluster.name(node) + (isLeader ? ", leader," : "") + " votes again after " + absence.toMillis()
                        + " ms",
                load);
    }

    /** It gets its new address together with its new data, and then its vote. */
    private static boolean isVoterAt(Members members, String name, String address) {
        NodeId node = NodeId.of(name);
        return members.voters().size() == EvidenceCluster.NODE_COUNT
                && members.voters().contains(node)
                && address.equals(members.addresses().get(node));
    }
}
