/** The simulator's own tests: time, schedulers, network and clusters, each alone. */
@NullMarked
package io.github.reactiveraft.test.sim;

import org.jspecify.annotations.NullMarked;
