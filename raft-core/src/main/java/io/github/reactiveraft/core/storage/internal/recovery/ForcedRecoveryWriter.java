package io.github.reactiveraft.core.storage.internal.recovery;

import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.Era;
import io.github.reactiveraft.api.model.Member;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.Proposal;
import io.github.reactiveraft.api.model.Recovered;
import io.github.reactiveraft.api.model.SnapshotMeta;
import io.github.reactiveraft.api.model.TermRun;
import io.github.reactiveraft.api.spi.LogWrite;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.api.spi.StorageException.Reason;
import io.github.reactiveraft.core.storage.Disk;
import io.github.reactiveraft.core.storage.internal.file.ForcedRecoveryFile;
import io.github.reactiveraft.core.storage.internal.file.StorageErrors;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out what a {@link ForcedRecoveryFile} says: an entry at the end of the log makes the node the only voter, in
 * the first term of a new {@link Era}. Its whole log then counts as committed. Before the node runs, it turns that log
 * into the first snapshot of a cluster with a new id.
 */
final class ForcedRecoveryWriter {

    private static final Logger LOG = LoggerFactory.getLogger(ForcedRecoveryWriter.class);

    private final String directory;
    private final @Nullable ForcedRecoveryFile decision;

    private ForcedRecoveryWriter(String directory, @Nullable ForcedRecoveryFile decision) {
        this.directory = directory;
        this.decision = decision;
    }

    /** Reads the decision, if there is one. Once it was carried out, damage to the file does no harm. */
    static ForcedRecoveryWriter read(Disk disk, OpenDirectoryFiles files) throws IOException {
        ForcedRecoveryFile decision = null;
        try {
            decision = ForcedRecoveryFile.read(
                    disk, files.names(), files.identity().owner());
        } catch (StorageException damaged) {
            if (damaged.reason() != Reason.CORRUPT
                    || Era.of(files.state().state().term()).number() == 0) {
                throw damaged;
            }
            LOG.warn("The record of a recovery is lost: {}", damaged.getMessage());
        }
        return new ForcedRecoveryWriter(disk.locate(""), decision);
    }

    /** Begins the new era, unless that is done. If it is interrupted, the next start does it. */
    Recovered begin(OpenLog log) throws IOException {
        Recovered found = log.recovered();
        if (decision == null) {
            return found;
        }
        if (!decision.isDue(found.hardState().term(), lastTerm(found))) {
            LOG.info("In {}, there is a record: {}", directory, decision);
            return found;
        }
        if (found.isDoubtful() || found.lastIndex() < decision.last().index()) {
            throw StorageErrors.corrupt(
                    directory,
                    0,
                    "its log has lost entries since it was chosen for the cluster to go on from: repeat the recovery");
        }
        NodeId self = NodeId.of(decision.owner().node());
        Membership named = decision.membership();
        Proposal change = Proposal.membership(named != null ? named : alone(self, found));
        EntryBatch entry =
                EntryBatch.encode(found.lastIndex() + 1, decision.term(), found.lastTimestamp(), List.of(change));
        List<LogWrite> writes = List.of(new LogWrite(found.hardState().inTerm(decision.term(), self), 0, entry));
        log.prepare(writes);
        log.write(writes);
        LOG.warn("From now on, {} is the only voter: {}. Its directory is {}", self, decision, directory);
        return log.recovered();
    }

    private static Membership alone(NodeId self, Recovered found) {
        Member before = membership(found).members().getOrDefault(self, Member.UNKNOWN);
        Members alone = Members.of(self.value()).at(self.value(), before.address());
        return RestoredMembership.of(self, found.incarnation().drawn(), alone);
    }

    private static long lastTerm(Recovered found) {
        List<TermRun> runs = found.termRuns();
        return runs.isEmpty() ? found.base().term() : runs.get(runs.size() - 1).term();
    }

    private static Membership membership(Recovered found) {
        SortedMap<Long, Membership> changes = found.memberships();
        Map.Entry<Long, Membership> last = changes == null ? null : new TreeMap<>(changes).lastEntry();
        if (last != null) {
            return last.getValue();
        }
        SnapshotMeta snapshot = found.snapshot();
        return snapshot == null ? found.membership() : snapshot.membership();
    }
}
