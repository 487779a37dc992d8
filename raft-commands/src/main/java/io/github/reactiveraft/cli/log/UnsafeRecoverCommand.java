package io.github.reactiveraft.cli.log;

import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.api.spi.StorageException.Reason;
import io.github.reactiveraft.cli.json.Json;
import io.github.reactiveraft.cli.node.MemberListParser;
import io.github.reactiveraft.core.host.internal.AdoptedFiles;
import io.github.reactiveraft.core.storage.LostMajority;
import io.github.reactiveraft.core.storage.RaftStorage;
import io.github.reactiveraft.core.storage.internal.file.StorageErrors;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
        name = "unsafe-recover",
        sortOptions = false,
        description = {
            "For a cluster that has lost a majority of its voters for good: names the best of the directories that are"
                    + " left, and what may be lost if the cluster goes on from it alone.",
            "Changes nothing without --accept-data-loss."
        },
        footer = "Exit code 0: it was told, or done. 1: the directories cannot be used, or do not belong together. "
                + "2: one is in use or cannot be read.")
public final class UnsafeRecoverCommand implements Callable<Integer> {

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Parameters(
            arity = "1..*",
            paramLabel = "DIR",
            description =
                    "The directories on this machine of the nodes that are left. None of these may run. If others are"
                            + " left on other machines, run the command there too, and compare.")
    private List<Path> directories = List.of();

    @Option(
            names = "--accept-data-loss",
            description = "Make the node with the best log the only voter, from its next start on.")
    private boolean isLossAccepted;

    @Option(
            names = "--members",
            split = ",",
            paramLabel = "NODE[=HOST:PORT]",
            description = "All members of the new cluster (default: only the recovered node). The others are added"
                    + " when they start with empty directories.")
    private String[] members = {};

    @Option(names = "--json", description = "Print JSON.")
    private boolean isJsonWanted;

    @Override
    public Integer call() {
        PrintWriter out = spec.commandLine().getOut();
        try {
            LostMajority left = LostMajority.upToDamage(directories.stream()
                    .map(AdoptedFiles::catalogIn)
                    .map(RaftStorage::in)
                    .toList());
            Members wanted = members.length == 0 ? null : wanted(left);
            boolean isDone = isLossAccepted && !left.isMajorityLeft();
            if (isDone && wanted != null) {
                left.unsafeRecover(wanted);
            } else if (isDone) {
                left.unsafeRecover();
            }
            RecoveryReport report = RecoveryReport.of(left, isDone, wanted);
            if (isJsonWanted) {
                out.println(Json.line(report));
            } else {
                report.lines().forEach(out::println);
            }
            if (directories.stream()
                    .allMatch(each -> ReplicaDirectories.in(each).isEmpty())) {
                return InspectCommand.SOUND;
            }
            spec.commandLine()
                    .getErr()
                    .println(
                            "This covers only the catalog of a host, and none of its groups: use 'raft log unsafe-recover-host' for all");
            return InspectCommand.CANNOT_READ;
        } catch (StorageException refusal) {
            String hint = refusal.reason() == Reason.IO && directories.size() == 1
                    ? NodeDirectoryHint.in(directories.get(0))
                    : "";
            spec.commandLine()
                    .getErr()
                    .println(refusal.reason() == Reason.IN_USE ? stillRuns(refusal) : refusal.getMessage() + hint);
            return InspectCommand.exitCode(refusal);
        } catch (IllegalArgumentException wrong) {
            throw new ParameterException(spec.commandLine(), String.valueOf(wrong.getMessage()), wrong);
        }
    }

    /** The storage's own advice is for a node that starts. Here, stopping a node may be what costs the majority. */
    static String stillRuns(StorageException refusal) {
        return StorageErrors.directoryInUse(refusal)
                        .map(directory -> directory + " is in use")
                        .orElse(refusal.getMessage())
                + ", so its node still runs, and nothing was changed. Ask 'raft diagnose' first: a cluster that has a"
                + " leader, or can get its majority back, needs no recovery. Only if the majority is lost for good,"
                + " follow docs/operate/backups.md";
    }

    /** Also checked without --accept-data-loss, so that the trial refuses what the real run would. */
    private Members wanted(LostMajority left) {
        Members wanted = MemberListParser.parse(members);
        NodeId best = Objects.requireNonNull(left.best().identity()).node();
        if (!wanted.voters().contains(best)) {
            throw new IllegalArgumentException(best + " has the best log, but is not among the --members: name it too");
        }
        return wanted;
    }
}
