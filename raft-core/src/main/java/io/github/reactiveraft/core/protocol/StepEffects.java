package io.github.reactiveraft.core.protocol;

import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.HardState;
import io.github.reactiveraft.api.model.RaftResponse;
import io.github.reactiveraft.api.model.SnapshotAdoption;
import io.github.reactiveraft.core.protocol.Effect.Persist;
import io.github.reactiveraft.core.protocol.Effect.Reply;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Collects the effects of one step. A step writes at most once. Its changes of hard state and log share that write with
 * its replies, so that no reply leaves before the state it depends on is durable.
 *
 * <p>Otherwise: B grants A its vote in term 2, and crashes before the vote is on disk. After the restart it votes for
 * C, and term 2 has two leaders. In the same way, B could forget an entry that A has committed with its copy.
 */
final class StepEffects {

    private final List<Effect> beforeWrite = new ArrayList<>();
    private final List<Effect> afterWrite = new ArrayList<>();
    private final List<Reply> replies = new ArrayList<>();
    private @Nullable SnapshotAdoption adoption;
    private long truncateFrom;
    private EntryBatch entries = EntryBatch.empty();

    /** Adds an effect that comes before the step's write. */
    void addBeforeWrite(Effect effect) {
        beforeWrite.add(effect);
    }

    /** Adds an effect that comes after the step's write is queued, but does not wait for the disk. */
    void add(Effect effect) {
        afterWrite.add(effect);
    }

    /** Adds a reply, which leaves once the current hard state is durable. */
    void reply(long rpcId, RaftResponse response) {
        replies.add(new Reply(rpcId, response));
    }

    /** Adopts a snapshot, before the entries of this step are written. */
    void adopt(SnapshotAdoption snapshot) {
        Invariants.check(adoption == null && entries.isEmpty(), "A step wrote twice", snapshot, entries);
        adoption = snapshot;
    }

    /** Writes entries, after removing everything from {@code replaceFrom} on unless that is 0. */
    void write(long replaceFrom, EntryBatch suffix) {
        Invariants.check(truncateFrom == 0 && entries.isEmpty(), "A step wrote entries twice", entries, suffix);
        truncateFrom = replaceFrom;
        entries = suffix;
    }

    /** Returns all effects in the order in which they are to be carried out, and clears them. */
    List<Effect> drain(@Nullable HardState changed, long lastIndex, PendingWrites writes) {
        List<Effect> effects = new ArrayList<>(beforeWrite);
        boolean isWriting = changed != null || adoption != null || truncateFrom > 0 || !entries.isEmpty();
        if (isWriting || (!replies.isEmpty() && !writes.isHardStateDurable())) {
            long id = writes.add(changed, lastIndex);
            effects.add(new Persist(id, changed, adoption, truncateFrom, entries, List.copyOf(replies)));
        } else {
            effects.addAll(replies);
        }
        effects.addAll(afterWrite);
        clear();
        return List.copyOf(effects);
    }

    private void clear() {
        beforeWrite.clear();
        afterWrite.clear();
        replies.clear();
        adoption = null;
        truncateFrom = 0;
        entries = EntryBatch.empty();
    }
}
