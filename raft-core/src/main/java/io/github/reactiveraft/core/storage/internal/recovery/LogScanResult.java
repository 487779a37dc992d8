package io.github.reactiveraft.core.storage.internal.recovery;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.core.storage.internal.file.MissingTailFile;
import io.github.reactiveraft.core.storage.internal.log.Frame;
import io.github.reactiveraft.core.storage.internal.log.LogIndex;
import io.github.reactiveraft.core.storage.internal.log.Segment;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Decides which entries are valid while a log, possibly damaged, is read from its first frame to its last.
 *
 * <p>Behind damage, entries are invalid until the log is <em>connected</em> again. Every frame and every segment names
 * the term and index of the entry before it. If the log before the damage has that entry, then by log matching (§5.3)
 * it has everything that was there at that time. So whatever the damage has removed was truncated or repaired since,
 * and the log continues. It also continues where the newest snapshot ends. All other entries are kept in {@link #runs}.
 * Then the log needs recovery: it ends before the damage, and {@link #lastKnown} is the last entry that it had.
 */
public final class LogScanResult {

    private final LogIndex index;
    private final EntryId snapshot;
    private final List<LogIndex> runs = new ArrayList<>();
    /** Runs from before the log was connected again. The later entries do not necessarily replace them. */
    private final List<LogIndex> earlierRuns = new ArrayList<>();

    private @Nullable LogIndex run;
    private boolean isConnected = true;
    /** The last entry that the log had at the current position; null behind damage. */
    private @Nullable EntryId lastEntry;
    /** The next index, as far as readable data tells. */
    private long expectedIndex;

    private long highestTerm;

    /**
     * @param index receives the valid entries
     * @param snapshot the last entry of the newest undamaged snapshot, {@link EntryId#NONE} if there is none
     */
    LogScanResult(LogIndex index, EntryId snapshot) {
        this.index = index;
        this.snapshot = snapshot;
        this.highestTerm = snapshot.term();
    }

    /** The valid entries so far. */
    LogIndex index() {
        return index;
    }

    /** Readable but invalid entries behind damage; each run was part of this log at some time. */
    public List<LogIndex> runs() {
        return runs;
    }

    /** All invalid entries, some of which may have been replaced since. Useful only if the log lacks entries. */
    public List<LogIndex> stranded() {
        List<LogIndex> all = new ArrayList<>(earlierRuns);
        all.addAll(runs);
        return all;
    }

    /** Whether the log has no gap up to the current position. */
    boolean isConnected() {
        return isConnected;
    }

    /**
     * If the log lacks entries: the last one that it had. If damage at the end of the log hides that, the latest that
     * is possible up to this term. {@link EntryId#NONE} if the log is complete.
     */
    public EntryId lastKnown(long term) {
        if (isConnected) {
            return EntryId.NONE;
        }
        return lastEntry == null ? MissingTailFile.endOfTerm(Math.max(term, highestTerm)) : lastEntry;
    }

    /**
     * Whether only the owner of this log votes, so that no other member needs to have what it has lost. The latest
     * membership counts that can be read, even behind damage.
     *
     * @param owner the name of the node
     * @param before the membership that the log begins with: that of the snapshot, or the initial one
     */
    public boolean isAlone(String owner, Membership before) {
        Membership latest = latest(before, index);
        for (LogIndex readable : runs) {
            latest = latest(latest, readable);
        }
        return isOnlyVoter(owner, latest);
    }

    private Membership latest(Membership before, LogIndex log) {
        Map.Entry<Long, Membership> last = log.memberships().lastEntry();
        return last == null || last.getKey() <= snapshot.index() ? before : last.getValue();
    }

    /** Whether only this member votes. */
    public static boolean isOnlyVoter(String member, Membership membership) {
        SortedSet<NodeId> voters = new TreeSet<>(membership.voters());
        voters.addAll(membership.outgoing());
        return voters.size() == 1 && voters.first().value().equals(member);
    }

    /** The last entry that the log had at the current position, or null behind damage. */
    @Nullable
    EntryId lastEntry() {
        return lastEntry;
    }

    long expectedIndex() {
        return expectedIndex;
    }

    void startBehind(EntryId base) {
        index.startBehind(base.index(), base.term());
        endedWith(base);
    }

    /** The log ended with this entry at the current position. */
    void endedWith(EntryId last) {
        lastEntry = last;
        expectedIndex = last.index() + 1;
        highestTerm = Math.max(highestTerm, last.term());
    }

    /** Skips damaged entries up to this index. */
    void skip(long upToIndex) {
        expectedIndex = upToIndex + 1;
    }

    /** Call when something at the current position is unreadable. */
    void disconnect() {
        isConnected = false;
        run = null;
        lastEntry = null;
    }

    /** @param entries of the frame, empty for other kinds */
    void take(Segment segment, Frame frame, EntryBatch entries) {
        append(isConnected ? index : runFor(frame), segment, frame, entries);
        endedWith(entries.isEmpty() ? frame.before() : new EntryId(entries.lastTerm(), entries.lastIndex()));
    }

    private static void append(LogIndex log, Segment segment, Frame frame, EntryBatch entries) {
        if (frame.kind() == Frame.TRUNCATION) {
            log.truncateFrom(frame.index(), frame.previousTerm());
        }
        EntryBatch rest = entries.isEmpty() ? entries : entries.from(log.lastIndex() + 1);
        if (!rest.isEmpty()) {
            log.append(segment, frame.position(), rest);
        }
    }

    /** The run that a frame behind damage continues, or a new one. */
    private LogIndex runFor(Frame frame) {
        LogIndex present = run;
        if (present == null || !present.contains(frame.before())) {
            present = new LogIndex();
            present.startBehind(frame.index() - 1, frame.previousTerm());
            runs.add(present);
            run = present;
        } else {
            present.truncateFrom(frame.index(), frame.previousTerm());
        }
        return present;
    }

    /**
     * Keeps the entries after {@code before} as stranded, because they may still be needed. A segment continues from
     * that earlier entry, since they were unreadable once.
     */
    void strandAfter(EntryId before) {
        if (index.contains(before) && index.lastIndex() > before.index()) {
            earlierRuns.add(index.copyAfter(before.index()));
        }
    }

    /** Continues the log if it has this entry before the damage, or if the snapshot ends with it. */
    void reconnect(EntryId before) {
        if (isConnected) {
            return;
        }
        if (index.contains(before)) {
            index.truncateFrom(before.index() + 1, before.term());
            connect();
        } else if (before.equals(snapshot)) {
            index.startBehind(snapshot.index(), snapshot.term());
            connect();
        }
    }

    /** Continues the log if the newest snapshot ends within these entries. */
    void reconnectWithin(EntryBatch entries) {
        if (!isConnected
                && !entries.isEmpty()
                && entries.firstIndex() <= snapshot.index()
                && entries.lastIndex() >= snapshot.index()
                && entries.term(snapshot.index()) == snapshot.term()) {
            index.startBehind(snapshot.index(), snapshot.term());
            connect();
        }
    }

    private void connect() {
        isConnected = true;
        run = null;
        earlierRuns.addAll(runs);
        runs.clear();
    }
}
