/**
 * Runs in which an operator makes mistakes, so that several clusters of one name come and go on one network. A run has
 * rounds: {@code Mistakes} does the damage, {@code Repairs} does what the manual says, and {@code MistakeRun} checks in
 * between that what is healthy serves. {@code IdentityChecks} and the {@code Workload} watch all the time.
 */
@NullMarked
package io.github.reactiveraft.test.chaos.mistakes;

import org.jspecify.annotations.NullMarked;
