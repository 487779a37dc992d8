package io.github.reactiveraft.core.storage.internal.journal;

import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * What a host gives one log so that it can use the journal.
 *
 * @param io runs a task in order with all other calls to the log
 * @param runIfIdle runs a task on the calling thread instead; or returns false if another thread uses the log
 * @param isWanted whether the feature switch allows the journal, and there are other busy groups to share a sync with
 */
public record JournalAccess(
        HostJournal journal, Executor io, Predicate<Runnable> runIfIdle, BooleanSupplier isWanted) {}
