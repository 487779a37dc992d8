package io.github.reactiveraft.benchmarks.cluster;

import io.github.reactiveraft.benchmarks.probe.Words;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/** The groups in a {@link Cluster} of hosts. */
public final class Groups {

    /** The number of initial hosts, and of the replicas of each group. */
    public static final int HOST_COUNT = 3;

    private static final Duration LEADER_POLL = Duration.ofMillis(50);
    private static final Duration REPLICA_POLL = Duration.ofMillis(200);

    private final Cluster cluster;
    private int groupCount;

    /** @param cluster has no groups yet */
    public Groups(Cluster cluster) {
        this.cluster = cluster;
    }

    /** The hosts and their clients. */
    public Cluster cluster() {
        return cluster;
    }

    /** Adds groups until there are so many, and returns their names once all are led and all replicas are ready. */
    public Set<String> growTo(int count) {
        groupCount = count;
        cluster.askAll(Words.of("open").with("count", count));
        order(Words.of("create").with("count", count));
        IntStream.range(0, HOST_COUNT).forEach(this::awaitReplicas);
        return awaitLeaders().keySet();
    }

    /** Waits until every group is led, and returns the terms by group. */
    public Map<String, Long> awaitLeaders() {
        Map<String, Long> terms = new TreeMap<>();
        awaitAll("groups to be led", LEADER_POLL, () -> {
            terms.clear();
            cluster.askAll(Words.of("leaders?"))
                    .forEach(led ->
                            led.values().forEach((group, term) -> terms.merge(group, Long.valueOf(term), Math::max)));
            return terms.size();
        });
        return terms;
    }

    /** The groups that each running host leads. */
    public List<List<String>> ledGroups() {
        return cluster.askAll(Words.of("leaders?")).stream()
                .map(led -> List.copyOf(led.values().keySet()))
                .toList();
    }

    /** The number of ready replicas on each running host. */
    public List<Integer> replicaCounts() {
        return cluster.askAll(Words.of("replicas?")).stream()
                .map(replicas -> replicas.count("ready"))
                .toList();
    }

    /** Resumes balancing and waits for its end, if the system balances its groups. */
    public void balance() {
        order(Words.of("balance"));
    }

    /** Pauses balancing, if the system balances its groups. */
    public void pauseBalancing() {
        order(Words.of("pause"));
    }

    /** Restarts a killed host, and waits until it has a ready replica of every group. */
    public void restart(int host) {
        cluster.restart(host);
        cluster.ask(host, "open count=" + groupCount);
        awaitReplicas(host);
    }

    /** Adds all hosts but the initial ones, and waits for the balance. */
    public void addNewHosts() {
        String addresses = String.join(",", cluster.newAddresses());
        order(Words.of("add").with("first", HOST_COUNT).with("addresses", addresses));
        balance();
    }

    /** Drains, removes and kills all hosts but the initial ones, and waits for the balance. */
    public void removeNewHosts() {
        int count = cluster.newAddresses().size();
        order(Words.of("remove").with("first", HOST_COUNT).with("count", count));
        IntStream.range(HOST_COUNT, HOST_COUNT + count).forEach(cluster::kill);
        balance();
    }

    private void awaitReplicas(int host) {
        awaitAll(
                "replicas of a host to be ready",
                REPLICA_POLL,
                () -> cluster.ask(host, "replicas?").number("ready"));
    }

    private void awaitAll(String what, Duration poll, LongSupplier counter) {
        cluster.await(
                () -> groupCount + " " + what + ", but has " + counter.getAsLong(),
                poll,
                () -> counter.getAsLong() >= groupCount);
    }

    private void order(Words order) {
        cluster.client().process().ask(order);
    }
}
