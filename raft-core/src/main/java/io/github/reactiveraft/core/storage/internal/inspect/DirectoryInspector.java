package io.github.reactiveraft.core.storage.internal.inspect;

import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.Era;
import io.github.reactiveraft.api.model.HardState;
import io.github.reactiveraft.api.model.Incarnation;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.core.storage.Disk;
import io.github.reactiveraft.core.storage.InspectedIdentity;
import io.github.reactiveraft.core.storage.InspectedLog;
import io.github.reactiveraft.core.storage.InspectedSegment;
import io.github.reactiveraft.core.storage.InspectedSnapshot;
import io.github.reactiveraft.core.storage.LostEnd;
import io.github.reactiveraft.core.storage.StorageFinding;
import io.github.reactiveraft.core.storage.StorageInspection;
import io.github.reactiveraft.core.storage.StorageVerdict;
import io.github.reactiveraft.core.storage.internal.file.AtomicFile;
import io.github.reactiveraft.core.storage.internal.file.DivergedFile;
import io.github.reactiveraft.core.storage.internal.file.FileOwner;
import io.github.reactiveraft.core.storage.internal.file.ForcedRecoveryFile;
import io.github.reactiveraft.core.storage.internal.file.HardStateFile;
import io.github.reactiveraft.core.storage.internal.file.HardStateSlot;
import io.github.reactiveraft.core.storage.internal.file.IdentityFile;
import io.github.reactiveraft.core.storage.internal.file.LastSync;
import io.github.reactiveraft.core.storage.internal.file.MissingTailFile;
import io.github.reactiveraft.core.storage.internal.file.ReadOnlyDisk;
import io.github.reactiveraft.core.storage.internal.file.StorageErrors;
import io.github.reactiveraft.core.storage.internal.journal.JournalMark;
import io.github.reactiveraft.core.storage.internal.journal.JournalReader;
import io.github.reactiveraft.core.storage.internal.journal.JournalReplay;
import io.github.reactiveraft.core.storage.internal.log.FrameRun;
import io.github.reactiveraft.core.storage.internal.log.LogIndex;
import io.github.reactiveraft.core.storage.internal.log.Segment;
import io.github.reactiveraft.core.storage.internal.recovery.DirectoryInitializer;
import io.github.reactiveraft.core.storage.internal.recovery.FileLogStorage;
import io.github.reactiveraft.core.storage.internal.recovery.RestoredDirectory;
import io.github.reactiveraft.core.storage.internal.snapshot.SnapshotName;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Inspects a directory with the code that recovers it, and without writing. Holds the same lock as a node. */
public final class DirectoryInspector implements Closeable {

    private final Disk disk;
    private final @Nullable Closeable lock;
    private final InspectionFindings findings;
    private final SnapshotInspector snapshots;
    private final LogInspector log;
    private final JournalReader journals;
    private JournalReplay replay = JournalReplay.NONE;
    private @Nullable StorageInspection inspection;
    private Membership membership = Membership.NONE;
    private @Nullable FileOwner owner;
    private @Nullable ClusterIdentity cluster;
    private boolean isChosen;
    private boolean isJournalMissing;
    private @Nullable LostEnd lostEnd;

    private DirectoryInspector(Disk disk, @Nullable Closeable lock, JournalReader journals) {
        this.journals = journals;
        this.disk = disk;
        this.lock = lock;
        this.findings = new InspectionFindings(disk);
        this.snapshots = new SnapshotInspector(disk, findings);
        this.log = new LogInspector(disk, findings);
    }

    /** Locks the directory and reads everything once. The caller must close the result. */
    public static DirectoryInspector open(Disk writable) throws IOException {
        Disk disk = new ReadOnlyDisk(writable);
        DirectoryInspector inspector = new DirectoryInspector(disk, lock(disk), JournalReader.beside(writable));
        boolean opened = false;
        try {
            inspector.inspect();
            opened = true;
            return inspector;
        } finally {
            if (!opened) {
                inspector.close();
            }
        }
    }

    /** Null if there is no lock file: then no node uses the directory, and creating the file would be a change. */
    private static @Nullable Closeable lock(Disk disk) throws IOException {
        return disk.list("").contains(FileLogStorage.LOCK)
                ? disk.lock(FileLogStorage.LOCK).orElseThrow(() -> StorageErrors.inUse(disk.locate("")))
                : null;
    }

    public StorageInspection inspection() {
        if (inspection == null) {
            throw new IllegalStateException("The inspection is not complete");
        }
        return inspection;
    }

    /** The log as the next start would recover it. */
    LogIndex index() {
        return log.index();
    }

    /** The positions of all readable entries, in order. */
    List<FrameRun> extents() {
        return log.extents();
    }

