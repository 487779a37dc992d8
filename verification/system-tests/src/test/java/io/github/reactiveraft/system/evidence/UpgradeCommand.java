package io.github.reactiveraft.system.evidence;

import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.system.process.CounterJar;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "upgrade",
        sortOptions = false,
        description =
                "Upgrades two of three members from release 0.1, takes them back, and upgrades all, under load. A new command is refused until then, and no other one fails. Then the members change.")
final class UpgradeCommand extends EvidenceCommand {

    private static final int CALLER_COUNT = 16;
    private static final long NEW_COMMAND = -1;

    @Option(
            names = "--first",
            required = true,
            paramLabel = "JAR",
            description = "The counter.jar of release 0.1, which knows no command versions.")
    private String firstJar = "";

    private final MaintenanceRun run = new MaintenanceRun(this::tell);

    @Override
    String name() {
        return "upgrade";
    }

    @Override
    void checkOptions() {
        require(Files.isRegularFile(Path.of(firstJar)), "--first is no file: " + firstJar);
    }

    @Override
    Outcome run(Path directory) {
        try (EvidenceCluster cluster =
                new EvidenceCluster(directory, MaintenanceRun.options("--command-version", "2"))) {
            IntStream.range(0, EvidenceCluster.NODE_COUNT).forEach(node -> cluster.start(node, firstJar));
            List<String> violations =
                    run.run(cluster, cluster.addresses(), CALLER_COUNT, load -> upgrade(cluster, load));
            return new RollingRestartRun.Result(
                    Outcome.verdict(violations),
                    run.stepCount(),
                    run.acknowledged(),
                    run.failed(),
                    run.longestGapMillis(),
                    violations);
        }
    }

    private void upgrade(EvidenceCluster cluster, RemoteLoad load) {
        for (String jar : List.of(CounterJar.PATH, firstJar, CounterJar.PATH)) {
            // The member that stays behind is another one in the end.
            int first = run.stepCount() < 4 ? 0 : 1;
            for (int node = first; node < first + 2; node++) {
                restart(node, jar, cluster, load);
                tell("     " + refusal(load));
            }
        }
        restart(0, CounterJar.PATH, cluster, load);
        List<Entry> answer = load.client()
                .submit(NEW_COMMAND)
                .blockOptional(MaintenanceRun.LIMIT)
                .orElseThrow();
        if (answer.get(0).count() != 1) {
            throw new IllegalStateException("A refused command was executed: " + answer);
        }
        load.awaitMore();
        change(Members.of("n1", "n2").withLearner("n3"), load);
        change(Members.of("n1", "n2", "n3"), load);
    }

    /** The directories were made by release 0.1. */
    private void change(Members wanted, RemoteLoad load) {
        load.client().admin().changeMembers(wanted).blockLast(MaintenanceRun.LIMIT);
        tell("     members " + wanted);
        load.awaitMore();
    }

    private void restart(int node, String jar, EvidenceCluster cluster, RemoteLoad load) {
        cluster.stop(node);
        cluster.start(node, jar);
        cluster.awaitWhole();
        run.stepDone(EvidenceCluster.name(node) + (jar.equals(firstJar) ? " is taken back" : " is upgraded"), load);
    }

    private static String refusal(RemoteLoad load) {
        try {
            load.client().submit(NEW_COMMAND).block(MaintenanceRun.LIMIT);
        } catch (RaftException.Rejected refused) {
            // Not in the catch clause: nodes of release 0.1 load this class, too.
            if (!(refused instanceof RaftException.NewerVersion)) {
                throw refused;
            }
            return String.valueOf(refused.getMessage());
        }
        throw new IllegalStateException("The new command was accepted beside a member of release 0.1");
    }
}
