/** The meters of a node, for Micrometer. */
@NullMarked
package io.github.reactiveraft.micrometer;

import org.jspecify.annotations.NullMarked;
