package io.github.reactiveraft.core.runtime.internal.state;

import io.github.reactiveraft.api.model.SnapshotMeta;
import io.github.reactiveraft.core.internal.files.RewritableSnapshots;
import io.github.reactiveraft.core.replicated.Replica;
import io.github.reactiveraft.core.replicated.SnapshotDigest;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.group.GroupStorage;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/** Compares a restored state with the digest that was taken with its snapshot (ADR 0064). */
public final class SnapshotDigests {

    private static final Logger LOG = LoggerFactory.getLogger(SnapshotDigests.class);

    /** Short, because a host reports only the first 600 chars of a replica's failure. */
    private static final String REMEDY = " Its files are kept. Leave the other members running, take no snapshots, and"
            + " follow docs/operate/divergence.md. If only digest() was changed, set digest-entries=0";

    private static final String CAUSES =
            "Either snapshot() reads the state late, or it or restore() leaves something out, or digest() was changed.";

    private SnapshotDigests() {}

    /**
     * Whether a node stores digests in its snapshots, and compares them. It does not if it could not make them void,
     * because {@code digest()} could then never be changed.
     */
    public static boolean areUsed(GroupContext group, GroupStorage storage) {
        return group.settings().digestEntryCount() > 0 && storage.log().snapshots() instanceof RewritableSnapshots;
    }

    /** On the io thread, when the storage was opened. If digests are off, it makes the stored ones void. */
    public static Mono<Void> prepare(GroupContext group, GroupStorage storage) {
        if (group.settings().digestEntryCount() > 0 && !areUsed(group, storage)) {
            LOG.info(
                    "node={} does not check restored states against digests, because its snapshots are not kept by a built-in storage",
                    group.logName());
        }
        return DigestVoiding.atStart(group, storage);
    }

    /**
     * Call it on the state machine's thread, after a restore and before anything else uses the state.
     *
     * @return the index of the state
     * @throws IllegalStateException if the state is not the one that was captured
     */
    public static long check(GroupContext group, SnapshotMeta snapshot, Replica<?, ?> replica) {
        replica.restoredDigest().ifPresent(stored -> compare(group, snapshot, replica, stored));
        return snapshot.index();
    }

    private static void compare(
            GroupContext group, SnapshotMeta snapshot, Replica<?, ?> replica, SnapshotDigest stored) {
        String restored;
        Throwable cause = null;
        try {
            long digest = replica.stateDigest();
            if (digest == stored.value()) {
                return;
            }
            restored = "its digest is " + HexFormat.of().toHexDigits(digest) + " instead of "
                    + HexFormat.of().toHexDigits(stored.value());
        } catch (Throwable thrown) {
            // digest() has worked for the captured state, so this one differs. Often the snapshot lacks a field.
            restored = "digest() now throws " + thrown.getClass().getName();
            cause = thrown;
        }
        String difference = "is not the one that was captured: " + restored + ". " + CAUSES;
        if (stored.check() == SnapshotDigest.Check.REQUIRED) {
            throw new WrongStateException(
                    "the state restored from its snapshot at index " + snapshot.index() + " of term "
                            + snapshot.lastIncluded().term() + " " + difference + REMEDY,
                    cause);
        }
        LOG.warn(
                "node={} index={} the state restored from a backup {} The node goes on with this state, so check the data",
                group.logName(),
                snapshot.index(),
                difference,
                cause);
    }

    /** The restore has ended, but with another state than the one that was captured. */
    static final class WrongStateException extends IllegalStateException {

        private static final long serialVersionUID = 1L;

        private WrongStateException(String message, @Nullable Throwable cause) {
            super(message, cause);
        }
    }
}
