/**
 * Requests to other members, with time limits and retries. Beside Raft's own messages, members compare how they were
 * bootstrapped, detect lost or outdated data, and replace entries that were lost to damage. Internal.
 */
@NullMarked
package io.github.reactiveraft.core.runtime.internal.peer;

import org.jspecify.annotations.NullMarked;