    /** Why a node cannot start with everything that was acknowledged, or null if it can. */
    @Nullable
    StorageException refusal() {
        return findings.refusal();
    }

    /** The same, but null for an outdated copy that is sound in itself. */
    @Nullable
    public StorageException damage() {
        return findings.damage();
    }

    /** The membership that counts in the log as the next start would recover it. */
    public Membership membership() {
        return membership;
    }

    /** The cluster that the directory is bound to; null if there is none, or if the identity file is lost. */
    public @Nullable ClusterIdentity cluster() {
        return cluster;
    }

    /** The last entry that a start can use: the one before the first gap in the log, or that of the snapshot. */
    public EntryId lastEntry() {
        return log.index().lastEntryWith(snapshots.newest());
    }

    /** What the directory lacks behind {@link #lastEntry}, even if that was given up; null if no loss is known. */
    public @Nullable LostEnd lostEnd() {
        return lostEnd;
    }

    /** Whether entries can be read behind the first gap, and nobody has given them up. */
    public boolean hasStrandedEntries() {
        return damage() != null && log.hasStrandedAfter(lastEntry());
    }

    /** What keeps a forced recovery from using the directory, or null if nothing does. */
    public @Nullable StorageFinding obstacle() {
        StorageFinding obstacle = findings.obstacle();
        return obstacle == null && lastEntry().equals(EntryId.NONE) ? findings.firstLoss() : obstacle;
    }

    /** Whether the next start makes the node the only voter, see {@link ForcedRecoveryFile}. */
    public boolean isChosen() {
        return isChosen;
    }

    /**
     * Decides that the cluster goes on from this directory alone.
     *
     * @param writable the disk that is inspected
     * @param term the first one of the new era
     * @param first the first membership of the new cluster; null for this node alone
     */
    public void choose(Disk writable, long term, @Nullable Membership first) throws IOException {
        if (owner == null) {
            throw new IllegalStateException("Nobody owns " + disk.locate(""));
        }
        if (lostEnd != null && disk.list("").contains(JournalMark.NAME)) {
            // Records the loss before the journal's mark is deleted, in case the decision is interrupted or undone.
            MissingTailFile.write(writable, lostEnd.lastKnown());
        }
        // The directory may be moved to another host next.
        replay.writeInto(writable);
        JournalMark.delete(writable);
        new ForcedRecoveryFile(owner, lastEntry(), term, first).create(writable);
    }

    /**
     * Deletes all snapshots but the newest, and the log that only they need. A start finds the same state after each
     * single deletion.
     */
    public void compact(Disk writable) throws IOException {
        StorageException refusal = refusal();
        if (refusal != null) {
            throw refusal;
        }
        EntryId newest = snapshots.newest();
        List<String> unneeded = new ArrayList<>();
        for (InspectedSnapshot snapshot : inspection().snapshots()) {
            if (snapshot.lastIncluded().compareTo(newest) < 0) {
                unneeded.add(snapshot.file());
            }
        }
        List<InspectedSegment> segments = inspection().log().segments();
        for (int i = 1;
                i < segments.size()
                        && log.index().contains(newest)
                        && segments.get(i).firstIndex() - 1 <= newest.index();
                i++) {
            unneeded.add(segments.get(i - 1).file());
        }
        unneeded.addAll(snapshots.contentBesideNewest(disk.list("")));
        for (String name : newest.equals(EntryId.NONE) ? List.<String>of() : unneeded) {
            writable.delete(name);
            writable.forceDirectory("");
        }
    }

    private void inspect() throws IOException {
        List<String> names = disk.list("");
        RestoredDirectory.requireFinished(disk, names);
        if (names.stream().noneMatch(DirectoryInspector::isData)) {
            throw StorageErrors.noStorage(disk.locate(""));
        }
        boolean begun = !names.contains(IdentityFile.NAME) && isUntouched(names);
        inspection = begun ? unfinished() : inspectAll(names);
        requireUndisturbed();
    }

    private static boolean isData(String name) {
        return name.equals(IdentityFile.NAME)
                || name.equals(HardStateFile.NAME)
                || name.equals(MissingTailFile.NAME)
                || Segment.number(name) >= 0
                || SnapshotName.id(name).isPresent();
    }

    private boolean isUntouched(List<String> names) throws IOException {
        try {
            return DirectoryInitializer.isUntouched(disk, names);
        } catch (StorageException damaged) {
            return false;
        }
    }

    private StorageInspection unfinished() {
        String what = "it is missing, because the first start was interrupted; the next one begins again";
        findings.note(StorageVerdict.CLEAN, IdentityFile.NAME, 0, 0, what);
        return new StorageInspection(disk.locate(""), null, null, List.of(), InspectedLog.EMPTY, findings.all());
    }

