package io.github.reactiveraft.cli.hosts;

import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.api.host.GroupStatus;
import io.github.reactiveraft.api.host.HostAdmin;
import io.github.reactiveraft.api.host.Placement;
import io.github.reactiveraft.api.host.internal.CatalogCodecs;
import io.github.reactiveraft.api.internal.FailureReason;
import io.github.reactiveraft.api.session.Fields;
import io.github.reactiveraft.api.session.LastCommand;
import io.github.reactiveraft.api.session.LibraryFeature;
import io.github.reactiveraft.api.session.SharedSchedulers;
import io.github.reactiveraft.cli.backup.BackupManifest;
import io.github.reactiveraft.cli.backup.WaitingWork;
import io.github.reactiveraft.cli.connection.ClusterReport;
import io.github.reactiveraft.cli.connection.Hosts;
import io.github.reactiveraft.cli.report.ExitCodes;
import io.github.reactiveraft.cli.report.PrintedBackup;
import io.github.reactiveraft.core.Backups;
import io.github.reactiveraft.core.backup.Backup;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "restore",
        description = "Creates groups from a backup. Run it on the machine of one running host, as that host's user.",
        footer = "It never replaces a group. If it is interrupted, repeat it with the same directory.")
final class GroupsRestoreCommand extends HostClusterCommand {
    private static final int UNKNOWN_LEVEL = -1;

    @Parameters(
            index = "0",
            paramLabel = "BACKUP",
            description = "A directory from 'raft groups backup', or a file from 'raft backup'.")
    private Path source = Path.of("");

    @Parameters(index = "1..*", paramLabel = "NAME", description = "The groups to restore (default: all).")
    private List<String> names = new ArrayList<>();

    @Option(names = "--directory", required = true, paramLabel = "DIR", description = "The host's data directory.")
    private Path directory = Path.of("");

    @Option(
            names = "--as",
            paramLabel = "NAME",
            description = "Restore one group under this name. Required for a file.")
    private @Nullable String newName;

    @Option(
            names = "--kind",
            paramLabel = "KIND",
            description = "For a file, or a backup of single nodes: the state machine that can read it.")
    private @Nullable String kind;

    @Mixin
    private PauseOption pause = new PauseOption();

    @Mixin
    private ReplicaOptions replicas = new ReplicaOptions();

    /** A group to create, with a verified backup for each shard. */
    private record Wanted(GroupSpec spec, List<Backup> backups) {}

    private record Skipped(String restoredBefore) {}

    @Override
    int run(Hosts hosts) {
        try (ImportDirectory imports = new ImportDirectory(directory, hosts.clusterId())) {
            hosts.requireUp(imports.host());
            List<Wanted> all = Files.isDirectory(source) ? fromManifest(hosts) : List.of(fromFile(hosts));
            for (Wanted wanted : all) {
                requireNoOtherGroup(hosts, imports, wanted);
            }
            pause.requireAllowed(() -> await(hosts.report()));
            List<String> outlooks = all.stream()
                    .filter(wanted -> hosts.groups(wanted.spec().name()).isEmpty())
                    .map(wanted -> WaitingWork.describe(
                            wanted.spec().name(), wanted.backups(), pause.isOn, progress("Reading")))
                    .toList();
            outlooks.forEach(this::tell);
            List<String> restored = new ArrayList<>();
            for (Wanted wanted : all) {
                if (restoreUnlessChanged(hosts, imports, wanted)) {
                    restored.add(wanted.spec().name());
                }
            }
            // A group that is restored under another name is a copy.
            String main = Files.isDirectory(source) && newName == null
                    ? BackupManifest.read(source).mainGroup()
                    : null;
            int ofMain = main != null && !main.equals(Hosts.MAIN) && restored.contains(main)
                    ? makeMain(hosts, main)
                    : ExitCodes.DONE;
            return restored.size() == all.size() ? ofMain : ExitCodes.REFUSED;
        } catch (IOException failed) {
            throw new UncheckedIOException("Cannot restore into " + directory + ": " + failed, failed);
        }
    }

