package io.github.reactiveraft.test.chaos;

import io.github.reactiveraft.core.storage.DiskFile;
import io.github.reactiveraft.test.disk.CrashDisk;
import io.github.reactiveraft.test.sim.SimProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import reactor.core.scheduler.Scheduler;

/**
 * Destroys the end of a log or a journal, together with everything in it that could show the damage. The place is
 * chosen first, and the damage must be noticed if the storage was closed or has run for a second since. The choice does
 * not look at what the storage has recorded about its syncs, so a late or missing record loses entries.
 *
 * @param from the position of a frame in a log, or the offset of a record in a journal
 */
record TailDamage(String file, long from) {

    private static final int FRAME_MAGIC = 0xF7A3_51C9;
    private static final int FRAME_BYTES = 48;
    private static final int SYNCED_FRAME = 3;
    private static final int RECORD_BYTES = 64;
    private static final String JOURNAL = "journal-";

    /** So many of the last frames or records may be the first one that is hit. */
    private static final int REACH = 12;

    /** Empty if the last log file has no entries. */
    static Optional<TailDamage> ofLog(CrashDisk disk, RandomGenerator random) {
        return DiskDamage.segments(disk).stream()
                .reduce((earlier, later) -> later)
                .flatMap(file -> amongLast(file, frames(disk, file), random));
    }

    /** Empty if no journal has entries. */
    static Optional<TailDamage> ofJournal(CrashDisk disk, RandomGenerator random) {
        List<String> files = journals(disk);
        if (files.isEmpty()) {
            return Optional.empty();
        }
        String file = files.get(random.nextInt(files.size()));
        List<Long> offsets = records(disk, file).stream()
                .filter(header -> header.getLong(32) != 0)
                .map(header -> header.getLong(8))
                .toList();
        return amongLast(file, offsets, random);
    }

    /** Waits by the process's own clock and threads, so that its pauses and stalls do not count. */
    static void afterASecond(SimProcess process, Scheduler world, Runnable action) {
        Runnable afterFileWork =
                () -> process.loop().schedule(() -> process.io().schedule(() -> world.schedule(action)));
        process.io()
                .schedule(() -> process.loop()
                        .schedule(() -> process.io().schedule(afterFileWork), 1_200, TimeUnit.MILLISECONDS));
    }

    /** Whether a storage was opened on this disk since its process began, and has always been able to write. */
    static boolean isUndisturbed(CrashDisk disk) {
        return disk.forceCount() > 0 && disk.failureCount() == 0;
    }

    static List<String> journals(CrashDisk disk) {
        return disk.names("").stream()
                .filter(name -> name.startsWith(JOURNAL) && !name.endsWith(".tmp"))
                .toList();
    }

    /** What tells whether a log has been written to. */
    static String endOfLog(CrashDisk disk) {
        return DiskDamage.segments(disk).stream()
                .reduce((earlier, later) -> later)
                .map(file -> file + frames(disk, file))
                .orElse("");
    }

    /** Returns false if the file is gone. */
    boolean inflict(CrashDisk disk, RandomGenerator random) {
        if (!disk.names("").contains(file)) {
            return false;
        }
        try (DiskFile open = disk.open(file, false)) {
            long start = random.nextBoolean() ? from : from - from % CrashDisk.SECTOR_BYTES;
            if (file.startsWith(JOURNAL)) {
                zeroRing(open, start, records(disk, file));
            } else {
                damageLog(disk, open, start, random);
            }
            open.force();
            return true;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void damageLog(CrashDisk disk, DiskFile open, long start, RandomGenerator random) throws IOException {
        int kind = random.nextInt(6);
        if (kind == 0) {
            open.truncate(start);
        } else if (kind == 1 && DiskDamage.segments(disk).indexOf(file) > 0) {
            disk.delete(file);
            disk.forceDirectory("");
        } else {
            long length = Math.min(open.size() - start, kind == 2 ? 4096 : Long.MAX_VALUE);
            open.write(start, ByteBuffer.allocate(Math.toIntExact(length)));
        }
    }

    private static void zeroRing(DiskFile ring, long start, List<ByteBuffer> records) throws IOException {
        ByteBuffer newest = records.get(records.size() - 1);
        long end = newest.getLong(8) + RECORD_BYTES + newest.getInt(52);
        for (long offset = start; offset < Math.min(end, start + ring.size()); offset += RECORD_BYTES) {
            ring.write(offset % ring.size(), ByteBuffer.allocate(RECORD_BYTES));
        }
    }

    private static Optional<TailDamage> amongLast(String file, List<Long> places, RandomGenerator random) {
        return places.isEmpty()
                ? Optional.empty()
                : Optional.of(new TailDamage(
                        file, places.get(places.size() - 1 - random.nextInt(Math.min(REACH, places.size())))));
    }

    /** The positions of the frames with entries or truncations; see {@code docs/internals/storage.md}. */
    private static List<Long> frames(CrashDisk disk, String file) {
        ByteBuffer bytes = bytes(disk, file);
        int reusedMagic = FRAME_MAGIC ^ 2 * Integer.parseInt(file.split("-", -1)[1]);
        boolean isReused = bytes.limit() >= 60 && (bytes.getInt(56) & 2) != 0;
        List<Long> frames = new ArrayList<>();
        long at = bytes.limit() < 24 ? 0 : 24 + Integer.toUnsignedLong(bytes.getInt(16));
        while (at + FRAME_BYTES <= bytes.limit() && bytes.getInt((int) at) == (isReused ? reusedMagic : FRAME_MAGIC)) {
            if (bytes.getInt((int) at + 8) != SYNCED_FRAME) {
                frames.add(at);
            }
            at += FRAME_BYTES + Integer.toUnsignedLong(bytes.getInt((int) at + 12));
        }
        return frames;
    }

    /** The headers of a journal's records, in the order of their offsets. */
    private static List<ByteBuffer> records(CrashDisk disk, String file) {
        ByteBuffer ring = bytes(disk, file);
        long id = HexFormat.fromHexDigitsToLong(file.substring(JOURNAL.length()));
        return IntStream.range(0, ring.limit() / RECORD_BYTES)
                .mapToObj(slot -> ring.slice(slot * RECORD_BYTES, RECORD_BYTES).order(ring.order()))
                .filter(header -> header.getLong(0) == id)
                .sorted(Comparator.comparingLong(header -> header.getLong(8)))
                .toList();
    }

    /** Does not read through the disk, which would use up the faults that wait for a read. */
    private static ByteBuffer bytes(CrashDisk disk, String file) {
        ByteBuffer bytes = ByteBuffer.allocate(Math.toIntExact(disk.size(file))).order(ByteOrder.LITTLE_ENDIAN);
        IntStream.range(0, DiskDamage.sectorCount(disk, file)).forEach(sector -> bytes.put(disk.sector(file, sector)));
        return bytes.flip();
    }
}
