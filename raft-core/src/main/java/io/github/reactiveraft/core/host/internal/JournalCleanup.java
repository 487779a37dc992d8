package io.github.reactiveraft.core.host.internal;

import io.github.reactiveraft.core.host.internal.catalog.Catalog;
import io.github.reactiveraft.core.storage.internal.journal.HostJournal;
import io.github.reactiveraft.core.storage.internal.journal.KeptJournals;
import java.util.Collection;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Has the host's old journals deleted, and reports those that wait for a directory. On the host's loop only. */
final class JournalCleanup {

    private static final Logger LOG = LoggerFactory.getLogger(JournalCleanup.class);

    /** In election timeouts: the pause between two cleanups, each of which reads all directories. */
    private static final int PAUSE_TIMEOUTS = 10;

    private static final int MAX_NAMED_GROUPS = 3;

    private final HostParts parts;
    private final HostLoop loop;
    private final Collection<ReplicaSlot> slots;

    private long dueAt;
    private boolean didAllServe;
    private String problem = "";

    /** @param slots a live view of all replicas */
    JournalCleanup(HostParts parts, HostLoop loop, Collection<ReplicaSlot> slots) {
        this.parts = parts;
        this.loop = loop;
        this.slots = slots;
    }

    /**
     * Call this regularly, but not while replicas start, because those are about to read their journals.
     *
     * @param isCurrent whether the slots include each replica that the latest catalog gives this host
     */
    void proceed(Catalog catalog, boolean isCurrent) {
        HostJournal journal = parts.journal();
        if (journal == null || !journal.hasOldFiles()) {
            problem = "";
            return;
        }
        BooleanSupplier doAllServe =
                () -> isCurrent && slots.stream().allMatch(slot -> slot.serves() || !catalog.hasHad(slot.id));
        boolean allServe = doAllServe.getAsBoolean();
        if (journal.takeWishForCleanup() || loop.tick() >= dueAt || (allServe && !didAllServe)) {
            dueAt = loop.tick() + parts.ticks(PAUSE_TIMEOUTS);
            didAllServe = allServe;
            Runnable cleanup = journal.cleanup(doAllServe);
            loop.attempt("delete old journals", parts.onIo(cleanup::run));
        }
        report(journal.kept());
    }

    /** Why a journal is kept, or empty. */
    String problem() {
        return problem;
    }

    private void report(KeptJournals kept) {
        List<String> groups = slots.stream()
                .filter(ReplicaSlot::mayLackDirectory)
                .map(slot -> slot.id.name())
                .toList();
        if (kept.paths().isEmpty() || (groups.isEmpty() && !kept.doAllServe())) {
            problem = "";
            return;
        }
        boolean isNew = problem.isEmpty();
        String why = groups.isEmpty()
                ? "a directory that is missing, unreadable or replaced by an older copy: stop the host and put that back."
                        + " If it is gone for good, move the journal out of the host's directory"
                : first(groups, MAX_NAMED_GROUPS)
                        + ": if a directory was moved, stop the host, and put it back in place of any new one."
                        + " The host deletes the journal once those replicas serve or are deleted";
        problem = "Host " + parts.self() + " keeps the journal " + first(kept.paths(), 1)
                + ", which may have the last entries of " + why;
        if (isNew) {
            LOG.warn("node={} {}", parts.self(), problem);
        }
    }

    private static String first(List<String> all, int count) {
        return all.size() <= count
                ? String.join(", ", all)
                : String.join(", ", all.subList(0, count)) + " and " + (all.size() - count) + " more";
    }
}
