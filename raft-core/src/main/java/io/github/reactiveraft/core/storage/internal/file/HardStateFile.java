package io.github.reactiveraft.core.storage.internal.file;

import io.github.reactiveraft.api.model.HardState;
import io.github.reactiveraft.api.model.Incarnation;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.api.spi.StorageException.Reason;
import io.github.reactiveraft.core.storage.Disk;
import io.github.reactiveraft.core.storage.DiskFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Term, vote and known incarnations in four slots: two pairs, written in turn. Both slots of a pair hold the same
 * state.
 *
 * <p>The state must survive a power cut at any moment, and damage to one slot. A new state goes to the pair that does
 * not hold the newest one: one slot after the other, with a sync after each, and only then it is acknowledged. So a
 * power cut tears at most one slot. The other slot of that pair is sound: it holds the new state, or still the one
 * before the newest. If neither slot of a pair can be read, that is damage and no torn write. The pair may have held
 * the newest, acknowledged state, so the file is refused: an older state may lack a vote. This certainty costs a second
 * sync for each term and each vote, which are rare.
 *
 * <p>Every opening of the directory has a number, which is part of the state. So the first write after a start makes it
 * durable, in two copies.
 *
 * <p>{@link #renew} writes the newest state again in its own pair, one slot after the other. That restores the second
 * copy. It also makes durable what may be in the page cache only, after a crash without a power cut or after a failed
 * sync. It must not use the other pair, because that may hold the only durable state.
 */
public final class HardStateFile implements Closeable {

    public static final String NAME = "state";

    private static final Logger LOG = LoggerFactory.getLogger(HardStateFile.class);

    private final String path;
    private final DiskFile file;
    /** Whether only the first slot of its pair holds the newest state, and the second an older one. */
    private final boolean isHalfWritten;

    private HardStateSlot newest;

    private HardStateFile(String path, DiskFile file, HardStateSlot newest, boolean isHalfWritten) {
        this.path = path;
        this.file = file;
        this.newest = newest;
        this.isHalfWritten = isHalfWritten;
    }

    public static void create(Disk disk, long incarnation) throws IOException {
        ByteBuffer all = ByteBuffer.allocate(HardStateSlots.BYTES);
        for (int number = 0; number < HardStateSlots.COUNT; number++) {
            HardStateSlot slot = new HardStateSlot(
                    number, number / HardStateSlots.PAIR, Incarnation.of(incarnation), false, HardState.INITIAL);
            all.put(slot.encode(disk.locate(NAME)));
        }
        AtomicFile.create(disk, NAME, all.flip(), all.limit());
    }

    /** Whether a file without an identity beside it was left by an interrupted first start. */
    public static boolean isUntouched(Disk disk) throws IOException {
        try (DiskFile file = disk.open(NAME, false)) {
            HardStateSlot newest = newest(read(file, disk.locate(NAME)), disk.locate(NAME));
            return newest.sequence() <= 1 && newest.state().equals(HardState.INITIAL);
        }
    }

    /** Opens the file without changing it. */
    public static HardStateFile open(Disk disk, FileOwner owner) throws IOException {
        String path = disk.locate(NAME);
        DiskFile file = disk.open(NAME, false);
        boolean opened = false;
        try {
            HardStateSlots slots = read(file, path);
            HardStateSlot newest = newest(slots, path);
            long incarnation = newest.incarnation().drawn();
            if (incarnation != owner.incarnation()) {
                throw StorageErrors.identity(path + " belongs to incarnation " + Long.toHexString(incarnation)
                        + ", but this directory to " + owner
                        + ". It was moved here: put it back, and restore what was here before");
            }
            if (newest.isSuperseded()
                    && !ForcedRecoveryFile.isDue(disk, owner, newest.state().term())) {
                throw StorageErrors.superseded(disk.locate(""));
            }
            opened = true;
            return new HardStateFile(path, file, newest, slots.isHalfWritten(newest));
        } finally {
            if (!opened) {
                file.close();
            }
        }
    }

    public Incarnation incarnation() {
        return newest.incarnation();
    }

    public HardState state() {
        return newest.state();
    }

    /**
     * Makes the state that was read durable, in two copies. Normally the second slot is written first, so that one good
     * copy exists at any time. But if that slot holds an older state, the write of the pair was interrupted, and the
     * newer state may be in the page cache only. Then the first slot is written first, because the older state is
     * certainly durable until it is overwritten.
     */
    public void renew() throws IOException {
        HardStateSlot other = newest.in(newest.number() ^ 1);
        write(isHalfWritten ? newest : other);
        write(isHalfWritten ? other : newest);
    }

    /** Makes a new opening number durable. The node must not send anything before. */
    public void begin(long random) throws IOException {
        writePair(newest.opened(random));
    }

    public void write(HardState state) throws IOException {
        writePair(newest.next(state));
    }

    /** Makes durable that this data must not be opened again. */
    public void supersede() throws IOException {
        writePair(newest.superseded());
    }

    private void writePair(HardStateSlot first) throws IOException {
        write(first);
        write(first.in(first.number() + 1));
        newest = first;
    }

    private void write(HardStateSlot slot) throws IOException {
        file.write(slot.offset(), slot.encode(path));
        file.force();
    }

    @Override
    public void close() throws IOException {
        file.close();
    }

    /** The latest start of a directory, which may be in use; empty if that cannot be told. */
    public static Optional<Incarnation> lastStart(Disk disk) throws IOException {
        try (DiskFile file = disk.open(NAME, false)) {
            return file.size() == HardStateSlots.BYTES
                    ? Optional.ofNullable(read(file, disk.locate(NAME)).newest())
                            .map(HardStateSlot::incarnation)
                    : Optional.empty();
        }
    }

    private static HardStateSlots read(DiskFile file, String path) throws IOException {
        if (file.size() != HardStateSlots.BYTES) {
            throw StorageErrors.corrupt(path, file.size(), "it must be " + HardStateSlots.BYTES + " bytes long");
        }
        ByteBuffer all = ByteBuffer.allocate(HardStateSlots.BYTES);
        new TolerantFile(file, path).read(0, all);
        return new HardStateSlots(all.flip(), path);
    }

    /**
     * Returns the newest state.
     *
     * @throws StorageException if damage may have destroyed a newer one
     */
    private static HardStateSlot newest(HardStateSlots slots, String path) {
        for (int number = 0; number < HardStateSlots.COUNT; number++) {
            StorageException error = slots.error(number);
            if (error != null && error.reason() != Reason.CORRUPT) {
                throw error;
            }
            if (error != null) {
                LOG.warn(
                        "One of {} copies of term and vote is lost, after a power cut or by damage: {}",
                        HardStateSlots.COUNT,
                        error.getMessage());
            }
        }
        for (int first = 0; first < HardStateSlots.COUNT; first += HardStateSlots.PAIR) {
            StorageException loss = slots.loss(first);
            if (loss != null) {
                throw loss;
            }
        }
        HardStateSlot newest = slots.newest();
        if (newest == null) {
            throw StorageErrors.corrupt(path, 0, "no copy of term and vote is left");
        }
        return newest;
    }
}
