package io.github.reactiveraft.api.model;

import io.github.reactiveraft.api.ClusterIdentity;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Encoded log entries with consecutive indexes and non-decreasing terms. The same bytes are in the leader's log, on the
 * wire and in the follower's log, so they are encoded only once. Immutable; parts of a batch share its bytes.
 *
 * <p>Reading an entry by an index outside the batch throws {@link IndexOutOfBoundsException}.
 */
public final class EntryBatch {

    /** The number of bytes that an entry takes in addition to its payload. */
    public static final int ENTRY_OVERHEAD = EntryLayout.OVERHEAD;

    private static final EntryBatch EMPTY = new EntryBatch(new byte[0], new int[] {0}, 0, 0);

    private final byte[] bytes;

    /** A read-only view of the whole array. It is only sliced, so threads and parts can share it. */
    private final ByteBuffer view;
    /** The starts of the entries, followed by the end of the last one. Shared between parts. */
    private final int[] positions;

    private final int first;
    private final int count;
    private final long firstIndex;

    private EntryBatch(byte[] bytes, int[] positions, int count, long firstIndex) {
        this.bytes = bytes;
        this.view = ByteBuffer.wrap(bytes).asReadOnlyBuffer();
        this.positions = positions;
        this.first = 0;
        this.count = count;
        this.firstIndex = firstIndex;
    }

    private EntryBatch(EntryBatch whole, long from, long upTo) {
        this.bytes = whole.bytes;
        this.view = whole.view;
        this.positions = whole.positions;
        this.first = whole.first + (int) (from - whole.firstIndex);
        this.count = (int) (upTo - from + 1);
        this.firstIndex = from;
    }

    /** A batch without entries; its first and last index are 0. */
    public static EntryBatch empty() {
        return EMPTY;
    }

    /**
     * Encodes proposals as entries of one term.
     *
     * @param firstIndex the first entry's index, from 1
     * @param term the leader's term
     * @param timestamp the log's time for all of them, milliseconds since the epoch
     */
    public static EntryBatch encode(long firstIndex, long term, long timestamp, List<Proposal> proposals) {
        if (proposals.isEmpty()) {
            return EMPTY;
        }
        int[] positions = new int[proposals.size() + 1];
        for (int i = 0; i < proposals.size(); i++) {
            positions[i + 1] = Math.addExact(positions[i], proposals.get(i).entryBytes());
        }
        byte[] bytes = new byte[positions[proposals.size()]];
        for (int i = 0; i < proposals.size(); i++) {
            EntryLayout.put(bytes, positions[i], new EntryId(term, firstIndex + i), timestamp, proposals.get(i));
        }
        return new EntryBatch(bytes, positions, proposals.size(), firstIndex);
    }

    /** Encodes entries with consecutive indexes and non-decreasing terms. */
    public static EntryBatch of(List<LogEntry> entries) {
        List<EntryBatch> single = new ArrayList<>();
        for (LogEntry entry : entries) {
            single.add(encode(entry.id().index(), entry.id().term(), entry.timestamp(), List.of(entry.proposal())));
        }
        return join(single);
    }

    /**
     * Joins consecutive batches. Copies their bytes, unless there is only one.
     *
     * @throws IllegalArgumentException if one does not follow the one before
     */
    public static EntryBatch join(List<EntryBatch> parts) {
        if (parts.isEmpty()) {
            return EMPTY;
        }
        if (parts.size() == 1) {
            return parts.get(0);
        }
        int byteCount = 0;
        int count = 0;
        for (EntryBatch part : parts) {
            byteCount = Math.addExact(byteCount, part.byteCount());
            count += part.count;
        }
        byte[] bytes = new byte[byteCount];
        int[] positions = new int[count + 1];
        int at = 0;
        int entry = 0;
        for (int p = 0; p < parts.size(); p++) {
            EntryBatch part = parts.get(p);
            if (p > 0) {
                requireFollows(parts.get(p - 1), part);
            }
            System.arraycopy(part.bytes, part.start(), bytes, at, part.byteCount());
            for (int i = 0; i < part.count; i++) {
                positions[entry++] = at + part.positions[part.first + i] - part.start();
            }
            at += part.byteCount();
        }
        positions[count] = at;
        return new EntryBatch(bytes, positions, count, parts.get(0).firstIndex);
    }