    private int makeMain(Hosts hosts, String name) {
        if (await(hosts.admin().placement())
                .mainGroup()
                .filter(main -> main.id().name().equals(name))
                .isEmpty()) {
            RaftClient<String, String, String> catalog =
                    hosts.client().group(HostAdmin.CATALOG_GROUP, new CatalogCodecs());
            String refusal = await(catalog.submit(Fields.line(CatalogCodecs.MAKE_MAIN, name))
                    .onErrorReturn(
                            RaftException.NewerVersion.class,
                            "Repeat this command when all hosts run, and allow feature level "
                                    + LibraryFeature.FORMER_NAMES.level()));
            LastCommand.send(catalog, "", SharedSchedulers.timers()).block();
            if (!refusal.equals(CatalogCodecs.DONE)) {
                tell(name + " is restored, but clients that name no group do not reach it. " + refusal);
                return ExitCodes.REFUSED;
            }
        }
        return ExitCodes.DONE;
    }

    private Wanted fromFile(Hosts hosts) {
        Backup backup = verify(source);
        if (newName == null || kind == null || !names.isEmpty()) {
            throw new IllegalArgumentException("A single file takes --as NAME and --kind KIND, and no other names");
        }
        if (backup.group().equals(HostAdmin.CATALOG_GROUP) || backup.group().matches(".*\\.\\d+of\\d+")) {
            throw new IllegalArgumentException(source + " has only " + backup.group()
                    + ", which cannot be restored alone: name a directory from 'raft groups backup'");
        }
        requireLevels(List.of(UNKNOWN_LEVEL), hosts);
        return new Wanted(replicas.applyTo(GroupSpec.of(newName, kind)), List.of(backup));
    }

    private List<Wanted> fromManifest(Hosts hosts) throws IOException {
        Placement now = hosts.placement();
        BackupManifest manifest = BackupManifest.read(source);
        List<String> saved =
                manifest.groups().stream().map(BackupManifest.Group::name).toList();
        List<String> chosen = names.isEmpty() ? saved : names;
        if (!saved.containsAll(chosen)) {
            throw new IllegalArgumentException(source + " has " + saved + ": name some of these");
        }
        if (newName != null && chosen.size() != 1) {
            throw new IllegalArgumentException("--as renames one group: name one of " + saved);
        }
        boolean mayBeOfNodes =
                saved.size() == 1 && manifest.groups().get(0).kind().equals(Hosts.MAIN);
        if (kind != null && !mayBeOfNodes) {
            throw new IllegalArgumentException("The manifest has the kinds: leave out --kind");
        }
        if (kind == null
                && mayBeOfNodes
                && now.hosts().values().stream().noneMatch(host -> host.kinds().contains(Hosts.MAIN))) {
            throw new IllegalArgumentException("A backup of single nodes does not tell its kind: add --kind");
        }
        Map<String, Integer> levels = Objects.requireNonNullElse(manifest.featureLevels(), Map.of());
        requireLevels(
                manifest.groups().stream()
                        .filter(group -> chosen.contains(group.name()))
                        .flatMap(group -> group.named(group.name()).groupNames().stream())
                        .map(shard -> levels.getOrDefault(shard, UNKNOWN_LEVEL))
                        .toList(),
                hosts);
        chosen.forEach(name -> BackupManifest.warningOf(source, name).ifPresent(this::tell));
        return manifest.groups().stream()
                .filter(group -> chosen.contains(group.name()))
                .map(group -> kind == null ? group : group.withKind(kind))
                .map(group -> new Wanted(
                        replicas.applyTo(group.named(Objects.requireNonNullElse(newName, group.name()))),
                        manifest.verified(source, group, this::verify)))
                .toList();
    }

    /** A restore must not end a rollback that the operator keeps open. */
    private void requireLevels(List<Integer> levels, Hosts hosts) {
        int level = levels.stream().reduce(UNKNOWN_LEVEL, Math::max);
        boolean isHeldBack = false;
        for (ClusterReport.Member host : await(hosts.report()).members()) {
            // A host tells no level only if it is too old to give a report.
            int allowed = host.maxLevel() < 0 ? LibraryFeature.levelOf("0.4") : host.maxLevel();
            if (host.release() != null && level > allowed) {
                throw refused(
                        "The backup needs feature level " + level + ", which " + host.name()
                                + " does not allow, so nothing was restored: use an older backup, or finish the upgrade, after which there is no rollback");
            }
            isHeldBack |= allowed < LibraryFeature.LATEST_LEVEL && (level > allowed || levels.contains(UNKNOWN_LEVEL));
        }
        if (isHeldBack) {
            tell(
                    "Warning: it is not known whether all hosts allow the feature level of this backup. Check 'raft versions' before you roll back");
        }
    }