    private StorageInspection inspectAll(List<String> names) throws IOException {
        IdentityFile identity = identity(names);
        owner = identity == null ? null : identity.owner();
        cluster = identity == null ? null : identity.cluster();
        HardStateSlot slot = new HardStateInspector(disk, findings).inspect(names, owner);
        HardState state = slot == null ? null : slot.state();
        long term = state == null ? Long.MAX_VALUE : state.term();
        snapshots.read(names, owner);
        if (identity != null && slot != null) {
            readJournal(names, identity, slot.incarnation());
        }
        log.inspect(names, owner, snapshots, replay, lastSync(slot));
        boolean isAlone = identity != null
                && log.isAlone(identity.owner().node(), snapshots.membership(identity.initialMembers()));
        StorageVerdict loss = isAlone ? StorageVerdict.CORRUPT : StorageVerdict.DOUBTFUL;
        EntryId lastKnown = judgeLosses(names, term, loss);
        if (owner != null && !isJournalMissing && ForcedRecoveryFile.givesUpAfter(disk, owner, term, lastEntry())) {
            findings.acceptLosses();
            lastKnown = EntryId.NONE;
        }
        if (lastKnown.equals(EntryId.NONE)) {
            log.dropStranded();
        }
        if (findings.damage() == null) {
            log.startBehindSnapshot(snapshots.newest());
        }
        if (identity != null) {
            Map.Entry<Long, Membership> last = log.index().memberships().lastEntry();
            membership = last == null
                            || last.getKey() <= snapshots.newest().index()
                            || lastEntry().equals(snapshots.newest())
                    ? snapshots.membership(identity.initialMembers())
                    : last.getValue();
            noteDecision(names, identity.owner(), state);
        }
        noteTemporaries(names);
        if (names.contains(DivergedFile.NAME)) {
            findings.refuse(StorageVerdict.UNUSABLE, DivergedFile.NAME, 0, 0, DivergedFile.refusal(disk));
        }
        return new StorageInspection(
                disk.locate(""),
                identity == null ? null : describe(identity),
                state,
                snapshots.snapshots(),
                log.log(lastKnown),
                findings.all());
    }

    /** Returns the last entry that the log has had if it lacks some, or else {@link EntryId#NONE}. */
    private EntryId judgeLosses(List<String> names, long term, StorageVerdict loss) throws IOException {
        EntryId lacking = snapshots.judge(log.index(), log.start(), loss);
        EntryId stored = readStored(names, term);
        noteJournal(names);
        List<EntryId> claims = new ArrayList<>(List.of(lacking, stored == null ? EntryId.NONE : stored));
        boolean isMarkDeleted = log.endsAtJournalDamage()
                && !names.contains(JournalMark.NAME)
                && latestMissing(claims).equals(EntryId.NONE);
        claims.add(log.lastKnown(term));
        claims.add(judgeDecision(term, loss));
        EntryId lastKnown = latestMissing(claims);
        if (isMarkDeleted) {
            log.giveUp();
        } else {
            log.judge(lastKnown.equals(EntryId.NONE) ? StorageVerdict.CLEAN : loss);
        }
        if (stored != null && names.contains(MissingTailFile.NAME)) {
            noteMissingTail(lastKnown, loss);
        }
        StorageFinding cause = findings.firstLoss();
        EntryId reached = isJournalMissing ? MissingTailFile.endOfTerm(term) : lastKnown;
        if (cause != null && !reached.equals(EntryId.NONE)) {
            lostEnd = new LostEnd(disk.locate(""), lastEntry(), reached, cause);
        }
        return lastKnown;
    }

    /** The entry that a pending forced recovery names, if the log has lost it since; else {@link EntryId#NONE}. */
    private EntryId judgeDecision(long term, StorageVerdict loss) throws IOException {
        EntryId named =
                owner == null ? EntryId.NONE : ForcedRecoveryFile.lostSinceDecision(disk, owner, term, lastEntry());
        if (!named.equals(EntryId.NONE)) {
            String what = "the log has lost entries up to " + named + " since it was chosen for a forced recovery";
            findings.lose(
                    loss,
                    ForcedRecoveryFile.NAME,
                    StorageErrors.corrupt(disk.locate(ForcedRecoveryFile.NAME), 0, what));
        }
        return named;
    }

    private LastSync lastSync(@Nullable HardStateSlot slot) throws IOException {
        return slot == null ? LastSync.NONE : LastSync.read(disk, LastSync.NAME, JournalMark.logOf(slot.incarnation()));
    }

    private EntryId latestMissing(List<EntryId> claims) {
        return MissingTailFile.latestMissing(claims, log.index().lastEntry(), snapshots.newest());
    }

