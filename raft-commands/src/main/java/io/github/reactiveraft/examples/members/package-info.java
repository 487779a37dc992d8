/**
 * Starts the members of a cluster, with any state machine. Shared by the server and the examples; the package keeps the
 * name that it was released with.
 */
@NullMarked
package io.github.reactiveraft.examples.members;

import org.jspecify.annotations.NullMarked;
