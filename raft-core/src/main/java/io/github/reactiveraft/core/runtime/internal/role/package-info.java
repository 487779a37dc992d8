/**
 * Roles as streams: election timer and vote round, and for a leader replication to each peer and check-quorum.
 * {@code RoleFlows} switches between them. Errors here may cost time, but never data. Internal.
 */
@NullMarked
package io.github.reactiveraft.core.runtime.internal.role;

import org.jspecify.annotations.NullMarked;
