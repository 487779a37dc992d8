package io.github.reactiveraft.core.backup.file;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.Era;
import io.github.reactiveraft.api.model.Member;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.SnapshotMeta;
import io.github.reactiveraft.api.spi.SnapshotWriter;
import io.github.reactiveraft.core.backup.Backup;
import io.github.reactiveraft.core.backup.BackupProgress;
import io.github.reactiveraft.core.backup.format.BackupEncoder;
import io.github.reactiveraft.core.backup.format.BackupHead;
import io.github.reactiveraft.core.backup.format.BackupReader;
import io.github.reactiveraft.core.replicated.SessionRemover;
import io.github.reactiveraft.core.storage.Disk;
import io.github.reactiveraft.core.storage.file.OwnerStamp;
import io.github.reactiveraft.core.storage.file.StorageErrors;
import io.github.reactiveraft.core.storage.recovery.RestoredDirectory;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Begins a new history with the state of a backup (ADR 0028). All members compute the same first snapshot, without
 * talking to each other, from the file, the moment of the restore and the list of members.
 */
public final class Restore {

    private static final Instant INDEX_ZERO = Instant.parse("2025-01-01T00:00:00Z");

    /** More than any log grows. Indexes stay below 2^53, and so exact in JavaScript, until 2094. */
    private static final long INDEXES_PER_MILLI = 4096;

    private static final Duration MAX_AGE = Duration.ofDays(1);
    private static final Duration MAX_SKEW = Duration.ofMinutes(1);

    private final Backup backup;
    private final RaftSettings settings;
    private final long index;

    public Restore(Backup backup, Instant moment, RaftSettings settings, Instant now) {
        if (moment.isBefore(now.minus(MAX_AGE)) || moment.isAfter(now.plus(MAX_SKEW))) {
            throw new IllegalArgumentException("The moment of a restore lies within the last 24 hours, but it is " + now
                    + ", and " + moment + " was given: take the present time once, and give it to all members");
        }
        this.backup = backup;
        this.settings = settings;
        this.index = Duration.between(INDEX_ZERO, moment).toMillis() * INDEXES_PER_MILLI;
        if (index <= backup.index()) {
            throw new IllegalArgumentException(
                    backup.file() + " is from after " + moment + ": check the clock, and take the present time");
        }
        if (settings.isJoining()) {
            throw new IllegalArgumentException(
                    "A restore founds a cluster: name its members. A node that joins needs no restore");
        }
        if (!backup.cluster().equals(settings.cluster()) || !backup.group().equals(settings.group())) {
            throw StorageErrors.identity(backup.file() + " is for cluster " + backup.cluster() + ", group "
                    + backup.group() + ", not for " + settings.cluster() + ", group " + settings.group()
                    + ": use another file, or say that it is to be restored under other names");
        }
    }

    /** Blocks. */
    public void into(Disk disk, BackupProgress progress) {
        try (InputStream content = Files.newInputStream(backup.file())) {
            BackupReader reader = new BackupReader(backup.file(), content);
            OwnerStamp owner = new OwnerStamp(
                    settings.cluster(), settings.group(), settings.node().value(), dataOf(settings.node()));
            RestoredDirectory.create(
                    disk, owner, firstSnapshot(reader.head()), writer -> copy(reader, writer, progress));
        } catch (IOException e) {
            throw BackupFiles.failed("Restoring " + backup.file() + " into " + disk.locate(""), e);
        }
    }

    /** Names the data of each member, so that no other directory can take its place, not even at the first contact. */
    private SnapshotMeta firstSnapshot(BackupHead head) {
        SortedMap<NodeId, Member> members = new TreeMap<>();
        settings.members().forEach(node -> members.put(node, new Member("", dataOf(node))));
        long term = Era.of(head.last().term()).next(number("era")).firstTerm();
        if (term < 0) {
            throw BackupReader.damaged(
                    backup.file(), "no term can follow " + head.last().term());
        }
        return new SnapshotMeta(
                new EntryId(term, index), head.timestamp(), new Membership(settings.members(), members));
    }

    private long dataOf(NodeId node) {
        return number("data of " + node);
    }

    /** Positive, and as good as random, but the same on all members of this restore. */
    private long number(String purpose) {
        String all = backup.checksum() + " " + index + " " + settings.members() + " " + purpose;
        byte[] hash = BackupEncoder.sha256().digest(all.getBytes(StandardCharsets.UTF_8));
        return Math.max(1, ByteBuffer.wrap(hash).getLong() >>> 1);
    }

    private void copy(BackupReader reader, SnapshotWriter writer, BackupProgress progress) throws IOException {

        SessionRemover sessions = new SessionRemover(writer::write);
        Backup read = reader.read(backup.byteCount(), sessions::accept, progress);
        if (!read.checksum().equals(backup.checksum())) {
            throw StorageErrors.identity(backup.file() + " was replaced after it was verified: begin again");
        }
        if (!sessions.finish()) {
            throw BackupReader.damaged(backup.file(), "its state ends within the sessions");
        }
    }
}
