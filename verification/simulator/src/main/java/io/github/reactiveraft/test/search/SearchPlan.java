package io.github.reactiveraft.test.search;

import static io.github.reactiveraft.test.search.Limit.CHANGES;
import static io.github.reactiveraft.test.search.Limit.COMMANDS;
import static io.github.reactiveraft.test.search.Limit.CRASHES;
import static io.github.reactiveraft.test.search.Limit.ELECTIONS;
import static io.github.reactiveraft.test.search.Limit.MESSAGES;
import static io.github.reactiveraft.test.search.Limit.PREVOTES;
import static io.github.reactiveraft.test.search.Limit.READS;
import static io.github.reactiveraft.test.search.Limit.SNAPSHOTS;
import static io.github.reactiveraft.test.search.Limit.TRANSFERS;
import static io.github.reactiveraft.test.search.Limit.WRITES;

import java.util.List;

/** Where one search starts, and how far it goes. Each limit multiplies the states, so a plan raises only a few. */
public record SearchPlan(Scenario scenario, Bounds bounds) {

    /** Returns the plan with one message in flight, one election, and nothing else. */
    public static SearchPlan from(Scenario scenario) {
        return new SearchPlan(scenario, new Bounds(0)).with(MESSAGES, 1).with(ELECTIONS, 1);
    }

    /**
     * Returns this plan with one limit changed.
     *
     * @throws IllegalArgumentException unless the count is between 0 and 15
     */
    public SearchPlan with(Limit limit, int count) {
        return new SearchPlan(scenario, bounds.with(limit, count));
    }

    /** Returns the searches of an ordinary build, which take seconds. */
    public static List<SearchPlan> small() {
        return List.of(
                from(Scenario.empty()).with(ELECTIONS, 0).with(PREVOTES, 1),
                from(Scenario.equalLogs()).with(WRITES, 1).with(CRASHES, 1),
                from(Scenario.differingLogs()).with(READS, 1),
                from(Scenario.figure8()),
                from(Scenario.joint()),
                from(Scenario.snapshot()),
                from(Scenario.damagedLog()));
    }

    /** Returns the searches of the sweep, which take minutes. Each fits into the heap that tests have. */
    public static List<SearchPlan> large() {
        return List.of(
                from(Scenario.empty()).with(ELECTIONS, 0).with(PREVOTES, 2),
                from(Scenario.equalLogs()).with(ELECTIONS, 2).with(WRITES, 1),
                from(Scenario.equalLogs()).with(ELECTIONS, 2).with(CRASHES, 1),
                from(Scenario.equalLogs()).with(ELECTIONS, 2).with(READS, 1),
                from(Scenario.equalLogs()).with(MESSAGES, 2).with(COMMANDS, 1).with(READS, 1),
                from(Scenario.equalLogs()).with(TRANSFERS, 1),
                from(Scenario.equalLogs()).with(CHANGES, 2).with(CRASHES, 1),
                from(Scenario.settled()).with(ELECTIONS, 0).with(CHANGES, 2),
                from(Scenario.contested()).with(ELECTIONS, 0).with(COMMANDS, 1).with(CRASHES, 1),
                from(Scenario.differingLogs()).with(WRITES, 2).with(CRASHES, 1),
                from(Scenario.figure8()).with(ELECTIONS, 2),
                from(Scenario.joint()).with(ELECTIONS, 2),
                from(Scenario.joint()).with(CHANGES, 1).with(SNAPSHOTS, 1),
                from(Scenario.growing()).with(ELECTIONS, 0).with(CHANGES, 1),
                from(Scenario.snapshot()).with(WRITES, 1).with(CRASHES, 1).with(SNAPSHOTS, 1),
                from(Scenario.damagedLog()).with(WRITES, 1).with(CRASHES, 1));
    }

    @Override
    public String toString() {
        return scenario + " (" + bounds + ")";
    }
}
