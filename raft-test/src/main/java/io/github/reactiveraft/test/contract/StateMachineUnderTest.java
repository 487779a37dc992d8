package io.github.reactiveraft.test.contract;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.github.reactiveraft.api.StateMachine;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** The state machine that a contract tests, with its commands and queries. */
interface StateMachineUnderTest<C, Q, R> {

    /** Creates the state machine to test. Every call must return a new instance. */
    StateMachine<C, Q, R> machine();

    /**
     * Commands of every kind, including rare and invalid ones. The stream may be endless: only the first
     * {@link #commandCount} are used.
     *
     * @param random use it for all random values, so that failures can be repeated
     */
    Stream<C> commands(RandomGenerator random);

    /** Returns the queries with which replicas are compared. Include every kind of query. */
    List<Q> queries();

    /** How many commands are applied; default 500. */
    default int commandCount() {
        return 500;
    }

    /** The seed for the commands; default 1. */
    default long commandSeed() {
        return 1;
    }

    /** The commands that are used. */
    static <C> List<C> commandsOf(StateMachineUnderTest<C, ?, ?> test) {
        List<C> commands = test.commands(new SplittableRandom(test.commandSeed()))
                .limit(test.commandCount())
                .toList();
        assertFalse(commands.isEmpty(), "commands() gives none");
        return commands;
    }
}
