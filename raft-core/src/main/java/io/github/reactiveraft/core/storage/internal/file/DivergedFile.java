package io.github.reactiveraft.core.storage.internal.file;

import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.core.storage.Disk;
import java.io.IOException;

/** The empty file {@code diverged}, which keeps a member from starting after its state was found to be wrong. */
public final class DivergedFile {

    public static final String NAME = "diverged";

    private DivergedFile() {}

    public static void create(Disk disk) throws IOException {
        disk.open(NAME, true).close();
        disk.forceDirectory("");
    }

    public static StorageException refusal(Disk disk) {
        return new StorageException(
                StorageException.Reason.CORRUPT,
                disk.locate(NAME)
                        + " says that the state of this member was not that of the majority. If the others have a leader, move the directory aside and re-add the member empty. Otherwise see docs/operate/divergence.md",
                null);
    }
}
