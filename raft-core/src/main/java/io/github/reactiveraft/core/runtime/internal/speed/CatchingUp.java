package io.github.reactiveraft.core.runtime.internal.speed;

import io.github.reactiveraft.api.NodeId;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Finds the followers that are catching up: they were away, and have since taken clearly more entries than each other
 * one. Their disks and links are busy because they have more to do, and not for being slow.
 */
final class CatchingUp {

    /** A follower counts as catching up for so many more rounds, because it answers in bursts and its figures lag. */
    private static final int GAP_ROUNDS = 8;

    private static final int MIN_LEAD_BYTES = 8 * 1024;

    private final SortedMap<NodeId, Follower> followers = new TreeMap<>();

    private static final class Follower {
        long replicatedBytes;
        long bytesOfRound;
        int roundsLeft;
        boolean hasBegun;

        Follower(long replicatedBytes, int roundsLeft) {
            this.roundsLeft = roundsLeft;
            this.replicatedBytes = replicatedBytes;
        }
    }

    /**
     * Takes note of one more round, and returns the followers that are catching up.
     *
     * @param replicatedBytes of all entries that each follower has ever answered
     */
    Set<NodeId> next(SortedMap<NodeId, Long> replicatedBytes, Set<NodeId> answering) {
        int ofNewcomer = followers.isEmpty() ? 0 : GAP_ROUNDS;
        followers.keySet().retainAll(replicatedBytes.keySet());
        replicatedBytes.forEach((id, sum) -> {
            Follower follower = followers.computeIfAbsent(id, none -> new Follower(sum, ofNewcomer));
            follower.bytesOfRound = sum - follower.replicatedBytes;
            follower.replicatedBytes = sum;
        });
        Set<NodeId> found = new TreeSet<>();
        followers.forEach((id, follower) -> {
            boolean goesOn = follower.roundsLeft > 0 && takesMost(follower);
            follower.roundsLeft = goesOn || !answering.contains(id) ? GAP_ROUNDS : Math.max(0, follower.roundsLeft - 1);
            follower.hasBegun = goesOn || (follower.hasBegun && follower.roundsLeft > 0);
            if (follower.hasBegun) {
                found.add(id);
            }
        });
        return found;
    }

    private boolean takesMost(Follower follower) {
        return followers.size() > 1
                && followers.values().stream()
                        .allMatch(other -> other.equals(follower)
                                || follower.bytesOfRound >= other.bytesOfRound * 5 / 4 + MIN_LEAD_BYTES);
    }
}
