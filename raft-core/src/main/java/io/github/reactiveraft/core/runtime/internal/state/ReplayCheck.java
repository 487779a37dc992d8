package io.github.reactiveraft.core.runtime.internal.state;

import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.core.internal.files.DigestStorage;
import io.github.reactiveraft.core.internal.files.StoredDigest;
import io.github.reactiveraft.core.replicated.Replica;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.group.GroupStorage;
import java.util.HexFormat;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a replay has given the state that the node had before its start, and which digest the next start is
 * to expect (ADR 0087). It uses no clock and no I/O. On the state machine's thread, unless a method says otherwise.
 */
public final class ReplayCheck {

    /** Short, because a host reports only the first 600 chars of a replica's failure. */
    private static final String ADVICE = "Most likely this release changes what a logged command does; or apply() is"
            + " not deterministic, or digest() was changed. Its files are kept. Start the former release again. Then put"
            + " the change behind a feature or a command version, or first take a snapshot on every member. To accept"
            + " the new state, start once with digest-entries=0. See docs/operate/divergence.md";

    private final boolean isOn;
    private volatile @Nullable StoredDigest expected;
    private volatile @Nullable StoredDigest newest;
    private boolean isDue;

    /** Whether a command was executed after the newest digest. */
    private boolean hasChanged;

    private ReplayCheck(boolean isOn, @Nullable StoredDigest stored) {
        this.isOn = isOn;
        this.expected = stored;
        this.newest = stored;
    }

    /** One that expects nothing, and keeps nothing. */
    static ReplayCheck off() {
        return new ReplayCheck(false, null);
    }

    /** The check for a start. A service needs none, because its log has the writes of its handlers. */
    public static ReplayCheck of(GroupContext group, GroupStorage storage, StateMachine<?, ?, ?> machine) {
        DigestStorage digests = DigestStorage.of(storage.log());
        return hasDigests(group, machine)
                        && digests.keepsDigests()
                        && machine.leaderExecution().isEmpty()
                ? new ReplayCheck(true, digests.storedDigest().orElse(null))
                : off();
    }

    static boolean hasDigests(GroupContext group, StateMachine<?, ?, ?> machine) {
        return group.settings().digestEntryCount() > 0 && Replica.declaresDigest(machine);
    }

    /** From any thread. */
    boolean isOn() {
        return isOn;
    }

    /** Whether the state has yet to reach the entry of the stored digest; from any thread. */
    public boolean isPending() {
        return expected != null;
    }

    /** Whether {@link #verify} must be called before the next entry. */
    public boolean isDue() {
        return isDue;
    }

    /** A snapshot replaces the state. It has a digest of its own, and what it covers is not replayed. */
    public void onRestoring(long index) {
        StoredDigest wanted = expected;
        if (wanted != null && index >= wanted.entry().index()) {
            expected = null;
        }
    }

    /** Notes an entry that was applied. */
    public void onApplied(long term, long index, boolean isExecuted) {
        hasChanged |= isExecuted;
        StoredDigest wanted = expected;
        if (wanted != null) {
            isDue = index == wanted.entry().index() && term == wanted.entry().term();
            // The log has lost that entry for good, as in a forced recovery: it is another history.
            if (!isDue
                    && (index >= wanted.entry().index() || term > wanted.entry().term())) {
                expected = null;
            }
        }
    }

    /**
     * Compares the state with the stored digest. An exception from the state machine skips that, as it does with the
     * other members.
     *
     * @throws IllegalStateException if the state is another one
     */
    public void verify(Replica<?, ?> replica) {
        StoredDigest wanted = Objects.requireNonNull(expected);
        long found = digestOr(wanted.value(), replica);
        if (found != wanted.value()) {
            throw new IllegalStateException("the replay of its log has given another state at index "
                    + wanted.entry().index() + " than before the restart: its digest is "
                    + HexFormat.of().toHexDigits(found) + " instead of "
                    + HexFormat.of().toHexDigits(wanted.value()) + ". " + ADVICE);
        }
        isDue = false;
        hasChanged = false;
        expected = null;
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
        return Optional.ofNullable(newest);
    }
}
