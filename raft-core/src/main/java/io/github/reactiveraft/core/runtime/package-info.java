/**
 * The runtime of a node, which connects the protocol to timers, the transport and the storage. Applications use
 * {@code RunningNode} through the {@code RaftNode} interface; {@code NodeParts} and {@code StepObserver} are for test
 * kits. The subpackages are internal, and may change in any release.
 */
@NullMarked
package io.github.reactiveraft.core.runtime;

import org.jspecify.annotations.NullMarked;
