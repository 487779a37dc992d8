package io.github.reactiveraft.tables.internal.client;

import reactor.core.scheduler.Scheduler;

/**
 * A scheduler in virtual time that skips ahead to its next task. A poll that only backs up a watch must not be such a
 * task, or no time could be skipped while it runs.
 */
public interface SkippingScheduler extends Scheduler {

    /** A scheduler for which skipped time does not count. */
    Scheduler withoutSkippedTime();

    /** Where the blocking calls of effects run. */
    Scheduler effectThreads();

    /** The running effects of the simulated process. Simulations cannot share them, as their deliveries' ids repeat. */
    RunningEffects runningEffects();
}
