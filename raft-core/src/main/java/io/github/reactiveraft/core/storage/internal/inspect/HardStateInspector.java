package io.github.reactiveraft.core.storage.internal.inspect;

import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.api.spi.StorageException.Reason;
import io.github.reactiveraft.core.storage.Disk;
import io.github.reactiveraft.core.storage.DiskFile;
import io.github.reactiveraft.core.storage.StorageVerdict;
import io.github.reactiveraft.core.storage.internal.file.FileOwner;
import io.github.reactiveraft.core.storage.internal.file.ForcedRecoveryFile;
import io.github.reactiveraft.core.storage.internal.file.HardStateFile;
import io.github.reactiveraft.core.storage.internal.file.HardStateSlot;
import io.github.reactiveraft.core.storage.internal.file.HardStateSlots;
import io.github.reactiveraft.core.storage.internal.file.StorageErrors;
import io.github.reactiveraft.core.storage.internal.file.TolerantFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Checks all copies of term and vote; recovery needs only the newest. */
final class HardStateInspector {

    private static final String NAME = HardStateFile.NAME;

    private final Disk disk;
    private final InspectionFindings findings;
    private final String path;

    HardStateInspector(Disk disk, InspectionFindings findings) {
        this.disk = disk;
        this.findings = findings;
        this.path = disk.locate(NAME);
    }

    /** The newest state, or null if no copy is readable. */
    @Nullable
    HardStateSlot inspect(List<String> names, @Nullable FileOwner owner) throws IOException {
        if (!names.contains(NAME)) {
            findings.refuse(StorageVerdict.UNUSABLE, NAME, 0, 0, StorageErrors.corrupt(path, 0, "it is missing"));
            return null;
        }
        ByteBuffer content = ByteBuffer.allocate(HardStateSlots.BYTES);
        try (DiskFile file = TolerantFile.open(disk, NAME)) {
            file.read(0, content);
        }
        HardStateSlots slots = new HardStateSlots(content.flip(), path);
        long size = findings.size(NAME);
        int wanted = HardStateSlots.BYTES;
        if (size != wanted) {
            StorageException why = StorageErrors.corrupt(path, size, "it must be " + wanted + " bytes long");
            findings.refuse(NAME, Math.min(size, wanted), Math.abs(size - wanted), why);
        }
        for (int first = 0; first < HardStateSlots.COUNT; first += HardStateSlots.PAIR) {
            inspectPair(slots, first);
        }
        HardStateSlot found = slots.newest();
        if (found == null) {
            findings.refuse(
                    StorageVerdict.UNUSABLE,
                    NAME,
                    0,
                    size,
                    StorageErrors.corrupt(path, 0, "no copy of term and vote is left"));
            return null;
        }
        if (owner != null && found.incarnation().drawn() != owner.incarnation()) {
            StorageException why = StorageErrors.identity(path + " belongs to incarnation "
                    + Long.toHexString(found.incarnation().drawn()) + ", but this directory to " + owner);
            findings.refuse(StorageVerdict.UNUSABLE, NAME, 0, size, why);
        }
        if (found.isSuperseded()
                && (owner == null
                        || !ForcedRecoveryFile.isDue(disk, owner, found.state().term()))) {
            findings.supersede(NAME, size, StorageErrors.superseded(disk.locate("")));
        }
        return found;
    }

    private void inspectPair(HardStateSlots slots, int first) {
        for (int number = first; number < first + HardStateSlots.PAIR; number++) {
            StorageException error = slots.error(number);
            if (error != null) {
                inspectDamage(error, (long) number * HardStateSlot.BYTES);
            }
        }
        StorageException loss = slots.loss(first);
        if (loss != null) {
            long offset = (long) first * HardStateSlot.BYTES;
            findings.refuse(
                    StorageVerdict.UNUSABLE, NAME, offset, (long) HardStateSlots.PAIR * HardStateSlot.BYTES, loss);
        }
    }

    private void inspectDamage(StorageException error, long offset) {
        if (error.reason() != Reason.CORRUPT) {
            findings.refuse(NAME, offset, HardStateSlot.BYTES, error);
            return;
        }
        String what = "one of " + HardStateSlots.COUNT + " copies of term and vote is lost: "
                + StorageErrors.what(error, path);
        findings.note(StorageVerdict.CLEAN, NAME, offset, HardStateSlot.BYTES, what);
    }
}
