package io.github.reactiveraft.system.evidence;

import io.github.reactiveraft.api.Members;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Changes the members under load until none of the first ones is left. The client only knows the founder at first. New
 * nodes are started before a change, and removed ones are stopped after it.
 */
final class ReplaceMembersRun {

    /** The numbers of the members, one step after the other. */
    private static final List<List<Integer>> STEPS =
            List.of(List.of(0, 1, 2), List.of(0, 1, 2, 3, 4), List.of(3, 4, 5, 6, 7), List.of(5, 6, 7));

    private static final int NODE_COUNT = 8;
    private static final int CALLER_COUNT = 4;

    private static final List<String> OPTIONS = MaintenanceRun.options("--founder", "n1");

    private final Path directory;
    private final Consumer<String> progress;
    private final MaintenanceRun run;
    private final NavigableSet<Integer> running = new TreeSet<>();

    ReplaceMembersRun(Path directory, Consumer<String> progress) {
        this.directory = directory;
        this.progress = progress;
        this.run = new MaintenanceRun(progress);
    }

    /**
     * How it ended.
     *
     * @param verdict in one word
     * @param acknowledged commands that were acknowledged
     * @param failed commands of which the client was told that they failed, or that nobody knows
     * @param longestGapMillis the longest time in which nobody got an answer
     * @param violations what must not be, empty if all is well
     */
    record Result(String verdict, long acknowledged, long failed, long longestGapMillis, List<String> violations)
            implements Outcome {}

    Result run() {
        try (EvidenceCluster cluster = new EvidenceCluster(NODE_COUNT, directory, OPTIONS)) {
            start(0, cluster);
            String[] initialMember = {cluster.addresses()[0]};
            List<String> violations = run.run(
                    cluster,
                    initialMember,
                    CALLER_COUNT,
                    load -> STEPS.forEach(members -> change(members, cluster, load)));
            return new Result(
                    Outcome.verdict(violations), run.acknowledged(), run.failed(), run.longestGapMillis(), violations);
        }
    }

    private void start(int node, EvidenceCluster cluster) {
        if (running.add(node)) {
            cluster.start(node);
        }
    }

    private void change(List<Integer> numbers, EvidenceCluster cluster, RemoteLoad load) {

        Members wanted = Members.of(numbers.stream().map(EvidenceCluster::name).toArray(String[]::new));
        for (int node : numbers) {
            start(node, cluster);
            wanted = wanted.at(EvidenceCluster.name(node), cluster.addresses()[node]);
        }
        cluster.awaitViews();
        load.client()
                .admin()
                .changeMembers(wanted)
                .doOnNext(step -> progress.accept("  " + step))
                .blockLast(MaintenanceRun.LIMIT);
        load.awaitMore();
        List<Integer> removed =
                running.stream().filter(node -> !numbers.contains(node)).toList();
        removed.forEach(cluster::stop);
        removed.forEach(running::remove);
        run.stepDone("members " + wanted, load);
    }
}
