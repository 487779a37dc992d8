/**
 * Runs and administers many Raft groups in one cluster. A <em>group</em> is one replicated log with its state machine.
 * A <em>host</em> runs replicas of many groups in one process. A <em>kind</em> is the name under which a state machine
 * is registered on the hosts. The <em>catalog</em> is a built-in group that records the hosts, the groups and where
 * their replicas are.
 *
 * <p>Begin with {@link io.github.reactiveraft.api.host.RaftHost}, and create groups with
 * {@link io.github.reactiveraft.api.host.HostAdmin}.
 */
@NullMarked
package io.github.reactiveraft.api.host;

import org.jspecify.annotations.NullMarked;
