/**
 * Wires the parts of a node together, starts and stops them, and carries out the effects of the core. It may use every
 * other package of the runtime, and only {@code RunningNode} uses it. Internal.
 */
@NullMarked
package io.github.reactiveraft.core.runtime.internal.node;

import org.jspecify.annotations.NullMarked;