    private Backup verify(Path file) {
        Backup backup = Backups.verify(file, progress("Verifying " + file));
        if (Backups.isLocal(backup)) {
            tell(file + " ends at " + backup.logTime() + ". " + PrintedBackup.LOCAL);
        }
        return backup;
    }

    private static void requireNoOtherGroup(Hosts hosts, ImportDirectory imports, Wanted wanted) throws IOException {
        if (hasOtherGroup(hosts, imports, wanted)) {
            throw refused(
                    "The group " + wanted.spec().name()
                            + " exists, so nothing was restored: name only other groups, use --as, or delete it if its data is no longer needed");
        }
    }

    private static boolean hasOtherGroup(Hosts hosts, ImportDirectory imports, Wanted wanted) throws IOException {
        for (GroupStatus group : hosts.groups(wanted.spec().name())) {
            if (group.spec().shards() != wanted.spec().shards()
                    || !imports.isSourceOf(
                            group, wanted.backups().get(group.id().shard()))) {
                return true;
            }
        }
        return false;
    }

    /** Returns false if somebody else has created or deleted the name meanwhile, so that the other groups go on. */
    private boolean restoreUnlessChanged(Hosts before, ImportDirectory imports, Wanted wanted) throws IOException {
        String name = wanted.spec().name();
        try {
            Hosts hosts = await(before.refreshed());
            requireNoOtherGroup(hosts, imports, wanted);
            restore(hosts, imports, wanted);
            return true;
        } catch (RaftException.Rejected refusal) {
            if (hasOtherGroup(await(before.refreshed()), imports, wanted)) {
                report(
                        refusal,
                        name + " is not restored, because another group has got its name meanwhile: use --as, or"
                                + " delete that one if its data is no longer needed");
            } else if (FailureReason.CONCURRENT_CHANGE.isReasonOf(refusal)) {
                report(refusal, name + " is not restored, because it was deleted meanwhile");
            } else {
                throw refusal;
            }
            return false;
        }
    }

    private void restore(Hosts hosts, ImportDirectory imports, Wanted wanted) throws IOException {
        GroupSpec spec = wanted.spec();
        if (!hosts.groups(spec.name()).isEmpty()) {
            awaitEarlierRestore(hosts, imports, wanted);
            return;
        }
        List<String> groups = spec.groupNames();
        for (int shard = 0; shard < groups.size(); shard++) {
            imports.unpack(
                    groups.get(shard),
                    wanted.backups().get(shard),
                    pause.isOn,
                    progress("Restoring " + groups.get(shard)));
        }
        tell("Waiting until " + imports.host() + " has copied " + spec.name() + " to its replicas");
        GroupImport creation = new GroupImport(hosts, imports, source, call -> awaitCopies(hosts, call));
        creation.create(spec);
        creation.warning(spec).blockOptional().ifPresent(this::tell);
        done(spec.name(), spec.name() + " is restored");
    }

    /** For a group that exists, a creation only waits until it serves, and refuses another kind. */
    private void awaitEarlierRestore(Hosts hosts, ImportDirectory imports, Wanted wanted) throws IOException {
        String name = wanted.spec().name();
        new GroupImport(hosts, imports, source, call -> awaitCopies(hosts, call)).resume(wanted.spec());
        // Somebody may have deleted it since the first check, and an empty group must not pass for the backup.
        requireNoOtherGroup(await(hosts.refreshed()), imports, wanted);
        print(
                new Skipped(name),
                name
                        + " was restored from this backup before, and keeps its changes since then. To go back, delete it first");
        if (pause.isOn) {
            tell("--paused does not change " + name + ": see 'raft service --group " + name + "'");
        }
    }
}
