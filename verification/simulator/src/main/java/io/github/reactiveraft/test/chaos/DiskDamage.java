package io.github.reactiveraft.test.chaos;

import io.github.reactiveraft.core.storage.DiskFile;
import io.github.reactiveraft.test.disk.CrashDisk;
import io.github.reactiveraft.test.sim.Fault;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Lets bits of one directory rot, or lets them be read wrong, where that cannot pass for a torn write. See also
 * {@link TailDamage}.
 */
final class DiskDamage {
    private static final String STATE = "state";
    private static final int STATE_SLOT_BYTES = 4096;
    private static final int STATE_SLOT_COUNT = 4;
    /** The part of a slot that says something; the rest is padding. */
    private static final int STATE_BYTES = 40;
    /** The part of a segment's header that says something, whatever the length of names. */
    private static final int HEADER_BYTES = 24;
    /** Most sectors hold nothing but zeros. */
    private static final int MISREAD_ATTEMPT_COUNT = 20;

    private final RandomGenerator random;

    DiskDamage(RandomGenerator random) {
        this.random = random;
    }

    /** Returns false if the disk has no file for this fault. */
    boolean inflict(Fault fault, CrashDisk disk, Runnable onMisread) {
        if (fault != Fault.ROT_STATE
                && fault != Fault.ROT_SNAPSHOT
                && segments(disk).stream().anyMatch(segment -> disk.size(segment) == 0)) {
            // Damage to the end of the log has emptied a file, so no place can be drawn in it.
            return false;
        }
        return switch (fault) {
            case ROT_STATE -> rotState(disk);
            case ROT_ENTRY -> rotEntry(disk);
            case ROT_HEADER -> rotHeader(disk);
            case ROT_SNAPSHOT -> rotSnapshot(disk);
            case STALE_READ -> misread(onMisread, disk, disk::formerSector);
            case MISDIRECTED_READ -> misread(onMisread, disk, (name, sector) -> any(disk));
            default -> throw new IllegalStateException(fault + " is no damage");
        };
    }

    private boolean rotState(CrashDisk disk) {
        long slot = (long) random.nextInt(STATE_SLOT_COUNT) * STATE_SLOT_BYTES;
        disk.flip(STATE, slot + random.nextInt(STATE_BYTES), mask());
        return true;
    }

    /**
     * A segment with another behind it was synced whole, so nothing in it can be a torn write. A quarter of the rot
     * makes its sector unreadable.
     */
    private boolean rotEntry(CrashDisk disk) {
        List<String> segments = segments(disk);
        if (segments.size() < 2) {
            return false;
        }
        String segment = segments.get(random.nextInt(segments.size() - 1));
        long position = random.nextLong(disk.size(segment));
        int mask = mask();
        if (position % 4 == 0) {
            disk.breakSector(segment, (int) (position / CrashDisk.SECTOR_BYTES));
        } else {
            disk.flip(segment, position, mask);
        }
        return true;
    }

    private boolean rotHeader(CrashDisk disk) {
        List<String> segments = segments(disk);
        if (segments.isEmpty()) {
            return false;
        }
        disk.flip(segments.get(random.nextInt(segments.size())), random.nextInt(HEADER_BYTES), mask());
        return true;
    }

    private boolean rotSnapshot(CrashDisk disk) {
        List<String> snapshots = snapshots(disk);
        if (snapshots.isEmpty()) {
            return false;
        }
        String snapshot = snapshots.get(random.nextInt(snapshots.size()));
        disk.flip(snapshot, random.nextLong(disk.size(snapshot)), mask());
        return true;
    }

    /** What is read instead of a sector. */
    private interface Instead {
        byte[] of(String name, int sector);
    }

    /** Some of what is read once is not what stands there: of a file that no write can have been torn in. */
    private boolean misread(Runnable onMisread, CrashDisk disk, Instead instead) {
        List<String> segments = segments(disk);
        List<String> files = new ArrayList<>(segments.subList(0, Math.max(0, segments.size() - 1)));
        files.addAll(snapshots(disk));
        for (int attempt = 0; attempt < MISREAD_ATTEMPT_COUNT && !files.isEmpty(); attempt++) {
            String file = files.get(random.nextInt(files.size()));
            int sector = random.nextInt(sectorCount(disk, file));
            byte[] right = disk.sector(file, sector);
            byte[] wrong = Arrays.copyOf(instead.of(file, sector), right.length);
            if (!Arrays.equals(right, wrong)) {
                disk.misread(file, sector, wrong, onMisread);
                return true;
            }
        }
        return false;
    }

    private byte[] any(CrashDisk disk) {
        List<String> files =
                disk.names("").stream().filter(name -> disk.size(name) > 0).toList();
        String file = files.get(random.nextInt(files.size()));
        return disk.sector(file, random.nextInt(sectorCount(disk, file)));
    }

    static int sectorCount(CrashDisk disk, String file) {
        return Math.toIntExact((disk.size(file) + CrashDisk.SECTOR_BYTES - 1) / CrashDisk.SECTOR_BYTES);
    }

    /** A log file that consists of a single sector, which is bad. Its reads use up a fault that waits for one. */
    static Optional<String> unreadableSegment(CrashDisk disk) {
        for (String segment : segments(disk)) {
            try (DiskFile file = disk.open(segment, false)) {
                if (sectorCount(disk, segment) == 1) {
                    file.read(0, ByteBuffer.allocate(1));
                }
            } catch (IOException badSector) {
                return Optional.of(segment);
            }
        }
        return Optional.empty();
    }

    static List<String> segments(CrashDisk disk) {
        return disk.names("").stream().filter(name -> name.endsWith(".log")).toList();
    }

    private static List<String> snapshots(CrashDisk disk) {
        return disk.names("").stream()
                .filter(name -> name.endsWith(".snap") || name.endsWith(".data"))
                .toList();
    }

    private int mask() {
        return 1 << random.nextInt(Byte.SIZE);
    }
}
