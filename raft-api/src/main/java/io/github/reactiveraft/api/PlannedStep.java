package io.github.reactiveraft.api;

/**
 * A step that a change of the members will take; see {@link RaftAdmin#planChange}.
 *
 * @param description who votes and who learns, for people
 * @param failures how many members can fail meanwhile, whichever they are, without stopping the cluster
 */
public record PlannedStep(String description, int failures) {

    /** For people. */
    @Override
    public String toString() {
        return description + ": survives " + failures + (failures == 1 ? " failure" : " failures");
    }
}