    private static void requireFollows(EntryBatch before, EntryBatch part) {
        if (part.isEmpty()
                || part.firstIndex != before.lastIndex() + 1
                || part.term(part.firstIndex) < before.lastTerm()) {
            throw new IllegalArgumentException(part + " does not follow " + before);
        }
    }

    /**
     * Decodes untrusted bytes: checks every length before it is used, every checksum, and the order of indexes and
     * terms.
     *
     * @param bytes must not change afterwards, because the batch uses them
     * @param from the start of the first entry
     * @param to the end of the last entry, exclusive
     * @param maxPayloadBytes the largest payload to accept
     * @throws MalformedEntriesException at the first error
     */
    public static EntryBatch decode(byte[] bytes, int from, int to, int maxPayloadBytes) {
        if (from == to) {
            return EMPTY;
        }
        EntryValidator check = new EntryValidator(bytes, from, to, maxPayloadBytes);
        int[] positions = new int[16];
        int count = 0;
        int at = from;
        while (at < to) {
            if (count + 1 == positions.length) {
                positions = Arrays.copyOf(positions, positions.length * 2);
            }
            positions[count++] = at;
            at = check.next(at);
        }
        positions[count] = at;
        return new EntryBatch(bytes, positions, count, EntryLayout.index(bytes, from));
    }

    public boolean isEmpty() {
        return count == 0;
    }

    /** The number of entries. */
    public int count() {
        return count;
    }

    /** The first entry's index, 0 if empty. */
    public long firstIndex() {
        return firstIndex;
    }

    /** The last entry's index, 0 if empty. */
    public long lastIndex() {
        return isEmpty() ? 0 : firstIndex + count - 1;
    }

    /** The last entry's term, 0 if empty. */
    public long lastTerm() {
        return isEmpty() ? 0 : term(lastIndex());
    }

    /** The last entry's id, {@link EntryId#NONE} if empty. */
    public EntryId lastId() {
        return isEmpty() ? EntryId.NONE : new EntryId(lastTerm(), lastIndex());
    }

    /** An entry's term. */
    public long term(long index) {
        return EntryLayout.term(bytes, position(index));
    }

    /** An entry's type. */
    public EntryType type(long index) {
        EntryType type = EntryType.ofCode(EntryLayout.type(bytes, position(index)));
        if (type == null) {
            throw new IllegalStateException("Entry " + index + " has no known type");
        }
        return type;
    }

    /** An entry's log time, milliseconds since the epoch. */
    public long timestamp(long index) {
        return EntryLayout.timestamp(bytes, position(index));
    }

    /** An entry's session, 0 for none. */
    public long session(long index) {
        return EntryLayout.session(bytes, position(index));
    }

    /** An entry's sequence and lag within its session, see {@link Ticket#packed}. */
    public long sequence(long index) {
        return EntryLayout.sequence(bytes, position(index));
    }

    /** A read-only view of an entry's payload. */
    public ByteBuffer payload(long index) {
        return EntryLayout.payload(bytes, position(index), view);
    }

    /** Whether this batch contains an entry of type {@link EntryType#MEMBERSHIP}. */
    public boolean hasMembership() {
        for (int i = first; i < first + count; i++) {
            if (EntryLayout.type(bytes, positions[i]) == EntryType.MEMBERSHIP.code()) {
                return true;
            }
        }
        return false;
    }

    /** The memberships in this batch's entries of type {@link EntryType#MEMBERSHIP}, by index. */
    @SuppressWarnings("MixedMutabilityReturnType") // The usual, empty result allocates nothing.
    public SortedMap<Long, Membership> memberships() {
        if (!hasMembership()) {
            return Collections.emptySortedMap();
        }
        SortedMap<Long, Membership> found = new TreeMap<>();
        for (long index = firstIndex; index <= lastIndex(); index++) {
            if (type(index) == EntryType.MEMBERSHIP) {
                found.put(index, membership(index));
            }
        }
        return found;
    }

