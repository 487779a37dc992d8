package io.github.reactiveraft.spring;

import static io.github.reactiveraft.spring.StartChecks.checked;
import static io.github.reactiveraft.spring.StartChecks.require;
import static io.github.reactiveraft.spring.TypedValues.items;
import static io.github.reactiveraft.spring.TypedValues.text;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.api.SessionPolicy;
import io.github.reactiveraft.core.RaftServer;
import io.github.reactiveraft.recipes.RecipeQuota;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.unit.DataSize;

/**
 * The properties {@code raft.*}. Not public, so that it can get more components.
 *
 * @param enabled Whether to start a node or a client.
 * @param cluster Name of the cluster, the same for all members and clients. It is stored with the data. Defaults to
 *     "raft", or to "recipes" without a state machine bean.
 * @param node Name of this node. Leave it out for a remote client.
 * @param members Initial members as name=host:port, the same on all of them. For a node that joins: itself and some
 *     members.
 * @param directory Directory for the log and the snapshots of this node.
 * @param listen Address to listen on, as host:port. Defaults to the address of this node in raft.members.
 * @param join Whether the node waits to be added to a running cluster, instead of bootstrapping one.
 * @param strictBootstrap Whether a new cluster is bootstrapped only when all of raft.members answer and are empty.
 * @param maxFeatureLevel Highest feature level to switch on, so that an upgrade can be rolled back. Level 0 is release
 *     0.2; level 1 gives the cluster its id. Defaults to no limit.
 * @param readmitEmptyMembers Whether a member that comes back without its data is re-added.
 * @param seeds Addresses of members, as host:port. They make the application a remote client.
 * @param clusterId Id of the only cluster that a remote client works with. Without it, the client follows a cluster
 *     that replaces the first one.
 * @param patience How long a command or a read waits for a leader.
 * @param token Bearer token of a remote client. Needs an SSL bundle.
 * @param tokens Bearer tokens that this node accepts, by the name of the client. Needs an SSL bundle.
 */
@ConfigurationProperties(prefix = "raft", ignoreUnknownFields = false)
record RaftProperties(
        @DefaultValue("true") Boolean enabled,
        @Nullable String cluster,
        @Nullable String node,
        @DefaultValue List<String> members,
        @Nullable String directory,
        @Nullable String listen,
        @DefaultValue("false") Boolean join,
        @DefaultValue("false") Boolean strictBootstrap,
        @Nullable Integer maxFeatureLevel,
        @DefaultValue("false") Boolean readmitEmptyMembers,
        @DefaultValue List<String> seeds,
        @Nullable String clusterId,
        @DefaultValue("10s") Duration patience,
        @Nullable String token,
        @DefaultValue Map<String, String> tokens,
        @DefaultValue Timing timing,
        @DefaultValue Ssl ssl,
        @DefaultValue RecipeOptions recipes) {

    /** The default of raft-server, too. */
    private static final String RECIPES_CLUSTER = "recipes";

    RaftProperties {
        cluster = text(cluster);
        node = text(node);
        members = items(members);
        directory = text(directory) == null ? null : directory;
        listen = text(listen);
        seeds = items(seeds);
        clusterId = text(clusterId);
        token = text(token);
    }

    /**
     * Elections and heartbeats.
     *
     * @param heartbeat Longest time in which a leader sends a follower nothing.
     * @param electionTimeoutMin Shortest time without a leader before a follower starts an election.
     * @param electionTimeoutMax Longest time without a leader before a follower starts an election.
     */
    record Timing(
            @DefaultValue("100ms") Duration heartbeat,
            @DefaultValue("500ms") Duration electionTimeoutMin,
            @DefaultValue("1s") Duration electionTimeoutMax) {}

    /**
     * TLS.
     *
     * @param bundle Name of the SSL bundle for TLS with members and clients.
     */
    record Ssl(@Nullable String bundle) {

        Ssl {
            bundle = text(bundle);
        }
    }

    /**
     * The bean of the recipes.
     *
     * @param sessionTimeout How long the locks and leases of this application outlast it, if it is killed or cut off.
     * @param quota How much data a member lets the recipes hold. The least quota of all members applies. Defaults to
     *     256MB.
     * @param seeds Addresses of another cluster that runs the recipes, for an application with its own state machine.
     * @param cluster Name of the cluster at raft.recipes.seeds.
     * @param clusterId Id that the cluster at raft.recipes.seeds must have.
     * @param sslBundle Name of the SSL bundle for raft.recipes.seeds. Defaults to raft.ssl.bundle.
     * @param token Bearer token for raft.recipes.seeds.
     */
    record RecipeOptions(
            @DefaultValue("10s") Duration sessionTimeout,
            @Nullable DataSize quota,
            @DefaultValue List<String> seeds,
            @DefaultValue(RECIPES_CLUSTER) String cluster,
            @Nullable String clusterId,
            @Nullable String sslBundle,
            @Nullable String token) {

        RecipeOptions {
            seeds = items(seeds);
            cluster = Objects.requireNonNullElse(text(cluster), RECIPES_CLUSTER);
            clusterId = text(clusterId);
            sslBundle = text(sslBundle);
            token = text(token);
        }
    }

    /** The defaults differ, so that a node refuses its directory if a state machine bean appears or goes missing. */
    String clusterOf(MachineBean machine) {
        return Objects.requireNonNullElse(cluster, machine.runsRecipes() ? RECIPES_CLUSTER : "raft");
    }

    SortedMap<NodeId, String> addresses() {
        SortedMap<NodeId, String> addresses = new TreeMap<>();
        for (String member : members) {
            String[] parts = member.split("=", 2);
            require(parts.length == 2, "raft.members has '" + member + "'", "Write name=host:port");
            NodeId id = checked("raft.members", () -> NodeId.of(parts[0]));
            String address = TypedValues.address("raft.members", parts[1]);
            require(
                    !addresses.containsKey(id) && !addresses.containsValue(address),
                    "raft.members repeats the name or the address of " + member,
                    "Give each member its own");
            addresses.put(id, address);
        }
        return addresses;
    }

    /** The quota of a member of the recipes. */
    RecipeQuota quota() {
        DataSize size = recipes.quota;
        return size == null
                ? RecipeQuota.defaults()
                : checked("raft.recipes.quota", () -> RecipeQuota.ofBytes(size.toBytes()));
    }

    /** Sets what real and simulated nodes have in common. */
    void tune(RaftSettings.Spec spec) {
        checked(
                "raft.timing",
                () -> spec.timing(timing.heartbeat, timing.electionTimeoutMin, timing.electionTimeoutMax));
        spec.sessions(checked("raft.patience", () -> SessionPolicy.defaults().withPatience(patience)));
        if (readmitEmptyMembers) {
            spec.readmitEmptyMembers();
        }
    }

    /** Sets how a real node bootstraps its cluster, and which features it switches on. */
    RaftServer<?, ?, ?> configure(RaftServer<?, ?, ?> server) {
        Integer level = maxFeatureLevel;
        RaftServer<?, ?, ?> limited =
                level == null ? server : checked("raft.max-feature-level", () -> server.maxFeatureLevel(level));
        return strictBootstrap ? limited.strictBootstrap() : limited;
    }

    /** Without the tokens. */
    @Override
    public String toString() {
        return "The properties raft.*";
    }
}
