package io.github.reactiveraft.spring;

import static io.github.reactiveraft.spring.PropertyParsers.items;
import static io.github.reactiveraft.spring.PropertyParsers.text;
import static io.github.reactiveraft.spring.StartFailureTranslator.checked;

import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.recipes.RecipeQuota;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.unit.DataSize;

/**
 * The properties {@code raft.*}, except most of those that {@link NodeProperties} reads. Not public, so that it can get
 * more components.
 *
 * @param enabled Whether to start a node or a client.
 * @param cluster Name of the cluster, the same for all members and clients. It is stored with the data. Defaults to the
 *     name of the service, to "raft" with a state machine bean, and to "recipes" with neither. On hosts, it defaults to
 *     the name in the directory, or else to "hosts".
 * @param service Name of the service that a remote client calls. It gives an application without a Service bean a
 *     ServiceClient.
 * @param node Name of this node. Leave it out for a remote client, or for a cluster of one on this machine.
 * @param members Initial members as name=host:port, the same on all of them. For a node that joins: itself and some
 *     members.
 * @param seeds Addresses of members, as host:port. They make the application a remote client.
 * @param clusterId Id of the only cluster that a remote client works with. Without it, the client follows a cluster
 *     that replaces the first one.
 * @param patience The older name of raft.timeout.
 * @param token Bearer token of a remote client. Needs an SSL bundle.
 * @param tokens Bearer tokens that this node accepts, by the name of the client. Needs an SSL bundle.
 */
@ConfigurationProperties(prefix = "raft", ignoreUnknownFields = false)
record RaftProperties(
        @DefaultValue("true") Boolean enabled,
        @Nullable String cluster,
        @Nullable String service,
        @Nullable String node,
        @DefaultValue List<String> members,

        @DefaultValue List<String> seeds,
        @Nullable String clusterId,
        @Nullable Duration patience,
        @Nullable String token,
        @DefaultValue Map<String, String> tokens,
        @DefaultValue Timing timing,
        @DefaultValue Ssl ssl,
        @DefaultValue Web web,
        @DefaultValue Hosting hosting,
        @DefaultValue RecipeOptions recipes) {

    /** The default of raft-server, too. */
    private static final String RECIPES_CLUSTER = "recipes";

    RaftProperties {
        cluster = text(cluster);
        node = text(node);

        seeds = items(seeds);
        clusterId = text(clusterId);
        token = text(token);
    }

    /**
     * The older names for elections and heartbeats.
     *
     * @param heartbeat Longest time in which a leader sends a follower nothing.
     * @param electionTimeoutMin Shortest time without a leader before a follower starts an election.
     * @param electionTimeoutMax Longest time without a leader before a follower starts an election.
     */
    record Timing(
            @Nullable Duration heartbeat,
            @Nullable Duration electionTimeoutMin,
            @Nullable Duration electionTimeoutMax) {}

    /**
     * Several groups in one cluster.
     *
     * @param enabled Whether the members are hosts, which run all Service beans, the StateMachine bean and the recipes.
     *     Single nodes keep their data when all of them are restarted with it. Remote clients of hosts need it, too.
     * @param replicas Number of replicas of a group that is created. By default, each group has one on each host, up to
     *     3.
     * @param recipes Whether the hosts run the recipes.
     */
    record Hosting(
            @DefaultValue("false") Boolean enabled,
            @Nullable Integer replicas,
            @DefaultValue("true") Boolean recipes) {

        Hosting {
            if (replicas != null && (replicas < 1 || replicas > GroupSpec.MAX_REPLICAS)) {
                throw new IllegalArgumentException(
                        "raft.hosting.replicas takes 1 to " + GroupSpec.MAX_REPLICAS + ", but is " + replicas);
            }
        }
    }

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
     * What the starter adds to the controllers of an application with a service.
     *
     * @param problemDetails Whether to answer the errors of the service with problem details.
     * @param requestBodies Whether to read commands and queries from request bodies as the service reads them.
     * @param idempotencyKeys Whether commands get their keys from the header Idempotency-Key. If a key cannot be used,
     *     auto runs the command without it and warns, and strict refuses it.
     * @param writeLegacyKeys Whether the outcome of a guest's request is also kept under the keys that older instances
     *     of the application look for, although the cluster has switched to feature level 4.
     * @param unsafeUnmaskedJson Whether streams and refusals have the service's form in every field. They then leave
     *     out only what Jackson ignores, and show what its serializers, filters and views would hide.
     */
    record Web(
            @DefaultValue("true") Boolean problemDetails,
            @DefaultValue("true") Boolean requestBodies,
            @DefaultValue("auto") KeyMode idempotencyKeys,
            @DefaultValue("false") Boolean writeLegacyKeys,
            @DefaultValue("false") Boolean unsafeUnmaskedJson) {}

    enum KeyMode {
        AUTO,
        STRICT,
        OFF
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
    String clusterOf(StateMachineBeanFinder machine) {
        if (machine.isHosting()) {
            // Services come and go, so the name cannot depend on them.
            return Objects.requireNonNullElse(cluster, "hosts");
        }
        String byDefault = machine.serviceName().orElse(machine.runsRecipes() ? RECIPES_CLUSTER : "raft");
        return Objects.requireNonNullElse(cluster, byDefault);
    }

    /** The quota of a member of the recipes. */
    RecipeQuota quota() {
        DataSize size = recipes.quota;
        return size == null
                ? RecipeQuota.defaults()
                : checked("raft.recipes.quota", () -> RecipeQuota.ofBytes(size.toBytes()));
    }

    /** Without the tokens. */
    @Override
    public String toString() {
        return "The properties raft.*";
    }
}
