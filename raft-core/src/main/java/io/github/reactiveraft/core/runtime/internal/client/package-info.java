/**
 * What clients ask of a node: commands, reads and watches, of its own process and of others. It is admitted, batched,
 * forwarded to the leader, and answered here. Internal.
 */
@NullMarked
package io.github.reactiveraft.core.runtime.internal.client;

import org.jspecify.annotations.NullMarked;
