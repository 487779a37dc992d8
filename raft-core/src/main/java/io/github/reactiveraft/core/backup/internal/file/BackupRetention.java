package io.github.reactiveraft.core.backup.internal.file;

import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.Era;
import io.github.reactiveraft.core.internal.backup.BackupHeader;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the backups that a new one replaces. Only those of its own history are counted and deleted. Otherwise a
 * cluster that was bootstrapped empty by mistake would push out the backups of the real data.
 */
final class BackupRetention {

    private BackupRetention() {}

    /** A backup in the directory. */
    record Saved(String name, BackupHeader header, @Nullable ClusterIdentity identity) {}

    /** @param earlier all other backups in the directory, in the order in which they were saved */
    static List<Saved> replacedBy(Saved newest, List<Saved> earlier, int keepCount) {
        List<Saved> own = new ArrayList<>(earlier);
        own.removeIf(other -> !isOfSameCluster(other, newest));
        own.add(newest);
        int first = newest.identity() == null ? firstReplaceable(own) : 0;
        return own.subList(first, Math.max(first, own.size() - keepCount));
    }

    /** A file without an id is never replaced by one with an id: nothing proves that they have the same history. */
    private static boolean isOfSameCluster(Saved one, Saved other) {
        return one.header().cluster().equals(other.header().cluster())
                && one.header().group().equals(other.header().group())
                && Objects.equals(one.identity(), other.identity());
    }

    /**
     * Without ids, another history shows only where the log goes back or enters another era. The first backup after
     * that point stays too, because later ones may have overtaken the old log.
     */
    private static int firstReplaceable(List<Saved> backups) {
        for (int at = backups.size() - 1; at > 0; at--) {
            EntryId before = backups.get(at - 1).header().last();
            EntryId after = backups.get(at).header().last();
            if (after.index() < before.index()
                    || after.term() < before.term()
                    || !Era.of(after.term()).equals(Era.of(before.term()))) {
                return at + 1;
            }
        }
        return 0;
    }
}
