package io.github.reactiveraft.core.runtime.internal.state;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.core.internal.files.DigestStorage;
import io.github.reactiveraft.core.internal.files.StoredDigest;
import io.github.reactiveraft.core.protocol.Quorum;
import io.github.reactiveraft.core.replicated.Replica;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.group.GroupStorage;
import java.util.HexFormat;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a replay has given the state that the node had before its start, or else that of a majority, and
 * which digest the next start is to expect (ADR 0087). It uses no clock and no I/O. On the state machine's thread,
 * unless a method says otherwise.
 */
public final class ReplayCheck {

    /** Short, because a host reports only the first 600 chars of a replica's failure. */
    private static final String ADVICE = "This release probably changes what a logged command does, or digest()."
            + " Its files are kept. Start the release that ran here last, wherever this one is new."
            + " Use a feature or command version."
            + " To roll back a member, start it when the others are ready with this release. If too few can confirm it,"
            + " as after a crash, or if the release is the same, see docs/operate/divergence.md";

    private final boolean isOn;
    private final ReplayCoverage coverage;
    private volatile @Nullable StoredDigest expected;
    private volatile @Nullable StoredDigest newest;
    private boolean isDue;

    /** What the replay has given instead of the stored digest. */
    private volatile @Nullable StoredDigest disputed;

    private volatile boolean needsWitnesses;
    private @Nullable Witnesses witnesses;

    /** Whether a command was executed after the newest digest. */
    private boolean hasChanged;

    private ReplayCheck(boolean isOn, @Nullable StoredDigest stored, long lastIndex) {
        this.isOn = isOn;
        this.coverage = new ReplayCoverage(stored, lastIndex);
        this.expected = stored == null ? null : stored.withMarks(false, 0);
        this.newest = expected;
    }

    /** A check that expects no digest, and keeps none. */
    static ReplayCheck off() {
        return new ReplayCheck(false, null, 0);
    }

    /**
     * The check for a start. A service needs none, because its log has the writes of its handlers.
     *
     * @param lastIndex of the log that the start has found
     */
    public static ReplayCheck of(
            GroupContext group, GroupStorage storage, StateMachine<?, ?, ?> machine, long lastIndex) {
        DigestStorage digests = DigestStorage.of(storage.log());
        return hasDigests(group, machine)
                        && digests.keepsDigests()
                        && machine.leaderExecution().isEmpty()
                ? new ReplayCheck(true, digests.storedDigest().orElse(null), lastIndex)
                : off();
    }

    static boolean hasDigests(GroupContext group, StateMachine<?, ?, ?> machine) {
        return group.settings().digestEntryCount() > 0 && Replica.declaresDigest(machine);
    }

    /** Whether this node checks its replays at all; from any thread. */
    boolean isOn() {
        return isOn;
    }

    /** Whether the state has yet to reach the entry of an expected digest; from any thread. */
    public boolean isPending() {
        return expected != null;
    }

    /** Whether the state may confirm the replay of another member; from any thread. */
    boolean canWitness() {
        return isOn && !isPending() && !coverage.isUnchecked();
    }

    /** All members had the same state after this index; on the loop. */
    public void onAgreed(long index) {
        coverage.onAgreed(index);
    }

    /** Whether {@link #verify} must be called before the next entry. */
    public boolean isDue() {
        return isDue;
    }

    /**
     * A snapshot replaces the state. That ends the check if the snapshot covers the expected entry, or if the state is
     * disputed. The snapshot has a digest of its own.
     */
    public void onRestoring(long index) {
        StoredDigest wanted = expected;
        if (wanted != null && (index >= wanted.entry().index() || isDisputed())) {
            end();
        }
    }

