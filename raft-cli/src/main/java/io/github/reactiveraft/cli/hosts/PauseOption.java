package io.github.reactiveraft.cli.hosts;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.session.LibraryFeature;
import io.github.reactiveraft.cli.connection.ClusterReport;
import java.util.List;
import java.util.function.Supplier;
import picocli.CommandLine.Option;

/** Whether a group from a backup starts paused, as a picocli mixin. */
final class PauseOption {

    @Option(
            names = "--paused",
            description =
                    "For a service from a backup: run no timers, expiry or consumers until 'raft service --resume'.")
    boolean isOn;

    /**
     * Refuses {@code --paused} unless all hosts allow its feature level. The group starts at that level, which would
     * prevent a rollback.
     */
    void requireAllowed(Supplier<ClusterReport> report) {
        int level = LibraryFeature.PAUSED_RESTORE.level();
        for (ClusterReport.Member host : isOn ? report.get().members() : List.<ClusterReport.Member>of()) {
            if (host.release() != null && host.maxLevel() < level) {
                throw new RaftException.Rejected(
                        "--paused needs feature level " + level + ", which " + host.name()
                                + " does not allow, so nothing was restored: finish the upgrade, or read the rows with 'raft table export --backup'",
                        null);
            }
        }
    }
}
