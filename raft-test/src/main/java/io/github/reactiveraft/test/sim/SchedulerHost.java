package io.github.reactiveraft.test.sim;

/** What a scheduler runs on: a process that may be paused, slow, out of step with the world's time, and killed. */
interface SchedulerHost {

    /** What ends with the host. */
    TaskScope scope();

    /** Whether nothing runs at the moment. */
    boolean isPaused();

    /** Does something once nothing keeps the host from running any more. */
    void onResume(Runnable action);

    /** How many nanoseconds of the world pass while the host counts so many. */
    long toWorld(long nanos);

    /** A host that is none: it keeps the world's time and only ever ends. */
    static SchedulerHost of(TaskScope scope) {
        return new SchedulerHost() {
            @Override
            public TaskScope scope() {
                return scope;
            }

            @Override
            public boolean isPaused() {
                return false;
            }

            @Override
            public void onResume(Runnable action) {
                throw new IllegalStateException("Nothing ever pauses here");
            }

            @Override
            public long toWorld(long nanos) {
                return nanos;
            }
        };
    }
}
