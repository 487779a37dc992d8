package io.github.reactiveraft.core.storage.internal.file;

import io.github.reactiveraft.api.internal.FailureDetail;
import io.github.reactiveraft.api.model.SnapshotMeta;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.api.spi.StorageException.Reason;
import io.github.reactiveraft.core.storage.DiskFullException;
import java.io.IOException;
import java.util.Optional;

/** Builds all error messages of the storage: what is wrong, where, and what an operator can do. */
public final class StorageErrors {

    private static final String ADVICE = ". Nothing was changed. If the other members have a leader, move this"
            + " directory aside, start the node empty, and re-add it. Do not start it from an older copy, which would"
            + " forget votes and entries";

    private static final String ONLY_VOTER_ADVICE =
            ". Nothing was changed. By what is left of its log, this member is the only voter."
                    + " If it has had others that now have a leader, re-add it empty. Otherwise keep a copy of the directory,"
                    + " and restore a backup, or go on with the entries before the damage, as 'Damaged data' in the manual's"
                    + " troubleshooting page says";

    private static final String SNAPSHOT_ADVICE =
            ". The node puts the file aside and stops. Check the device and start the node again:"
                    + " it uses the previous snapshot and the log, or fetches what is missing from other members";

    private StorageErrors() {}

    private record Damage(String path, long offset, String what) {}

    private record InUse(String directory) {}

    public static StorageException corrupt(String path, long offset, String what) {
        return damaged(path, offset, what, ADVICE);
    }

    /** The same damage with the advice for a member that cannot get its entries back from others. */
    public static StorageException ofOnlyVoter(StorageException corrupt) {
        return FailureDetail.find(corrupt, Damage.class)
                .map(damage -> damaged(damage.path(), damage.offset(), damage.what(), ONLY_VOTER_ADVICE))
                .orElse(corrupt);
    }

    private static StorageException damaged(String path, long offset, String what, String advice) {
        String message = path + " is damaged at byte " + offset + ": " + what + advice;
        return FailureDetail.attach(
                new StorageException(Reason.CORRUPT, message, null), new Damage(path, offset, what));
    }

    private static Optional<Damage> damage(StorageException refusal, String path) {
        return FailureDetail.find(refusal, Damage.class)
                .filter(damage -> damage.path().equals(path));
    }

    /** A message without path and advice, for lists. */
    public static String what(StorageException refusal, String path) {
        String message = String.valueOf(refusal.getMessage());
        return damage(refusal, path)
                .map(Damage::what)
                .orElse(message.startsWith(path + " ") ? message.substring(path.length() + 1) : message);
    }

    /** The position of the damage, 0 if the failure is about a whole file. */
    public static long offset(StorageException refusal, String path) {
        return damage(refusal, path).map(Damage::offset).orElse(0L);
    }

    /** The directory that {@link #inUse} was given; empty for any other failure. */
    public static Optional<String> directoryInUse(StorageException refusal) {
        return FailureDetail.find(refusal, InUse.class).map(InUse::directory);
    }

    public static StorageException noStorage(String directory) {
        return new StorageException(
                Reason.IO,
                directory + " holds no storage: there is neither identity nor state, log or snapshot in it",
                null);
    }

    public static StorageException unreadable(String directory, IOException cause) {
        return new StorageException(
                Reason.IO, "Reading " + directory + " failed: " + cause + ". Check permissions and the device", cause);
    }

    public static StorageException snapshot(String path, long offset, String what) {
        return damaged(path, offset, what, SNAPSHOT_ADVICE);
    }

    /** Damage to a file that snapshots list, with the name that the state machine has for it. */
    public static StorageException content(String path, String name, String what) {
        return new StorageException(
                Reason.CORRUPT,
                path + ", the file " + name + " of a snapshot, " + what
                        + ". To repair it, move that file out of the directory if it is still there, and start the node:"
                        + " it uses its previous snapshot and the log, or fetches a snapshot from other members."
                        + " If it has neither, put the file back from a copy, or restore a backup",
                null);
    }

    public static StorageException received(SnapshotMeta meta, long byteCount, long offset, String what) {
        return new StorageException(
                Reason.CORRUPT,
                "The received data is not the image of " + byteCount + " bytes that was announced as snapshot "
                        + meta.lastIncluded() + ": at byte " + offset + ", " + what
                        + ". It was discarded; perhaps the sender's file is damaged, or in another format version",
                null);
    }

    static StorageException version(String path, int version, int newest) {
        return new StorageException(
                Reason.VERSION,
                path + " has format version " + Integer.toUnsignedString(version) + ", but this release reads only "
                        + (newest == 1 ? "1" : "1 to " + newest) + ". Start the release that wrote it, or a newer one",
                null);
    }

    public static StorageException duplicateSegment(String path) {
        return corrupt(path, 0, "there is another segment with the same number");
    }

    public static StorageException tooLarge(String path, long index, int byteCount, int entryBytes) {
        return new StorageException(
                Reason.IO,
                path + " holds entry " + index + " with " + byteCount + " bytes of payload, but " + entryBytes
                        + " are allowed. Start the node with at least the limit for commands that it had before",
                null);
    }

    public static StorageException identity(String what) {
        return new StorageException(Reason.IDENTITY, what, null);
    }

    public static StorageException superseded(String directory) {
        return new StorageException(
                Reason.SUPERSEDED,
                directory
                        + " was superseded: other members know this node with a later start of the same data, so this is"
                        + " an older copy of it, or the copy of a running node; or they lost their majority for good and"
                        + " went on without this node. Start the node with the directory it had"
                        + " last, if that is still there; else start it with an empty one, and add it again. This directory"
                        + " would forget votes and entries",
                null);
    }

    public static StorageException inUse(String directory) {
        return FailureDetail.attach(
                new StorageException(
                        Reason.IN_USE,
                        directory
                                + " is in use by another node or process. Stop that one first. Two nodes cannot share a directory",
                        null),
                new InUse(directory));
    }

    public static StorageException full(String path, DiskFullException cause) {
        return new StorageException(
                Reason.FULL,
                "There is no room for more in " + path + ", or no file can be opened: " + cause.getMessage()
                        + ". Free some space, or raise the quota or the limit of open files; nothing is lost",
                cause);
    }

    /** A failure at a start or while writing a snapshot, which leaves the log intact: a full disk, or {@link #io}. */
    public static StorageException unfinished(String path, String what, IOException cause) {
        return cause instanceof DiskFullException full ? full(path, full) : io(path, what, cause);
    }

    public static StorageException io(String directory, String what, IOException cause) {
        return new StorageException(
                Reason.IO,
                what + " " + directory + " failed: " + cause
                        + ". Check free space, permissions and the device, then start" + " the node again",
                cause);
    }
}
