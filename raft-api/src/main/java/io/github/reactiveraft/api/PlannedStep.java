package io.github.reactiveraft.api;

/**
 * A step that a change of the members will take; see {@link RaftAdmin#planChange}.
 *
 * @param description a human-readable list of the voters and learners at this step
 * @param failures how many members, no matter which, can fail during this step without making the cluster unavailable
 */
public record PlannedStep(String description, int failures) {

    /** Returns the description and the number of tolerated failures as human-readable text. */
    @Override
    public String toString() {
        return description + ": survives " + failures + (failures == 1 ? " failure" : " failures");
    }
}
