package io.github.reactiveraft.core.storage;

import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.Era;
import io.github.reactiveraft.api.model.HardState;
import io.github.reactiveraft.api.model.Member;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.api.spi.StorageException.Reason;
import io.github.reactiveraft.core.storage.internal.file.StorageErrors;
import io.github.reactiveraft.core.storage.internal.inspect.DirectoryInspector;
import io.github.reactiveraft.core.storage.internal.journal.JournalReader;
import io.github.reactiveraft.core.storage.internal.recovery.RestoredMembership;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The directories that are left of a cluster after a majority of its voters is lost for good. The cluster can go on
 * from one of them, but may lose entries that were acknowledged. None of its nodes may run.
 *
 * <p>A damaged log counts up to its first gap, whether or not its node has started since, but towards no majority.
 * Neither does a replica in the directory {@code import} of a host.
 *
 * <p>If the directories are on different machines, read each one there, and compare {@link #clusterIdentity} and
 * {@link #lastEntry}. Recover on one machine only, and only if no majority is left on all of them together.
 *
 * <p>Immutable; a snapshot of what was found. All methods that touch files block.
 */
public final class LostMajority {

    private final List<Survivor> survivors;
    private final Survivor best;

    /** @param lastEntry the last one before the first gap */
    private record Survivor(
            RaftStorage storage,
            StorageInspection found,
            Membership membership,
            @Nullable ClusterIdentity cluster,
            boolean isChosen,
            EntryId lastEntry,
            @Nullable LostEnd lostEnd) {

        InspectedIdentity identity() {
            return Objects.requireNonNull(found.identity(), "identity");
        }

        NodeId node() {
            return identity().node();
        }

        /** Whether its node can be started with all that it has acknowledged. */
        boolean isIntact() {
            return found.verdict().isSound() && lostEnd == null && !JournalReader.isInImport(storage.disk());
        }

        long term() {
            HardState state = found.state();
            return state == null ? 0 : state.term();
        }
    }

    private LostMajority(List<Survivor> survivors) {
        this.survivors = survivors;
        this.best = survivors.stream()
                .max(Comparator.comparing(Survivor::lastEntry)
                        .thenComparing(Survivor::isChosen)
                        .thenComparing(left -> left.lostEnd() == null))
                .orElseThrow(() -> new IllegalArgumentException("No directory was given"));
    }

    /**
     * Like {@link #upToDamage}, but refuses a log with readable entries behind a gap, which a recovery would give up.
     *
     * @throws StorageException also for such a log
     */
    public static LostMajority of(List<RaftStorage> directories) {
        return read(directories, false);
    }

    /**
     * Reads the directories that are left, and changes nothing. {@link #lostEnds} says what damage has taken.
     *
     * @throws StorageException if one is in use, empty or damaged beyond use, or if they do not belong together
     * @throws IllegalArgumentException if there is none
     */
    public static LostMajority upToDamage(List<RaftStorage> directories) {
        return read(directories, true);
    }

    private static LostMajority read(List<RaftStorage> directories, boolean givesUpStranded) {
        List<Survivor> survivors = new ArrayList<>();
        for (RaftStorage storage : directories) {
            Survivor survivor = read(storage, givesUpStranded);
            survivors.forEach(other -> requireFits(survivor, other));
            survivors.add(survivor);
        }
        LostMajority result = new LostMajority(survivors);
        result.requireOneChoice();
        return result;
    }

    private static Survivor read(RaftStorage storage, boolean givesUpStranded) {
        try (DirectoryInspector inspector = DirectoryInspector.open(storage.disk())) {
            Survivor survivor = read(storage, inspector);
            if (!givesUpStranded && inspector.hasStrandedEntries()) {
                throw new StorageException(
                        Reason.CORRUPT,
                        survivor.found().directory() + " has a gap in its log, with readable entries behind it:"
                                + " LostMajority.upToDamage goes on without those",
                        inspector.damage());
            }
            return survivor;
        } catch (IOException e) {
            throw StorageErrors.unreadable(storage.disk().locate(""), e);
        }
    }

    private static Survivor read(RaftStorage storage, DirectoryInspector inspector) {
        StorageInspection found = inspector.inspection();
        StorageFinding obstacle = inspector.obstacle();
        if (obstacle != null) {
            StorageException damage = inspector.damage();
            throw new StorageException(
                    damage == null ? Reason.CORRUPT : damage.reason(),
                    "No cluster can go on from " + found.directory() + ": " + obstacle.file() + ": " + obstacle.what()
                            + ". Leave it out, if there are others",
                    damage);
        }
        if (found.identity() == null || inspector.lastEntry().equals(EntryId.NONE)) {
            throw unfit(
                    found.directory() + " has no entries, so there is nothing to go on from: leave it out. If no"
                            + " directory has entries, restore a backup, or start all members empty to bootstrap a new cluster");
        }
        return new Survivor(
                storage,
                found,
                inspector.membership(),
                inspector.cluster(),
                inspector.isChosen(),
                inspector.lastEntry(),
                inspector.lostEnd());
    }

    private static StorageException unfit(String why) {
        return new StorageException(Reason.IDENTITY, why, null);
    }

    private static void requireFits(Survivor one, Survivor other) {
        InspectedIdentity a = one.identity();
        InspectedIdentity b = other.identity();
        String both = one.found().directory() + " and " + other.found().directory();
        if (!a.cluster().equals(b.cluster()) || !a.group().equals(b.group())) {
            throw unfit(both + " belong to different clusters: " + a.cluster() + ", group " + a.group() + ", and "
                    + b.cluster() + ", group " + b.group());
        }
        if (haveOtherIds(one, other) || haveOtherIds(other, one)) {
            throw unfit(both + " belong to two clusters of one name, with the ids " + idOf(one) + " and " + idOf(other)
                    + ": name only the directories of the cluster that is to go on");
        }
        if (a.node().equals(b.node())) {
            throw unfit(both + " both belong to " + a.node() + ": name only the one that it had last");
        }
        if (one.cluster() == null || other.cluster() == null) {
            requireSameOrigin(one, other, both);
        }
    }

    /** A member may have missed the entry that gave its cluster an id, but a restored cluster has had one all along. */
    private static boolean haveOtherIds(Survivor one, Survivor other) {
        ClusterIdentity known = one.cluster();
        if (known == null) {
            return false;
        }
        return other.cluster() == null
                ? known.isRestored() && !Era.of(one.term()).equals(Era.of(other.term()))
                : !known.equals(other.cluster());
    }

    private static String idOf(Survivor survivor) {
        return Objects.toString(survivor.cluster(), "none");
    }

    /** Without ids, only the initial members and the eras tell clusters apart. */
    private static void requireSameOrigin(Survivor one, Survivor other, String both) {
        InspectedIdentity a = one.identity();
        InspectedIdentity b = other.identity();
        boolean isAnyJoined =
                a.founders().equals(Membership.NONE) || b.founders().equals(Membership.NONE);
        if (!isAnyJoined && !a.founders().equals(b.founders())) {
            throw unfit(both + " belong to two clusters of one name: they were bootstrapped with "
                    + a.founders().voters() + " and " + b.founders().voters());
        }
        Era first = Era.of(one.term());
        Era second = Era.of(other.term());
        if (first.number() == second.number() && !first.equals(second)) {
            throw unfit(both + " belong to two clusters, because each has gone on without the other: name only the one"
                    + " that is to stay");
        }
    }

    /** Two nodes that are both the only voter would be two clusters. */
    private void requireOneChoice() {
        for (Survivor other : survivors) {
            if (other.isChosen() && !other.equals(best)) {
                throw unfit(other.found().directory() + " was chosen before, but " + best.node()
                        + " has a better log: delete the file 'recovery' in that directory, if the cluster is to go on"
                        + " from " + best.node());
            }
        }
    }

    /** All directories, in the order given. */
    public List<StorageInspection> survivors() {
        return survivors.stream().map(Survivor::found).toList();
    }

    /** What damage has taken from the logs, in the order given; nothing for a log that is whole. */
    public List<LostEnd> lostEnds() {
        return survivors.stream()
                .flatMap(left -> Stream.ofNullable(left.lostEnd()))
                .toList();
    }

    /**
     * The directory from which a recovery goes on. It has the best log: the one whose last entry before any gap has the
     * latest term, and among those the longest (§5.4.1).
     */
    public StorageInspection best() {
        return best.found();
    }

    /** The identity of the cluster that has lost its majority; empty if none of the directories is bound to one. */
    public Optional<ClusterIdentity> clusterIdentity() {
        return survivors.stream()
                .flatMap(left -> Stream.ofNullable(left.cluster()))
                .findFirst();
    }

    /**
     * The term and index of the last entry in the {@link #best} directory. A recovery keeps the log up to this entry,
     * whether or not it was committed, and loses any later ones.
     */
    public EntryId lastEntry() {
        return best.lastEntry();
    }

    /** The last entry that is certainly committed: that of the best directory's newest snapshot, or none. */
    public EntryId lastCommitted() {
        List<InspectedSnapshot> snapshots = best.found().snapshots();
        return snapshots.isEmpty()
                ? EntryId.NONE
                : snapshots.get(snapshots.size() - 1).lastIncluded();
    }

    /** The voters of the last membership in the best log; during a change, both the old and the new ones. */
    public SortedSet<NodeId> voters() {
        SortedSet<NodeId> voters = new TreeSet<>(best.membership().voters());
        voters.addAll(best.membership().outgoing());
        return voters;
    }

    /** Whether the directories are those of a majority. Then nothing is lost: their nodes only need to be started. */
    public boolean isMajorityLeft() {
        return isMajority(best.membership().voters())
                && (!best.membership().isJoint() || isMajority(best.membership().outgoing()));
    }

    private boolean isMajority(SortedSet<NodeId> voters) {
        return survivors.stream().filter(left -> counts(left, voters)).count() > voters.size() / 2;
    }

    private boolean counts(Survivor left, SortedSet<NodeId> voters) {
        long data = best.membership().dataOf(left.node());
        return voters.contains(left.node())
                && left.isIntact()
                && (data == 0 ? best.cluster() == null : data == left.identity().incarnation());
    }

    /** Whether the best directory was chosen before: its node is, or will be from its next start on, the only voter. */
    public boolean isChosen() {
        return best.isChosen();
    }

    /**
     * Makes the node with the best log the only voter, from its next start on. It keeps its log up to
     * {@link #lastEntry}, and all of that counts as committed. Entries that only lost members had are gone, even if
     * they were acknowledged. Members that come back are refused, and have to start anew in empty directories. At that
     * start, the cluster gets a new id, its indexes jump above all earlier ones, and its sessions end, as in a restore.
     *
     * <p>This writes one small file, {@code recovery}: in a crash, all is done or nothing. Until the node starts,
     * deleting that file undoes it. If the last entries of the log are in a host's journal, this method first copies
     * them into the directory. If that journal is damaged or missing, the directory keeps a record of the loss.
     *
     * @throws IllegalStateException if a majority is left
     * @throws StorageException if the directory is in use, has changed since it was read, or cannot be written
     */
    public void unsafeRecover() {
        choose(null);
    }

    /**
     * Like {@link #unsafeRecover()}, and names the members that the new cluster is to have. The others are started with
     * empty directories, and the recovered node admits and promotes them by itself. A member without an address keeps
     * the one that it had.
     *
     * @throws IllegalArgumentException if the node with the best log is not one of the voters
     */
    public void unsafeRecover(Members members) {
        Members located = members;
        for (Map.Entry<NodeId, Member> before : best.membership().members().entrySet()) {
            NodeId node = before.getKey();
            boolean stays =
                    members.voters().contains(node) || members.learners().contains(node);
            if (stays && !members.addresses().containsKey(node)) {
                located = located.at(node.value(), before.getValue().address());
            }
        }
        choose(RestoredMembership.of(best.node(), best.identity().incarnation(), located));
    }

    private void choose(@Nullable Membership first) {
        if (isMajorityLeft()) {
            throw new IllegalStateException("A majority is left: start its nodes");
        }
        Disk disk = best.storage().disk();
        try (DirectoryInspector now = DirectoryInspector.open(disk)) {
            if (!now.inspection().equals(best.found())) {
                throw unfit(best.found().directory() + " has changed since it was read: begin again");
            }
            long latest = survivors.stream().mapToLong(Survivor::term).max().orElseThrow();
            now.choose(disk, Era.of(latest).next(best.identity().incarnation()).firstTerm(), first);
        } catch (IOException e) {
            throw StorageErrors.io(disk.locate(""), "Writing to", e);
        }
    }
}
