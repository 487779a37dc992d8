package io.github.reactiveraft.test.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.spi.LogStorage;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.api.spi.StorageIdentity;
import io.github.reactiveraft.core.internal.files.DigestStorage;
import io.github.reactiveraft.core.internal.files.StoredDigest;
import io.github.reactiveraft.core.storage.DiskFile;
import io.github.reactiveraft.core.storage.internal.file.AtomicFile;
import io.github.reactiveraft.core.storage.internal.file.StateDigestFile;
import io.github.reactiveraft.test.contract.LogStorageContract;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A stored digest is the right one or none, wherever the power is cut. */
@ExtendWith(Quiet.class)
class StateDigestFileTest {

    private static final StoredDigest FIRST = new StoredDigest(new EntryId(1, 5), 50);
    private static final StoredDigest SECOND = new StoredDigest(new EntryId(2, 9), -90);

    private final CrashDisk disk = new CrashDisk();
    private long startCount;

    @Test
    void digestOutlivesKillsAtEveryOperationOfAStart() {
        open(disk).storeDigest(FIRST);
        CrashDisk whole = disk.copy();
        open(whole);

        for (long cut = 0; cut < whole.operationCount(); cut++) {
            CrashDisk interrupted = disk.copy();
            interrupted.stopAfter(cut);
            assertThatThrownBy(() -> open(interrupted)).isInstanceOf(StorageException.class);
            assertThat(open(interrupted.copy()).storedDigest()).contains(FIRST);
            assertThat(open(interrupted.crash(new SplittableRandom(cut))).storedDigest())
                    .isIn(Optional.empty(), Optional.of(FIRST));
        }
    }

    @Test
    void limitCountsOnlyForTheNextStart() {
        open(disk).storeDigest(FIRST.withMarks(true, 7));
        CrashDisk later = disk.kill();

        assertThat(open(later).storedDigest()).contains(FIRST.withMarks(true, 7));

        assertThat(open(later.kill()).storedDigest()).contains(FIRST.withMarks(true, 0));
    }

    @Test
    void voidDigestNeverComesBack() throws IOException {
        for (int seed = 0; seed < 20; seed++) {
            CrashDisk own = new CrashDisk();
            DigestStorage storage = open(own);
            storage.storeDigest(FIRST);
            try (DiskFile file = own.open(StateDigestFile.NAME, false)) {
                file.force();
            }
            own.forceDirectory("");

            storage.voidDigest();

            assertThat(open(own.crash(new SplittableRandom(seed))).storedDigest())
                    .isEmpty();
        }
    }

    @Test
    void startOfAReleaseThatIgnoresTheFileVoidsIt() throws IOException {
        open(disk).storeDigest(FIRST);
        ByteBuffer untouched = AtomicFile.read(disk, StateDigestFile.NAME, Integer.MAX_VALUE);
        CrashDisk later = disk.kill();
        open(later);
        later.delete(StateDigestFile.NAME);
        AtomicFile.create(later, StateDigestFile.NAME, untouched, untouched.limit());

        assertThat(open(later.kill()).storedDigest()).isEmpty();
    }

    @Test
    void damagedFileOnlySkipsTheCheck() {
        open(disk).storeDigest(FIRST);

        for (int position = 0; position < disk.size(StateDigestFile.NAME); position++) {
            CrashDisk damaged = disk.copy();
            damaged.flip(StateDigestFile.NAME, position, 4);
            DigestStorage storage = open(damaged);
            assertThat(storage.storedDigest()).isEmpty();
            storage.storeDigest(SECOND);
            assertThat(open(damaged.kill()).storedDigest()).contains(SECOND);
        }
    }

    private DigestStorage open(CrashDisk from) {
        LogStorage storage = StorageModel.storage(from);
        storage.open(new StorageIdentity(
                "counter", "main", NodeId.of("n1"), LogStorageContract.voters("n1"), 7 + startCount++, 1024));
        return DigestStorage.of(storage);
    }
}
