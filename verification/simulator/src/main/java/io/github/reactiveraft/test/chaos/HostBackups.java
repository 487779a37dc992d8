package io.github.reactiveraft.test.chaos;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.host.GroupId;
import io.github.reactiveraft.api.host.HostClient;
import io.github.reactiveraft.api.host.internal.GroupsBackupRun;
import io.github.reactiveraft.test.chaos.verdict.Finding;
import java.util.List;
import reactor.core.publisher.Mono;

/** Takes backups of all groups beside the faults and the operator, and checks that none hides a missing group. */
final class HostBackups {
    private static final long MEAN_PAUSE_MILLIS = 1_500;

    private final HostMachines machines;
    private int pendingCount;

    /** What a backup has met. */
    enum Event {
        BACKUP_IS_COMPLETE,
        BACKUP_LEAVES_OUT_A_DELETED_GROUP,
        BACKUP_HAS_A_NEW_GROUP
    }

    HostBackups(HostMachines machines) {
        this.machines = machines;
    }

    /** Until the faults are over; three at a time, so that one which waits for a group is not the only one. */
    void start() {
        HostClient client = machines.client("backups");
        machines.repeat(MEAN_PAUSE_MILLIS, () -> {
            if (pendingCount < 3) {
                pendingCount++;
                backUp(client).subscribe(none -> {}, machines.cluster.simulation()::fail, () -> pendingCount--);
            }
        });
    }

    boolean isDone() {
        return pendingCount == 0;
    }

    private Mono<Void> backUp(HostClient client) {
        List<GroupId> before = existing();
        MemoryBackup backup = new MemoryBackup(client, machines.world);
        return backup.run()
                .doOnNext(result -> check(before, backup, result))
                .onErrorComplete(RaftException.class)
                .then();
    }

    private List<GroupId> existing() {
        return machines.created.stream()
                .filter(id -> !machines.deleted.contains(id))
                .toList();
    }

    private void check(List<GroupId> before, MemoryBackup backup, GroupsBackupRun.Result result) {
        for (GroupId id : existing().stream().filter(before::contains).toList()) {
            String name = id.name().replaceFirst("[.].*", "");
            boolean isAccountedFor = backup.saved.containsKey(id.name())
                    || backup.failed.contains(id.name())
                    || result.unsaved().contains(name)
                    || !result.isListConfirmed();
            Finding.requireSafety(
                    isAccountedFor && !result.deleted().contains(name),
                    () -> "A backup leaves out " + id + ", which nobody has deleted: " + result);
        }
        if (backup.failed.isEmpty() && result.unsaved().isEmpty() && result.isListConfirmed()) {
            machines.note(Event.BACKUP_IS_COMPLETE, backup.saved.keySet());
        }
        if (!result.deleted().isEmpty()) {
            machines.note(Event.BACKUP_LEAVES_OUT_A_DELETED_GROUP, result.deleted());
        }
        if (!before.stream().map(GroupId::name).toList().containsAll(backup.saved.keySet())) {
            machines.note(Event.BACKUP_HAS_A_NEW_GROUP, backup.saved.keySet());
        }
    }
}
