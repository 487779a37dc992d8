/**
 * The event loop of a node: one thread on which the core takes its steps. Also the published status, and tools for
 * streams and delays on the loop, which all other parts use. Internal.
 */
@NullMarked
package io.github.reactiveraft.core.runtime.internal.loop;

import org.jspecify.annotations.NullMarked;
