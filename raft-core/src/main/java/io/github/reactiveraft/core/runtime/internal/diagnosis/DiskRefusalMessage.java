package io.github.reactiveraft.core.runtime.internal.diagnosis;

import io.github.reactiveraft.api.StorageHealth;
import io.github.reactiveraft.api.model.RaftResponse.Refused;

/** How a member refuses entries that its disk does not take: its leader tells by the message why. */
public final class DiskRefusalMessage {

    private DiskRefusalMessage() {}

    /** The refusal of a member with such a disk. */
    public static Refused of(StorageHealth storage) {
        return new Refused(Refused.Reason.OVERLOADED, "The disk takes no entries: " + storage);
    }
}
