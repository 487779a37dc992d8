/**
 * The project's own laboratory: planted bugs, patches in {@code src/test/mutants}. Each breaks a rule of the production
 * code on purpose. The tests must find it, or they would not find the real one either.
 */
@NullMarked
package io.github.reactiveraft.test.mutants;

import org.jspecify.annotations.NullMarked;
