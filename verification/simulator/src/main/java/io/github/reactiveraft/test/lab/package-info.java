/**
 * The project's own laboratory: the scenarios of the MIT 6.824 labs in virtual time, with the same steps, pass criteria
 * and limits for time, messages and bytes. Each runs with many seeds, and all safety rules are checked at every step.
 */
@NullMarked
package io.github.reactiveraft.test.lab;

import org.jspecify.annotations.NullMarked;
