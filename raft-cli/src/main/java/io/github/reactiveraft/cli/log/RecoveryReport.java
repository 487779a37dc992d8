package io.github.reactiveraft.cli.log;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.core.storage.InspectedIdentity;
import io.github.reactiveraft.core.storage.LostMajority;
import io.github.reactiveraft.core.storage.StorageInspection;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * What {@code unsafe-recover} has found and done.
 *
 * @param best the node with the best log
 * @param voters those of the cluster, as far as the best log knows
 * @param missing the voters whose directories were not given
 * @param lastCommitted the last index that is certainly committed, 0 if none is
 * @param isMajorityLeft whether nothing is lost
 * @param isOnlyVoter whether the best node is the only voter, or will be from its next start on
 */
record RecoveryReport(
        String best,
        String directory,
        List<Survivor> survivors,
        List<String> voters,
        List<String> missing,
        long lastCommitted,
        boolean isMajorityLeft,
        boolean isOnlyVoter) {

    /** @param isOutdated whether other members have refused the data, and the node can no longer start from it */
    record Survivor(String node, String directory, long term, long index, boolean isOutdated) {

        static Survivor of(StorageInspection found) {
            EntryId last = found.log().lastEntry();
            return new Survivor(
                    name(found),
                    found.directory(),
                    last.term(),
                    last.index(),
                    !found.verdict().isSound());
        }

        String text() {
            return node + " up to entry " + index + " of term " + term
                    + (isOutdated ? " (refused by other members)" : "");
        }
    }

    static RecoveryReport of(LostMajority left, boolean isDone) {
        List<Survivor> survivors = left.survivors().stream().map(Survivor::of).toList();
        SortedSet<String> voters =
                new TreeSet<>(left.voters().stream().map(NodeId::value).toList());
        SortedSet<String> missing = new TreeSet<>(voters);
        survivors.forEach(survivor -> missing.remove(survivor.node()));
        String best = name(left.best());
        return new RecoveryReport(
                best,
                left.best().directory(),
                survivors,
                List.copyOf(voters),
                List.copyOf(missing),
                left.lastCommitted().index(),
                left.isMajorityLeft(),
                isDone || left.isChosen() || voters.equals(new TreeSet<>(List.of(best))));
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
        lines.add("Of the voters " + voters + ", " + (missing.isEmpty() ? "none" : missing) + " are missing.");
        lines.add("The logs that are left: "
                + String.join(", ", survivors.stream().map(Survivor::text).toList()) + ".");
        lines.add(best + " has the best one, in " + directory + ".");
        long last = survivors.stream()
                .filter(left -> left.node().equals(best))
                .mapToLong(Survivor::index)
                .sum();
        if (lastCommitted < last) {
            lines.add("Its entries " + (lastCommitted + 1) + " to " + last
                    + " may or may not have been acknowledged. All of them will count.");
        }
        lines.add("Entries that only missing members had are gone, even if they were acknowledged.");
        lines.add("Members that come back later are refused. They have to start anew in empty directories.");
        lines.add(
                isOnlyVoter
                        ? "Start " + best
                                + " now: it will be the only voter. Then add other nodes. Until it starts, you"
                                + " can undo this: delete the file 'recovery' in its directory."
                        : "Nothing was changed. To go on from " + best + " alone, add --accept-data-loss.");
        return lines;
    }
}
