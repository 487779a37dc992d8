package io.github.reactiveraft.core.runtime.internal.state;

import static reactor.core.publisher.Sinks.EmitFailureHandler.FAIL_FAST;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.EntryType;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.RaftRequest.GetDigest;
import io.github.reactiveraft.api.model.RaftResponse.Digest;
import io.github.reactiveraft.core.internal.files.StoredDigest;
import io.github.reactiveraft.core.replicated.Applied;
import io.github.reactiveraft.core.replicated.Replica;
import io.github.reactiveraft.core.runtime.internal.group.FailingTasks;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * Takes digests of this node's state at the entries where its peers do, and keeps the newest ones for those that ask. A
 * digest is due every so many entries, at the first entry of each {@link #PERIOD} of the log's time, at an entry that
 * no other has followed for so long, and at the end of a change of the members. No digest depends on an earlier one, so
 * a replica whose state came from a snapshot has the same digests as the others from the next one on.
 */
public final class StateDigests<R> {

    /** A peer can be this many digests behind, and still be compared. */
    static final int KEPT = 16;

    static final Duration PERIOD = Duration.ofSeconds(15);

    private static final long UNKNOWN = Long.MIN_VALUE;

    private final GroupContext group;
    private final Replica<?, R> replica;
    private final Codec<R> results;
    private final ReplayCheck check;
    private final Sinks.Many<Digest> taken = Sinks.many().multicast().directBestEffort();
    private final Sinks.Many<Boolean> divergences = Sinks.many().multicast().directBestEffort();

    /** The newest last; replaced, never changed. */
    private volatile List<Digest> kept = List.of();

    private final long every;
    private final FailingTasks.Task digesting;

    private long lastIndex;
    private long lastTerm;

    /** Whether the state is the one right after the entry at {@code lastIndex}. */
    private boolean isAtLastEntry;

    private @Nullable Applied<R> last;
    private long period = UNKNOWN;
    private long takenAt;

    /**
     * Whether the digest that is due is an extra one, at the end of a change of the members. It replaces no later
     * digest, because a peer may be away, or have none for this entry yet.
     */
    private boolean isExtra;

    /** Before the first command, nothing can differ, so a group that is never used sends nothing. */
    private boolean hasState;

    public StateDigests(GroupContext group, Replica<?, R> replica, Codec<R> results) {
        this(group, replica, results, ReplayCheck.off());
    }

    /** Until the replay check has passed, no digest is taken for the peers: the check can tell better what is wrong. */
    public StateDigests(GroupContext group, Replica<?, R> replica, Codec<R> results, ReplayCheck check) {
        this.check = check;
        this.group = group;
        this.replica = replica;
        this.results = results;
        this.digesting = group.failing().task();
        this.every = group.settings().digestEntryCount();
        this.takenAt = group.time().nanos();
    }

    /**
     * Notes an entry that was applied; on the state machine's thread.
     *
     * @return whether a digest is due before the next entry
     */
    boolean isDueAfter(EntryBatch entries, long index, Applied<R> applied) {
        if (every == 0) {
            return false;
        }
        boolean isExecuted = applied.kind() == Applied.Kind.EXECUTED;
        check.onApplied(entries.term(index), index, isExecuted);
        hasState |= isExecuted;
        if (!hasState && index % every != 0) {
            // The entry may have opened a session, so the state is no longer the one after the entry that was noted.
            last = null;
            return false;
        }
        lastIndex = index;
        lastTerm = entries.term(index);
        isAtLastEntry = true;
        last = applied;
        long former = period;
        period = entries.timestamp(index) / PERIOD.toMillis();
        if (check.isPending()) {
            return check.isDue();
        }
        isExtra = endsChangeOfMembers(entries, index);
        // A node that catches up crosses many periods in a moment, and its peers have forgotten those digests.
        return index % every == 0
                || isExtra
                || (period != former && former != UNKNOWN && group.time().nanos() - takenAt >= PERIOD.toNanos() / 2);
    }

    /**
     * Whether this entry completes a change of the members. A digest is due there, because a new member has replayed
     * the log with no digest of its own to check, and the next change may follow at once.
     */
    private static boolean endsChangeOfMembers(EntryBatch entries, long index) {
        if (entries.type(index) != EntryType.MEMBERSHIP) {
            return false;
        }
        Membership members = entries.membership(index);
        return members.target() == null && !members.isJoint();
    }

    /** A snapshot up to this index is about to replace the state. */
    void onRestoring(long index) {
        check.onRestoring(index);
        forget();
    }

    /** The state is now that of a snapshot up to this entry. */
    void onRestored(EntryId entry) {
        lastIndex = entry.index();
        lastTerm = entry.term();
        isAtLastEntry = true;
        digesting.succeeded();
    }

    /** Whether no entry may be applied for now; from any thread. */
    boolean isHeld() {
        return check.needsWitnesses();
    }

    /** The state machine's digest as of now, if the state is checked and has reached this index; from any thread. */
    Mono<StoredDigest> present(long index) {
        Supplier<Optional<StoredDigest>> reader = () -> check.canWitness() && isAtLastEntry && lastIndex >= index
                ? Optional.of(new StoredDigest(new EntryId(lastTerm, lastIndex), replica.stateDigest()))
                : Optional.empty();
        return Mono.defer(() -> group.threads().look(reader))
                .subscribeOn(group.loop())
                .flatMap(Mono::justOrEmpty)
                .onErrorComplete();
    }

    /** Notes that the state is no longer the one after the latest entry, so that no digest is taken of it. */
    void forget() {
        isAtLastEntry = false;
        hasState = true;
        last = null;
        period = UNKNOWN;
    }

    /**
     * The digest after the latest entry, unless it was taken already; on the state machine's thread.
     *
     * @throws IllegalStateException if a replay has given a state that neither the node had before nor a majority has
     */
    @Nullable
    Digest take() {
        if (check.isDue()) {
            check.verify(replica);
            return null;
        }
        Applied<R> applied = last;
        if (applied == null || check.isPending()) {
            return null;
        }
        if (!isExtra) {
            last = null;
            takenAt = group.time().nanos();
        }
        isExtra = false;
        EntryId entry = new EntryId(lastTerm, lastIndex);
        String culprit = "digest()";
        try {
            Value value = new Value().add(entry.index()).add(entry.term());
            check.onDigest(entry, replica.digest(value::add));
            culprit = "the result codec";
            addOutput(value, applied);
            digesting.succeeded();
            return new Digest(entry.index(), true, value.value());
        } catch (Throwable thrown) {
            last = applied;
            digesting.failed(
                    "has no digest of its state, and cannot tell whether it is that of the others: correct "
                            + culprit + ", which has thrown "
                            + thrown.getClass().getName() + " at index "
                            + entry.index() + " of term " + entry.term(),
                    thrown);
            return null;
        }
    }

    /** Whether the digest after the latest entry has failed, so that {@link #take} would try it again. */
    boolean needsRetry() {
        return last != null && digesting.problem().isPresent();
    }

    /** Takes a last digest for the next start, if the state has changed. The node must apply no more entries. */
    public Mono<Void> takeLast() {
        return check.isOn()
                ? group.threads()
                        .look(() -> check.wantsDigest() && take() != null)
                        .onErrorComplete()
                        .then()
                : Mono.empty();
    }

    /** Leaves out the result of a repeated command, because replicas that did not execute it need not know it. */
    private void addOutput(Value digest, Applied<R> applied) {
        R result = applied.result();
        if (applied.kind() == Applied.Kind.EXECUTED && result != null) {
            digest.add(results.encode(result));
        }
        applied.changes().forEach(change -> digest.add(results.encode(change.value())));
    }

    /** Publishes what {@link #take} has returned; on the loop only. */
    void keep(@Nullable Digest digest) {
        if (digest == null) {
            return;
        }
        List<Digest> newest = new ArrayList<>(kept.subList(Math.max(0, kept.size() - KEPT + 1), kept.size()));
        newest.add(digest);
        kept = List.copyOf(newest);
        taken.emitNext(digest, FAIL_FAST);
    }

    /** Every digest from now on; on the loop. */
    public Flux<Digest> taken() {
        return taken.asFlux();
    }

    /** A peer stops as diverged, perhaps before this node has its digest; on the loop. Returns the answer. */
    public Bytes onPeerDiverged() {
        divergences.emitNext(true, FAIL_FAST);
        return Bytes.empty();
    }

    /** Emits on the loop whenever a peer says that it has diverged. */
    public Flux<Boolean> divergences() {
        return divergences.asFlux();
    }

    /** Answers a peer; from any thread. */
    public Digest answer(GetDigest request) {
        return kept.stream()
                .filter(digest -> digest.index() == request.index())
                .findFirst()
                .orElse(new Digest(request.index(), false, 0));
    }

    /**
     * Computes a digest from one number after the other. The way is part of the wire format, because members of
     * different releases compare the results.
     */
    private static final class Value {

        private static final long FACTOR = 0x9E37_79B9_7F4A_7C15L;

        private long value;

        Value add(long number) {
            long product = (value ^ number) * FACTOR;
            value = product ^ (product >>> Integer.SIZE);
            return this;
        }

        /** Adds the length and the checksum. */
        Value add(byte[] bytes) {
            CRC32C checksum = new CRC32C();
            checksum.update(bytes);
            return add(bytes.length).add(checksum.getValue());
        }

        long value() {
            return value;
        }
    }
}
