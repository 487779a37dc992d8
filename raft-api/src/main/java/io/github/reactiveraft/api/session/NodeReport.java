package io.github.reactiveraft.api.session;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.Diagnosis;
import io.github.reactiveraft.api.Diagnosis.Cause;
import io.github.reactiveraft.api.LeaderChange;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.spi.ClientGateway;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** What a node tells a client about itself, so that the client can choose its cluster. Immutable. */
public final class NodeReport {

    private static final String NO_ID = "-";
    private static final String MEMBER = "member";
    private static final String GROUP = "group=";
    private static final String LED = "led";
    private static final String RESTORED = "restored";

    private final String address;
    private final String node;
    private final @Nullable ClusterId clusterId;
    private final int voterCount;
    private final OptionalLong groupNumber;
    private final List<String> flags;

    private NodeReport(String address, String node, @Nullable ClusterId clusterId, int voterCount, List<String> flags) {
        this.address = address;
        this.node = node;
        this.clusterId = clusterId;
        this.voterCount = voterCount;
        this.groupNumber = flags.stream()
                .filter(flag -> flag.startsWith(GROUP))
                .mapToLong(flag -> Long.parseLong(flag.substring(GROUP.length())))
                .findFirst();
        this.flags = flags.stream().filter(flag -> !flag.isEmpty()).toList();
    }

    /** The report of a node in this process. Its address is its name. */
    public static Mono<NodeReport> of(NodeId node, ClientGateway gateway) {
        return Mono.defer(gateway::diagnose)
                .map(found -> !isOutsider(node, found))
                // A gateway need not serve diagnoses.
                .onErrorReturn(RaftException.Unavailable.class, true)
                .map(isAdded -> of(node, gateway, isAdded));
    }

    /** A member may name these causes too, about another node. */
    private static boolean isOutsider(NodeId node, Diagnosis found) {
        return (found.cause() == Cause.NOT_ADDED || found.cause() == Cause.REMOVED)
                && found.members().contains(node);
    }

    private static NodeReport of(NodeId node, ClientGateway gateway, boolean isAdded) {
        Optional<LeaderChange> leader = present(gateway.leaders());
        ClusterId id = clusterIdOf(gateway);
        // A client must not take a cluster that is about to get its id for one that runs without an id.
        boolean isEmpty = id == null
                && (gateway.isBootstrapping()
                        || leader.filter(now -> now.term() == 0).isPresent());
        boolean isRestored =
                gateway.clusterIdentity().filter(ClusterIdentity::isRestored).isPresent();
        // Clients recognise a host without a replica by a count of 0.
        boolean hasNoReplica =
                gateway.groupNumber().isPresent() && gateway.clusterIdentity().isEmpty();
        int voterCount = present(gateway.knownMembers())
                .filter(members -> !hasNoReplica)
                .map(members -> members.voters().size())
                .orElse(0);
        List<String> flags = List.of(
                isAdded && !isEmpty ? MEMBER : "",
                hasLeader(gateway) && !isEmpty ? LED : "",
                isRestored ? RESTORED : "",
                gateway.groupNumber().isPresent()
                        ? GROUP + gateway.groupNumber().getAsLong()
                        : "");
        return new NodeReport(node.value(), node.value(), id, voterCount, flags);
    }

    /** The report of a node that tells nothing but its leader. */
    public static NodeReport ofLeader(String address, LeaderChange change) {
        List<String> flags =
                List.of(change.term() > 0 ? MEMBER : "", change.leader().isPresent() ? LED : "");
        return new NodeReport(address, address, null, 0, flags);
    }

    /**
     * Reads what {@link #toString} writes, and ignores flags of later releases.
     *
     * @param address where the client has reached the node
     * @throws IllegalArgumentException if the text is malformed
     */
    public static NodeReport parse(String address, String text) {
        List<String> words = List.of(text.split(" ", -1));
        if (words.size() < 3) {
            throw new IllegalArgumentException("A node's report has 3 or more words, but is '" + text + "'");
        }
        ClusterId id = words.get(1).equals(NO_ID) ? null : ClusterId.parse(words.get(1));
        return new NodeReport(
                address, words.get(0), id, Integer.parseInt(words.get(2)), words.subList(3, words.size()));
    }

    /** The cluster id of a node in this process at this moment; null if it has none. */
    public static @Nullable ClusterId clusterIdOf(ClientGateway gateway) {
        return present(gateway.clusterIds()).orElse(null);
    }

    /** Whether a node in this process knows a leader at this moment. */
    public static boolean hasLeader(ClientGateway gateway) {
        return present(gateway.leaders()).flatMap(LeaderChange::leader).isPresent();
    }

    /** What a stream tells during the subscription. A node that has ended tells nothing. */
    private static <T> Optional<T> present(Flux<T> values) {
        AtomicReference<@Nullable T> latest = new AtomicReference<>();
        values.onErrorComplete(RaftException.class).subscribe(latest::set).dispose();
        return Optional.ofNullable(latest.get());
    }

    /** Where the client has reached the node. */
    public String address() {
        return address;
    }

    /** The node's name, or its address if it does not tell its name. */
    public String node() {
        return node;
    }

    /** Null if the node knows no id. */
    public @Nullable ClusterId clusterId() {
        return clusterId;
    }

    /** False for a node that is empty, waits to be added, or was removed. */
    public boolean isMember() {
        return flags.contains(MEMBER);
    }

    /** Whether the node knows a leader. */
    public boolean hasLeader() {
        return flags.contains(LED);
    }

    boolean isRestored() {
        return flags.contains(RESTORED);
    }

    /**
     * Whether this is of a later group of the same hosts. The numbers of other clusters are random, and so far away.
     */
    boolean succeeds(NodeReport other) {
        long distance = groupNumber.orElse(0) - other.groupNumber.orElse(0);
        return groupNumber.isPresent()
                && other.groupNumber.isPresent()
                && distance > 0
                && distance <= Integer.MAX_VALUE;
    }

    public boolean isOfHostWithoutReplica() {
        return groupNumber.isPresent() && voterCount == 0;
    }

    /** 0 if the node does not tell. */
    int voterCount() {
        return voterCount;
    }

    /** The name, the id or a dash, the number of voters, and flags; separated by spaces. */
    @Override
    public String toString() {
        String start = node + " " + (clusterId == null ? NO_ID : clusterId) + " " + voterCount;
        return flags.isEmpty() ? start : start + " " + String.join(" ", flags);
    }
}
