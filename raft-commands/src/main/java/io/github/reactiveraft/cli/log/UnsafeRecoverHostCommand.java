package io.github.reactiveraft.cli.log;

import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.core.host.internal.HostRecovery;
import io.github.reactiveraft.core.storage.LostEnd;
import io.github.reactiveraft.core.storage.LostMajority;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Recovers the catalog and all groups from the directory of one host. */
@Command(
        name = "unsafe-recover-host",
        description = {
            "For hosts whose catalog has lost its majority for good: lets the cluster go on from this host, with every group that has a replica on it, and names the others.",
            "Changes nothing without --accept-data-loss."
        },
        footer = "Exit code 0: it was told, or done. 1: the directory is damaged. 2: it is in use or cannot be read.")
final class UnsafeRecoverHostCommand implements Callable<Integer> {

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Parameters(paramLabel = "DIR", description = "The directory of a host that is left. No host may run.")
    private Path directory = Path.of("");

    @Option(names = "--accept-data-loss", description = "Go on from this host alone, from its next start on.")
    private boolean isLossAccepted;

    @Override
    public Integer call() {
        try {
            report(new HostRecovery(directory), spec.commandLine().getOut());
            return InspectCommand.SOUND;
        } catch (StorageException refusal) {
            spec.commandLine()
                    .getErr()
                    .println(
                            refusal.reason() == StorageException.Reason.IN_USE
                                    ? UnsafeRecoverCommand.stillRuns(refusal)
                                    : refusal.getMessage());
            return InspectCommand.exitCode(refusal);
        } catch (IOException failed) {
            throw new UncheckedIOException("Cannot recover " + directory + ": " + failed, failed);
        } catch (IllegalArgumentException wrong) {
            throw new ParameterException(spec.commandLine(), String.valueOf(wrong.getMessage()), wrong);
        }
    }

    private void report(HostRecovery host, PrintWriter out) throws IOException {
        if (host.catalog().isMajorityLeft()) {
            out.println("This host is the only voter of the catalog. Start it.");
            host.lostEnds()
                    .forEach((group, lost) -> out.println(group + " is damaged, and needs a recovery of its own, see"
                            + " docs/operate/hosts.md, unless other replicas repair it. "
                            + LostEntries.of(lost).text()));
            return;
        }
        reportCatalog(host.catalog(), out);
        reportGroups(host, out);
        if (isLossAccepted) {
            host.unsafeRecover();
            out.println(
                    "Start this host now. Start the others only with empty directories, and add them with 'raft hosts add'.");
        } else {
            out.println("Nothing was changed. Stop all hosts, and on one of them, add --accept-data-loss.");
        }
    }

    private static void reportCatalog(LostMajority catalog, PrintWriter out) {
        if (catalog.voters().size() > 1) {
            out.println("The catalog's voters are " + catalog.voters()
                    + ". If a majority of them still has its directory intact, only start them: nothing is lost.");
        }
        for (LostEnd lost : catalog.lostEnds()) {
            out.println("The catalog's log is damaged, and has lost its end. "
                    + LostEntries.of(lost).text());
            out.println("This host's copy of the catalog makes up for that, except perhaps for the very last changes.");
            out.println(LostEntries.OTHER_VOTERS);
        }
    }

    private static void reportGroups(HostRecovery host, PrintWriter out) {
        List<String> whole = host.recoverable().stream()
                .filter(group -> !host.lostEnds().containsKey(group))
                .toList();
        if (!whole.isEmpty()) {
            out.println("These groups go on from this host, and lose the commands that only other hosts had: " + whole);
        }
        host.lostEnds()
                .forEach((group, lost) -> out.println(group + " goes on from this host, but its log here is damaged,"
                        + " so it can lose commands that this host has acknowledged. "
                        + LostEntries.of(lost).text()));
        if (!host.untouched().isEmpty()) {
            out.println("These have their only voter here, and lose nothing: " + host.untouched());
        }
        host.lost()
                .forEach((group, reason) -> out.println(
                        group + " is not recovered, and needs 'raft groups unsafe-replace' with a backup: " + reason));
        if (!host.unlisted().isEmpty()) {
            out.println(
                    "The copy of the catalog does not list these directories in 'groups', so they are left as they are: "
                            + host.unlisted()
                            + ". If such a group is missing afterwards, follow 'If the catalog is lost too'"
                            + " in docs/operate/hosts.md");
        }
    }
}
