package io.github.reactiveraft.core.backup.internal.compat;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.Member;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.core.backup.Backup;
import io.github.reactiveraft.core.backup.internal.file.BackupRestorer;
import io.github.reactiveraft.core.backup.internal.file.BackupRestorer.Beginning;
import io.github.reactiveraft.core.internal.backup.BackupEncoder;
import io.github.reactiveraft.core.runtime.internal.history.FirstSnapshotWriter;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The restore of release 0.2, which is run on every member. They do not talk to each other, so each derives what would
 * be random from the backup, the members and a moment that the operator gives to all of them.
 */
public final class LegacyRestore {

    private static final Duration MAX_AGE = Duration.ofDays(1);
    private static final Duration MAX_SKEW = Duration.ofMinutes(1);

    private final Members members;
    private final String seed;

    /**
     * @param checksum that of the backup
     * @param index the index that follows from the moment
     */
    private LegacyRestore(String checksum, long index, Members members) {
        this.members = members;
        this.seed = checksum + " " + index + " " + members.voters()
                + (members.addresses().isEmpty() ? "" : " " + members.addresses());
    }

    /**
     * One member's part of a restore that is run on all of them with the same backup, moment and members.
     *
     * @throws IllegalArgumentException if the node is not one of the voters, or the moment is not recent
     */
    public static BackupRestorer onEveryMember(
            Backup backup, NodeId node, Members members, Instant moment, Instant now) {
        requireRecent(moment, now);
        if (!members.voters().contains(node)) {
            throw new IllegalArgumentException(
                    node + " is not among the members " + members.voters() + ": name it too");
        }
        long index = FirstSnapshotWriter.indexAt(moment.toEpochMilli());
        LegacyRestore derived = new LegacyRestore(backup.checksum(), index, members);
        return new BackupRestorer(
                backup, node, new Beginning(derived.id(), index, derived.eraChance(), derived.membership()));
    }

    /** Refuses a moment that was probably copied from an earlier restore, or lies ahead. */
    private static void requireRecent(Instant moment, Instant now) {
        if (moment.isBefore(now.minus(MAX_AGE)) || moment.isAfter(now.plus(MAX_SKEW))) {
            throw new IllegalArgumentException("The moment of a restore lies within the last 24 hours, but it is " + now
                    + ", and " + moment + " was given: take the present time once, and give it to all members");
        }
    }

    private ClusterId id() {
        ByteBuffer hash = hash("cluster id");
        return ClusterId.of(hash.getLong(), hash.getLong());
    }

    /** The number that tells this restore's era from others. */
    private long eraChance() {
        return number("era");
    }

    /** Names the directory of each member, so that no other one can take its place. */
    private Membership membership() {
        SortedMap<NodeId, Member> all = new TreeMap<>();
        for (NodeId node : members.voters()) {
            all.put(node, new Member(members.addresses().getOrDefault(node, ""), number("data of " + node)));
        }
        return new Membership(members.voters(), all);
    }

    private long number(String purpose) {
        return Math.max(1, hash(purpose).getLong() >>> 1);
    }

    private ByteBuffer hash(String purpose) {
        return ByteBuffer.wrap(BackupEncoder.sha256().digest((seed + " " + purpose).getBytes(StandardCharsets.UTF_8)));
    }
}
