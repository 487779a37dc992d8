package io.github.reactiveraft.test.disk;

import io.github.reactiveraft.core.storage.Disk;
import io.github.reactiveraft.core.storage.DiskFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.random.RandomGenerator;

/**
 * A disk in memory that can lose power. It promises no more than {@link Disk}: after a power cut, each write that was
 * not synced is kept, lost or torn at sectors of 512 bytes, and each creation, renaming or deletion of a file that was
 * not synced is kept or lost, all independently. The same calls with the same random numbers leave the same bytes.
 *
 * <p>It can also fail in other ways. A failed sync behaves as in a real kernel: the next sync succeeds, but does not
 * save the writes of the failed one. Reads can fail or return wrong bytes, bits can rot, and the disk can be full. It
 * can also stop after a number of operations, so that a test can interrupt a program at each of them. Not thread-safe.
 */
public final class CrashDisk implements Disk {

    /** The size of a sector, which is written completely or not at all. */
    public static final int SECTOR_BYTES = 512;

    private final CrashDirectory names;
    private final SortedSet<String> directories;
    private final int lostCount;
    private final int tornCount;
    private final SortedSet<String> locks = new TreeSet<>();
    private final DiskFaults faults = new DiskFaults();
    private boolean isMoved;

    /** An empty disk. */
    public CrashDisk() {
        this(new CrashDirectory(), new TreeSet<>(), 0, 0);
    }

    private CrashDisk(CrashDirectory names, SortedSet<String> directories, int lostCount, int tornCount) {
        this.names = names;
        this.directories = directories;
        this.lostCount = lostCount;
        this.tornCount = tornCount;
    }

    /**
     * Simulates a power cut, and returns a new disk with the data that survived. This object and its open files can no
     * longer be used.
     */
    public CrashDisk crash(RandomGenerator random) {
        faults.die();
        PowerCut cut = new PowerCut(random);
        CrashDirectory left = names.afterCut(cut);
        return successor(left, cut.lostCount(), cut.tornCount());
    }

    /** The number of changes that were lost in the {@link #crash} that returned this disk. */
    public int lostCount() {
        return lostCount;
    }

    /**
     * The number of writes that were torn, that is, only partly saved, in the {@link #crash} that returned this disk.
     */
    public int tornCount() {
        return tornCount;
    }

    /**
     * Simulates the death of the process without a power cut, and returns a new disk with all the data. This object and
     * its open files can no longer be used. Unsynced writes are still unsynced on the returned disk, so a later power
     * cut can lose them.
     */
    public CrashDisk kill() {
        faults.die();
        return copy();
    }

    /**
     * Returns an independent copy of this disk, without its file locks. Unsynced writes are also unsynced in the copy.
     */
    public CrashDisk copy() {
        return successor(names.copy(), 0, 0);
    }

    private CrashDisk successor(CrashDirectory left, int lost, int torn) {
        CrashDisk disk = new CrashDisk(left, new TreeSet<>(directories), lost, torn);
        disk.faults.room(faults.room());
        disk.isMoved = isMoved;
        return disk;
    }

    /** Flips bits in one byte of a file, without any error. */
    public void flip(String name, long position, int mask) {
        Inode file = names.file(name);
        if (file == null || position < 0 || position >= file.size()) {
            throw new IllegalArgumentException(name + " has no byte " + position);
        }
        file.flip(position, mask);
    }

    /**
     * Makes each read of a sector fail, also after a restart, until the whole sector is written again.
     *
     * @param sector the number of the sector in the file, from 0
     */
    public void breakSector(String name, int sector) {
        existingToSpoil(name).breakSector(sector);
    }

    /**
     * Moves the directory away if the argument is true, and back if it is false. While it is away, open files still
     * work, but no file can be found or created. That lasts through restarts.
     */
    public void moved(boolean enabled) {
        isMoved = enabled;
    }

    /**
     * Makes the next read of a whole sector return other bytes, once and without any error.
     *
     * @param sector the number of the sector in the file, from 0
     * @param instead the bytes to return, which must be as many as the {@link #sector} has
     * @param onMisread is called when the wrong bytes are read
     */
    public void misread(String name, int sector, byte[] instead, Runnable onMisread) {
        existingToSpoil(name).misread(sector * SECTOR_BYTES, instead, onMisread);
    }

    /** The bytes of a sector. The last one of a file may be shorter. */
    public byte[] sector(String name, int number) {
        return existingToSpoil(name).sector(number);
    }

    /** The bytes of a sector before its last write; the current ones if it was written only once. */
    public byte[] formerSector(String name, int number) {
        return existingToSpoil(name).formerSector(number);
    }