    /** Decodes the membership in an entry of type {@link EntryType#MEMBERSHIP}. */
    public Membership membership(long index) {
        return MembershipCodec.decode(payload(index));
    }

    /** The cluster identities that entries of this batch assign, by index. */
    @SuppressWarnings("MixedMutabilityReturnType") // The usual, empty result allocates nothing.
    public SortedMap<Long, ClusterIdentity> clusterIdentities() {
        if (!hasMembership()) {
            return Collections.emptySortedMap();
        }
        SortedMap<Long, ClusterIdentity> found = new TreeMap<>();
        for (long index = firstIndex; index <= lastIndex(); index++) {
            long at = index;
            clusterIdentity(at).ifPresent(identity -> found.put(at, identity));
        }
        return found;
    }

    /** The identity that an entry gives the cluster; only some of type {@link EntryType#MEMBERSHIP} have one. */
    public Optional<ClusterIdentity> clusterIdentity(long index) {
        return type(index) == EntryType.MEMBERSHIP
                ? Optional.ofNullable(MembershipCodec.identity(payload(index)))
                : Optional.empty();
    }

    /** One entry as a record. */
    public LogEntry entry(long index) {
        int at = position(index);
        Proposal proposal = new Proposal(
                type(index),
                EntryLayout.session(bytes, at),
                EntryLayout.sequence(bytes, at),
                Bytes.copyOf(payload(index)));
        return new LogEntry(new EntryId(term(index), index), timestamp(index), proposal);
    }

    /** All entries as records. */
    public List<LogEntry> entries() {
        List<LogEntry> entries = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            entries.add(entry(firstIndex + i));
        }
        return entries;
    }

    /** The starts of terms within this batch, beginning with its first entry. */
    public List<TermRun> termRuns() {
        List<TermRun> runs = new ArrayList<>(1);
        long term = 0;
        for (long index = firstIndex; index < firstIndex + count; index++) {
            if (term(index) != term) {
                term = term(index);
                runs.add(new TermRun(index, term));
            }
        }
        return runs;
    }

    /** The size of all entries. */
    public int byteCount() {
        return positions[first + count] - start();
    }

    /** A read-only view of all entries' bytes. */
    public ByteBuffer bytes() {
        return view.slice(start(), byteCount());
    }

    /** The entries from an index on; empty if it is after the last one. */
    public EntryBatch from(long index) {
        return index > lastIndex() ? EMPTY : slice(Math.max(index, firstIndex), lastIndex());
    }

    /** The entries up to and including an index; empty if it is before the first one. */
    public EntryBatch upTo(long index) {
        return index < firstIndex ? EMPTY : slice(firstIndex, Math.min(index, lastIndex()));
    }

    /** The first entries, as many as fit within both limits, but at least one unless the batch is empty. */
    public EntryBatch limit(int maxCount, int maxBytes) {
        int end = Math.min(count, maxCount);
        if (positions[first + end] - start() > maxBytes) {
            int found = Arrays.binarySearch(positions, first + 1, first + end + 1, start() + maxBytes);
            end = (found >= 0 ? found : -found - 2) - first;
        }
        return upTo(firstIndex + Math.max(1, end) - 1);
    }

    private EntryBatch slice(long from, long to) {
        if (isEmpty() || (from == firstIndex && to == lastIndex())) {
            return this;
        }
        return new EntryBatch(this, from, to);
    }

    private int start() {
        return positions[first];
    }

    private int position(long index) {
        if (index < firstIndex || index >= firstIndex + count) {
            throw new IndexOutOfBoundsException("No entry " + index + " in " + this);
        }
        return positions[first + (int) (index - firstIndex)];
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof EntryBatch batch && firstIndex == batch.firstIndex && bytes().equals(batch.bytes());
    }

    @Override
    public int hashCode() {
        return bytes().hashCode();
    }

    @Override
    public String toString() {
        return isEmpty() ? "no entries" : "entries " + firstIndex + ".." + lastIndex() + " of " + termRuns();
    }
}
