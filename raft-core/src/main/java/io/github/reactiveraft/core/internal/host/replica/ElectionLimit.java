package io.github.reactiveraft.core.internal.host.replica;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.core.internal.host.plan.ClusterView;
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
     */
    public static void apply(List<HostedReplica> replicas, ClusterView cluster) {
        int count = 0;
        for (HostedReplica replica : replicas) {
            boolean mustWait = false;
            if (replica.idle().needsElection()) {
                boolean lacksMajority = replica.view().leader() == null && !replica.hasMajority(cluster);
                count += lacksMajority ? 0 : 1;
                mustWait = lacksMajority || count > MAX_ELECTIONS;
            }
            replica.idle().slowDown(mustWait);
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