    /** The entry that an earlier start has recorded, or null if the file has another format version. */
    private @Nullable EntryId readStored(List<String> names, long term) throws IOException {
        try {
            return MissingTailFile.read(disk, names, term);
        } catch (StorageException refusal) {
            if (refusal.reason() == StorageException.Reason.IO) {
                throw refusal;
            }
            findings.refuse(MissingTailFile.NAME, 0, findings.size(MissingTailFile.NAME), refusal);
            return null;
        }
    }

    private void noteMissingTail(EntryId lastKnown, StorageVerdict loss) {
        String name = MissingTailFile.NAME;
        if (lastKnown.equals(EntryId.NONE)) {
            String what = "obsolete, because the log is complete again; the next start deletes it";
            findings.note(StorageVerdict.CLEAN, name, 0, 0, what);
        } else {
            String last = lastKnown.index() == Long.MAX_VALUE ? "term " + lastKnown.term() : lastKnown.toString();
            String what = "an earlier start found damage, and entries up to " + last + " are still missing";
            findings.lose(loss, name, StorageErrors.corrupt(disk.locate(name), 0, what));
        }
    }

    private void noteDecision(List<String> names, FileOwner expected, @Nullable HardState state) throws IOException {
        String name = ForcedRecoveryFile.NAME;
        try {
            ForcedRecoveryFile decision = ForcedRecoveryFile.read(disk, names, expected);
            if (decision != null) {
                isChosen = state != null
                        && findings.damage() == null
                        && decision.isDue(state.term(), log.index().lastTerm());
                String what = decision + (isChosen ? "; the next start makes the node the only voter" : "");
                findings.note(StorageVerdict.CLEAN, name, 0, 0, what);
            }
        } catch (StorageException refusal) {
            boolean isCarriedOut = state != null && Era.of(state.term()).number() > 0;
            if (refusal.reason() != StorageException.Reason.CORRUPT || !isCarriedOut) {
                findings.refuse(StorageVerdict.UNUSABLE, name, 0, findings.size(name), refusal);
            } else {
                String what = "damaged, but it only recorded that the cluster went on from this directory alone";
                findings.note(StorageVerdict.CLEAN, name, 0, findings.size(name), what);
            }
        }
    }

    private void noteTemporaries(List<String> names) throws IOException {
        for (String name : names) {
            if (name.endsWith(AtomicFile.TEMPORARY)) {
                String what = "left over from an interrupted write; the next start deletes it";
                findings.note(StorageVerdict.CLEAN, name, 0, findings.size(name), what);
            }
        }
    }

    private @Nullable IdentityFile identity(List<String> names) throws IOException {
        String name = IdentityFile.NAME;
        if (!names.contains(name)) {
            StorageException why = StorageErrors.corrupt(
                    disk.locate(name), 0, "it is missing, though there are votes or entries beside it");
            findings.refuse(StorageVerdict.UNUSABLE, name, 0, 0, why);
            return null;
        }
        try {
            return IdentityFile.read(disk);
        } catch (StorageException refusal) {
            findings.refuse(StorageVerdict.UNUSABLE, name, 0, findings.size(name), refusal);
            return null;
        }
    }

    /** Fails if a node has started meanwhile. That is possible only if there was no lock file. */
    void requireUndisturbed() throws IOException {
        if (lock == null && disk.list("").contains(FileLogStorage.LOCK)) {
            throw StorageErrors.inUse(disk.locate(""));
        }
    }

    @Override
    public void close() throws IOException {
        try (lock) {
            log.close();
        }
    }

    private static InspectedIdentity describe(IdentityFile file) {
        FileOwner owner = file.owner();
        return new InspectedIdentity(
                owner.cluster(), owner.group(), NodeId.of(owner.node()), owner.incarnation(), file.initialMembers());
    }

    private void readJournal(List<String> names, IdentityFile identity, Incarnation start) throws IOException {
        try {
            replay = journals.replayFor(disk, names, identity, start);
        } catch (StorageException refusal) {
            isJournalMissing = refusal.reason() == StorageException.Reason.CORRUPT;
            if (isJournalMissing) {
                findings.lose(StorageVerdict.CORRUPT, "", refusal);
            } else {
                findings.refuse("", 0, 0, refusal);
            }
        }
    }

    private void noteJournal(List<String> names) {
        if (replay.isTorn()) {
            findings.note(StorageVerdict.TORN_TAIL, JournalMark.NAME, 0, 0, JournalReplay.TORN);
        }
        if (names.contains(JournalMark.NAME)) {
            String what = "the last entries are in the host's journal, so copy this directory only together with that";
            findings.note(StorageVerdict.CLEAN, JournalMark.NAME, 0, 0, what);
        }
    }
}
