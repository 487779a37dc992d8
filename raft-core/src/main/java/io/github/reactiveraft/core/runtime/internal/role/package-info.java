/**
 * The roles as streams. Begin with {@code RoleFlows}, which switches between them; then read {@code ElectionTimer},
 * {@code VoteRound} and {@code ReplicationPipeline}. Errors here may cost time, but never data. Internal.
 */
@NullMarked
package io.github.reactiveraft.core.runtime.internal.role;

import org.jspecify.annotations.NullMarked;
