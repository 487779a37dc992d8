package io.github.reactiveraft.cli.log;

import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.cli.json.ClusterIdFields;
import io.github.reactiveraft.core.storage.InspectedIdentity;
import io.github.reactiveraft.core.storage.LostEnd;
import io.github.reactiveraft.core.storage.LostMajority;
import io.github.reactiveraft.core.storage.StorageInspection;
import io.github.reactiveraft.core.storage.StorageVerdict;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * What {@code unsafe-recover} has found and done.
 *
 * @param best the node with the best log
 * @param voters those of the cluster, as far as the best log knows
 * @param missing the voters whose directories were not given
 * @param lastCommitted the last index that is certainly committed, 0 if none is
 * @param isMajorityLeft whether nothing is lost
 * @param isOnlyVoter whether the best node is the only voter, or will be from its next start on
 * @param clusterId that of the cluster that has lost its majority; null if it has none
 * @param joining the members that are added when they start with empty directories
 */
record RecoveryReport(
        String best,
        String directory,
        List<Survivor> survivors,
        List<String> voters,
        List<String> missing,
        long lastCommitted,
        boolean isMajorityLeft,
        boolean isOnlyVoter,
        @Nullable String clusterId,
        @Nullable String parentClusterId,
        List<String> joining) {

    /**
     * One of the directories, with the last entry that it can give.
     *
     * @param isOutdated whether other members have refused the data, and the node can no longer start from it
     * @param lostEnd null if its log is whole
     */
    record Survivor(
            String node,
            String directory,
            long term,
            long index,
            boolean isOutdated,
            @Nullable LostEntries lostEnd) {

        static Survivor of(StorageInspection found, List<LostEnd> lostEnds) {
            LostEnd lost = lostEnds.stream()
                    .filter(each -> each.directory().equals(found.directory()))
                    .findFirst()
                    .orElse(null);
            EntryId last = lost == null ? found.log().lastEntry() : lost.lastEntry();
            return new Survivor(
                    name(found),
                    found.directory(),
                    last.term(),
                    last.index(),
                    found.verdict() == StorageVerdict.UNUSABLE,
                    lost == null ? null : LostEntries.of(lost));
        }

        String text() {
            return node + " up to entry " + index + " of term " + term
                    + (isOutdated ? " (refused by other members)" : "");
        }
    }

    static RecoveryReport of(LostMajority left, boolean isDone, @Nullable Members wanted) {
        List<Survivor> survivors = left.survivors().stream()
                .map(found -> Survivor.of(found, left.lostEnds()))
                .toList();
        SortedSet<String> voters =
                new TreeSet<>(left.voters().stream().map(NodeId::value).toList());
        SortedSet<String> missing = new TreeSet<>(voters);
        survivors.forEach(survivor -> missing.remove(survivor.node()));
        String best = name(left.best());
        ClusterIdentity identity = left.clusterIdentity().orElse(null);
        return new RecoveryReport(
                best,
                left.best().directory(),
                survivors,
                List.copyOf(voters),
                List.copyOf(missing),
                left.lastCommitted().index(),
                left.isMajorityLeft(),
                isDone || left.isChosen() || (left.isMajorityLeft() && voters.equals(new TreeSet<>(List.of(best)))),
                ClusterIdFields.id(identity),
                ClusterIdFields.parent(identity),
                wanted == null
                        ? List.of()
                        : wanted.voters().stream()
                                .map(NodeId::value)
                                .filter(node -> !node.equals(best))
                                .toList());
    }

    private static String name(StorageInspection found) {
        InspectedIdentity identity = found.identity();
        return identity == null ? "nobody" : identity.node().value();
    }

    /** For people. */
    List<String> lines() {
        if (isMajorityLeft) {
            return List.of(
                    isOnlyVoter
                            ? best + " is the only voter. Start it."
                            : "These are a majority of the voters " + voters + ". Start them: nothing is lost.");
        }
        List<String> lines = new ArrayList<>();
        if (clusterId != null) {
            lines.add("The cluster id is " + clusterId + ". The recovered cluster gets a new one.");
        }
        lines.add("Of the voters " + voters + ", " + (missing.isEmpty() ? "none" : missing) + " are missing.");
        lines.add("The logs that are left: "
                + String.join(", ", survivors.stream().map(Survivor::text).toList()) + ".");
        lines.addAll(damage());
        lines.add(best + " has the best one, in " + directory + ".");
        long last = survivors.stream()
                .filter(left -> left.node().equals(best))
                .mapToLong(Survivor::index)
                .sum();
        if (lastCommitted < last) {
            lines.add("Its entries " + (lastCommitted + 1) + " to " + last
                    + " may or may not have been acknowledged. All of them will be kept.");
        }
        if (!missing.isEmpty()) {
            lines.add("Entries that only missing members had are gone, even if they were acknowledged.");
        }
        lines.add("Members that come back later are refused. They have to start anew in empty directories.");
        if (!missing.isEmpty()) {
            lines.addAll(otherMachines());
        }
        lines.add(
                isOnlyVoter
                        ? "Start " + best + " now: it will be the only voter. "
                                + (joining.isEmpty()
                                        ? "Then add other nodes."
                                        : "Then start " + joining + " with empty directories.")
                                + " Until it starts, you can undo this: delete the file 'recovery' in its directory."
                        : "Nothing was changed. To go on from " + best + " alone, add --accept-data-loss.");
        return Collections.unmodifiableList(lines);
    }

    private List<String> damage() {
        List<String> lines = new ArrayList<>();
        for (Survivor left : survivors) {
            if (left.lostEnd() != null) {
                lines.add("The log of " + left.node() + " is damaged, and has lost its end. "
                        + left.lostEnd().text());
            }
        }
        if (!lines.isEmpty()) {
            lines.add("What the best log lacks of that is gone, even if it was acknowledged.");
            lines.add(LostEntries.OTHER_VOTERS);
            if (!isOnlyVoter) {
                lines.add("If other members are left, run all together first: they repair each other where they can.");
            }
        }
        return lines;
    }

    /** The directories that were given cannot tell whether the missing ones are lost, or only elsewhere. */
    private List<String> otherMachines() {
        if (isOnlyVoter) {
            return List.of("Do not recover on another machine too: that would make two clusters.");
        }
        return List.of(
                "If any of " + missing + " still has its directory on another machine, run this command there too.",
                "If a majority of the voters is left with the same cluster id, only start them: nothing is lost.",
                "Otherwise recover on one machine only: the one with the highest term, and then the highest entry.");
    }
}
