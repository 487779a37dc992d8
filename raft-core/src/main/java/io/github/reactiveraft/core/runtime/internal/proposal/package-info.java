/** How a leader admits, checks and queues commands, proposes them to the core, and gives each its outcome. Internal. */
@NullMarked
package io.github.reactiveraft.core.runtime.internal.proposal;

import org.jspecify.annotations.NullMarked;
