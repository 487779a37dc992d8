/**
 * The project's own laboratory as a program: runs many seeds, the labs or all crash points, or repeats one run. Starts
 * at {@link io.github.reactiveraft.test.cli.SimulatorApp}. Needs dependencies that are optional for the test kit:
 * picocli, Jackson and the transport.
 */
@NullMarked
package io.github.reactiveraft.test.cli;

import org.jspecify.annotations.NullMarked;
