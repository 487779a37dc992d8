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
import java.util.random.RandomGenerator;

/**
 * A disk in memory that can lose power. It promises no more than {@link Disk}: after a power cut, each write that was
 * not synced is kept, lost or torn at sectors of 512 bytes, and each name change that was not synced is kept or lost,
 * all independently. The same calls with the same random numbers leave the same bytes.
 *
 * <p>It can also fail in other ways. A failed sync is like that of a kernel: the next sync succeeds but saves nothing.
 * Reads can fail or return wrong bytes, bits can rot, and the disk can be full. It can also stop after a number of
 * operations, so that a test can interrupt a program at each of them. Not thread-safe.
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

    /** Cuts the power. This disk and its open files are dead; returns the disk that is found afterwards. */
    public CrashDisk crash(RandomGenerator random) {
        faults.die();
        PowerCut cut = new PowerCut(random);
        CrashDirectory left = names.afterCut(cut);
        return successor(left, cut.lostCount(), cut.tornCount());
    }

    /** How many changes were lost in the power cut that left this disk. */
    public int lostCount() {
        return lostCount;
    }

    /** How many writes were torn in the power cut that left this disk. */
    public int tornCount() {
        return tornCount;
    }

    /**
     * Ends only the process. This disk and its open files are dead, but nothing is lost. What was not synced is still
     * not synced on the returned disk, and a later power cut can lose it.
     */
    public CrashDisk kill() {
        faults.die();
        return copy();
    }

    /** An independent copy without locks. What is not synced here is not synced there. */
    public CrashDisk copy() {
        return successor(names.copy(), 0, 0);
    }

    private CrashDisk successor(CrashDirectory left, int lost, int torn) {
        CrashDisk disk = new CrashDisk(left, new TreeSet<>(directories), lost, torn);
        disk.faults.room(faults.room());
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
     * The next read of a whole sector returns other bytes, once and without any error.
     *
     * @param sector the number of the sector in the file, from 0
     * @param instead as many bytes as the sector has, see {@link #sector}
     * @param onMisread is called when it happens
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

    /**
     * Allows this many operations, counted from the first one of the disk. The next one fails, and so does all later
     * use.
     */
    public void stopAfter(long count) {
        faults.stopAfter(count);
    }

    /**
     * Sets a condition that is asked before each operation that changes the disk. If it returns false, the disk is
     * dead.
     */
    public void guard(BooleanSupplier newGuard) {
        faults.guard(newGuard);
    }

    /** Fails the next read of a file. */
    public void failRead() {
        faults.failRead();
    }

    /** Cancels planned failures of reads and syncs, and makes room. */
    public void mend() {
        faults.repair();
    }

    /** Fills the disk, or makes room again. */
    public void full(boolean enabled) {
        faults.room(enabled ? 0 : Long.MAX_VALUE);
    }

    /** Fills the disk after files have grown or been created this many times. */
    public void fullAfter(long growthCount) {
        faults.room(growthCount);
    }

    /**
     * Fails to open files and to list directories, as if the process had no file descriptors left, until there is room
     * again.
     */
    public void openNothing() {
        faults.openNothing();
    }

    /** Sets who is told when an operation finds no room; once each time that the disk becomes full. */
    public void onFull(Runnable listener) {
        faults.onFull(listener);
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

    /** Fails one sync of a file and forgets what it should have saved. The first sync of the disk has number 1. */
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
        return names.list(directory);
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
        if (!directories.contains(CrashDirectory.directory(name))) {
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
        if (file == null) {
            throw new NoSuchFileException(locate(name));
        }
        return file;
    }
}
