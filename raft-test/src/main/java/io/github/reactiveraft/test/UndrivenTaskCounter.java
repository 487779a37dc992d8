package io.github.reactiveraft.test;

/**
 * Counts the tasks that the test's own code gives the simulation, and for which therefore nobody moves time. What is
 * scheduled inside of a driven call does not count, unless its subscriber does it.
 */
final class UndrivenTaskCounter {

    private final ClusterRun run;
    private boolean isDriven;
    private long seenCount;
    private long count;

    UndrivenTaskCounter(ClusterRun run) {
        this.run = run;
    }

    /** Only differences mean something. */
    long count() {
        long scheduledCount = run.simulation().scheduledCount();
        count += isDriven ? 0 : scheduledCount - seenCount;
        seenCount = scheduledCount;
        return count;
    }

    void leaveOut(Runnable driven) {
        during(true, driven);
    }

    /** Any thread may call this, but only the test's thread can schedule. */
    void include(Runnable signal) {
        if (run.isOwner()) {
            during(false, signal);
        } else {
            signal.run();
        }
    }

    private void during(boolean isActionDriven, Runnable action) {
        boolean wasDriven = isDriven;
        switchTo(isActionDriven);
        try {
            action.run();
        } finally {
            switchTo(wasDriven);
        }
    }

    private void switchTo(boolean driven) {
        count();
        isDriven = driven;
    }
}