    /** How many operations have changed this disk: writes, syncs and name changes. */
    public long operationCount() {
        return faults.operationCount();
    }

    /** Makes the disk fail for good at the first change after {@link #operationCount} has reached this number. */
    public void stopAfter(long count) {
        faults.stopAfter(count);
    }

    /**
     * Sets a condition that is evaluated before each operation that changes the disk. If it returns false, that
     * operation and all later ones fail.
     */
    public void guard(BooleanSupplier newGuard) {
        faults.guard(newGuard);
    }

    /** Fails the next read of a file. */
    public void failRead() {
        faults.failRead();
    }

    /**
     * Repairs the disk: cancels {@link #failRead}, {@link #failForce} and {@link #openNothing}, and makes space
     * available again.
     */
    public void mend() {
        faults.repair();
    }

    /** Makes the disk full if the argument is true, and makes space available again if it is false. */
    public void full(boolean enabled) {
        faults.room(enabled ? 0 : Long.MAX_VALUE);
    }

    /** Fills the disk after files have grown or been created this many times. */
    public void fullAfter(long growthCount) {
        faults.room(growthCount);
    }

    /**
     * Makes opening files and listing directories fail, as if the process had no file descriptors left. Call
     * {@link #mend} or {@code full(false)} to end this.
     */
    public void openNothing() {
        faults.openNothing();
    }

    /**
     * Sets a listener that is called when an operation fails for lack of space. It is called once each time that the
     * disk becomes full.
     */
    public void onFull(Runnable listener) {
        faults.onFull(listener);
    }

    /** Sets a listener that is told the size of each write, except for those that only fill a file with zeros. */
    public void onWrite(LongConsumer listener) {
        faults.onWrite(listener);
    }

    /**
     * The length of a file.
     *
     * @throws IllegalArgumentException if there is no such file
     */
    public long size(String name) {
        return existingToSpoil(name).size();
    }

    private Inode existingToSpoil(String name) {
        Inode file = names.file(name);
        if (file == null) {
            throw new IllegalArgumentException("There is no " + name);
        }
        return file;
    }

    /** The names of the files in a directory, sorted. */
    public List<String> names(String directory) {
        return names.list(directory);
    }

    /** How many syncs of files were tried. */
    public long forceCount() {
        return faults.forceCount();
    }

    /** How many operations have failed for lack of room, or because of {@link #failRead} or {@link #failForce}. */
    public long failureCount() {
        return faults.failureCount();
    }

    /**
     * Makes the file sync with this number fail, so that its writes never become durable. Syncs are numbered from 1,
     * see {@link #forceCount}.
     */
    public void failForce(long number) {
        faults.failForce(number);
    }

    @Override
    public String locate(String name) {
        return "crash-disk:/" + name;
    }

    @Override
    public List<String> list(String directory) throws IOException {
        faults.requireDescriptor();
        return isMoved ? List.of() : names.list(directory);
    }

    @Override
    public void createDirectories(String directory) throws IOException {
        if (!directories.contains(directory)) {
            faults.requireRoom();
        }
        faults.beforeOperation();
        for (String at = directory; directories.add(at); at = CrashDirectory.directory(at)) {
            // Upwards until one is there; the root is its own parent.
        }
    }

    @Override
    public DiskFile open(String name, boolean create) throws IOException {
        faults.requireDescriptor();
        if (isMoved || !directories.contains(CrashDirectory.directory(name))) {
            throw new NoSuchFileException(locate(name), null, "no such directory");
        }
        Inode file = names.file(name);
        if (file == null && !create) {
            throw new NoSuchFileException(locate(name));
        }
        if (file == null) {
            faults.requireRoom();
            faults.beforeOperation();
            file = names.create(name);
        }
        return new CrashFile(file, faults);
    }

    @Override
    public void rename(String from, String to) throws IOException {
        faults.beforeOperation();
        names.rename(from, to, existing(from));
    }

    @Override
    public void delete(String name) throws IOException {
        Inode file = existing(name);
        faults.beforeOperation();
        names.delete(name, file);
    }

    @Override
    public void forceDirectory(String directory) throws IOException {
        faults.beforeOperation();
        names.force(directory);
    }

    @Override
    public Optional<Closeable> lock(String name) throws IOException {
        faults.requirePower();
        open(name, true);
        if (!locks.add(name)) {
            return Optional.empty();
        }
        return Optional.of(() -> locks.remove(name));
    }

    private Inode existing(String name) throws IOException {
        faults.requirePower();
        Inode file = names.file(name);
        if (file == null || isMoved) {
            throw new NoSuchFileException(locate(name));
        }
        return file;
    }
}