    /** Notes an entry that was applied. */
    public void onApplied(long term, long index, boolean isExecuted) {
        hasChanged |= isExecuted;
        coverage.onApplied(index, isExecuted);
        StoredDigest wanted = expected;
        if (wanted != null) {
            isDue = index == wanted.entry().index() && term == wanted.entry().term();
            // The log has lost the expected entry for good, as in a forced recovery, so there is nothing to compare.
            if (!isDue
                    && (index >= wanted.entry().index() || term > wanted.entry().term())) {
                end();
            }
        }
    }

    /**
     * Compares the state with the expected digest. An exception from the state machine skips the comparison, as it does
     * between members. If the digests differ, the check {@link #needsWitnesses}.
     *
     * @throws IllegalStateException if the witnesses do not confirm the state
     */
    public void verify(Replica<?, ?> replica) {
        StoredDigest wanted = Objects.requireNonNull(expected);
        StoredDigest found = new StoredDigest(wanted.entry(), digestOr(wanted.value(), replica));
        isDue = false;
        if (witnesses != null) {
            judge(witnesses, found);
        } else if (found.equals(wanted)) {
            pass(found);
        } else {
            disputed = found;
            needsWitnesses = true;
        }
    }

    /** Whether the state is not the one from before the start, and no majority has confirmed it; from any thread. */
    public boolean isDisputed() {
        return disputed != null;
    }

    /** Whether {@link #onWitnesses} must be called before the next entry; from any thread. */
    public boolean needsWitnesses() {
        return needsWitnesses;
    }

    /**
     * Takes the present digests of other members, none of them before the disputed entry. If a majority has the
     * replayed state, it was the former run that went astray. Call it while no entry is being applied.
     *
     * @throws IllegalStateException if they cannot confirm the state
     */
    public void onWitnesses(Quorum quorum, SortedMap<NodeId, StoredDigest> digests) {
        StoredDigest found = disputed;
        if (found != null) {
            judge(new Witnesses(quorum, digests, 0), found);
        }
    }

    private void judge(Witnesses before, StoredDigest found) {
        Witnesses after = before.compare(found);
        if (after.confirm()) {
            coverage.onConfirmed();
            pass(found);
        } else {
            expected = after.next().orElseThrow(this::refusal);
            witnesses = after;
            needsWitnesses = false;
        }
    }

    private void pass(StoredDigest found) {
        newest = found;
        hasChanged = false;
        end();
    }

    private void end() {
        expected = null;
        disputed = null;
        witnesses = null;
        needsWitnesses = false;
    }

    /** Why a node with a disputed state stops. */
    public IllegalStateException refusal() {
        StoredDigest found = Objects.requireNonNull(disputed);
        return new IllegalStateException("the replay of its log has given another state at index "
                + found.entry().index() + " than before the restart: its digest is "
                + HexFormat.of().toHexDigits(found.value()) + " instead of "
                + HexFormat.of().toHexDigits(Objects.requireNonNull(newest).value()) + ". " + ADVICE);
    }

    private static long digestOr(long fallback, Replica<?, ?> replica) {
        try {
            return replica.stateDigest();
        } catch (Throwable reportedAtTheNextComparison) {
            return fallback;
        }
    }

    /** Whether a digest of the present state would be stored. So an idle node writes nothing, also at its close. */
    boolean wantsDigest() {
        return isOn && hasChanged && !isPending();
    }

    /** The state after this entry has this digest. A digest of 0 says nothing. */
    void onDigest(EntryId entry, long value) {
        if (wantsDigest() && value != 0) {
            newest = new StoredDigest(entry, value);
            hasChanged = false;
        }
    }

    /** What the next start is to expect; from any thread. */
    Optional<StoredDigest> newest() {
        return Optional.ofNullable(newest).map(digest -> digest.withMarks(coverage.isUnchecked(), 0));
    }

    /** What the next start is to expect if the node applies no more entries, and its log ends here; from any thread. */
    Optional<StoredDigest> last(long lastIndex) {
        long limit = coverage.limitAtEnd(!isPending(), lastIndex);
        return newest().map(digest -> digest.withMarks(digest.isUnchecked(), limit));
    }
}
