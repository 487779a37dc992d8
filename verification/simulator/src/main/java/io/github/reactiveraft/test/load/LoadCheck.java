package io.github.reactiveraft.test.load;

/** The checks of how a cluster serves a load that arrives at a fixed rate. */
public enum LoadCheck {
    /** With one slow member, the callers on the others are soon served as if that member were down. */
    SLOW_MEMBER,
    /** After a burst, half the capacity is served without a backlog again, and no command has cost more for waiting. */
    BURST,
    /** At three times the capacity, most of the capacity is served. */
    OVERLOAD,
    /** If all members are equally slow, they elect a leader and keep it. */
    SLOW_CLUSTER;

    /**
     * Runs a seed on this thread.
     *
     * @throws AssertionError if a rule of Raft is broken, or the cluster does not get as far as the measurement
     */
    public LoadReport run(Application<?, ?, ?> application, long seed) {
        LoadPlan plan = LoadPlan.of(seed);
        return switch (this) {
            case SLOW_MEMBER -> SlowMemberCheck.run(application, plan);
            case BURST -> new OverloadCheck(application, plan, OverloadCheck.MIN_LINK_BYTES).burst();
            case OVERLOAD -> new OverloadCheck(application, plan, 0).lastingOverload();
            case SLOW_CLUSTER -> SlowClusterCheck.run(application, plan);
        };
    }
}
