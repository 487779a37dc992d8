package io.github.reactiveraft.core.host.internal.replica;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.core.host.internal.plan.ClusterView;
import java.util.ArrayList;
import java.util.List;

/**
 * Limits the elections on a host. Hundreds at once would outlast their timeouts, and so repeat their requests and split
 * their votes. The timers of the others are slowed down. All hosts go by the numbers of the groups, so they prefer the
 * same ones. On the host's loop only.
 */
public final class ElectionLimit {

    private static final int MAX_ELECTIONS = 64;

    private ElectionLimit() {}

    /**
     * A replica also waits while too few others of its group run, because its attempts would only delay their start.
     * Overdue elections come last, so that groups which cannot elect a leader do not hold up the others.
     */
    public static void apply(List<HostedReplica> replicas, ClusterView cluster) {
        int count = 0;
        List<IdleTracker> overdue = new ArrayList<>();
        for (HostedReplica replica : replicas) {
            IdleTracker idle = replica.idle();
            if (!idle.needsElection()) {
                idle.slowDown(false);
            } else if (replica.view().leader() == null && !replica.hasMajority(cluster)) {
                idle.slowDown(true);
            } else if (idle.isElectionOverdue()) {
                overdue.add(idle);
            } else {
                idle.slowDown(++count > MAX_ELECTIONS);
            }
        }
        for (IdleTracker idle : overdue) {
            idle.slowDown(++count > MAX_ELECTIONS);
        }
    }

    /** The connection of a host has ended, so the groups that it led need new leaders. */
    public static void replace(NodeId host, List<HostedReplica> replicas) {
        int count = 0;
        for (HostedReplica replica : replicas) {
            count += replica.idle().gone(host, count >= MAX_ELECTIONS) ? 1 : 0;
        }
    }
}
