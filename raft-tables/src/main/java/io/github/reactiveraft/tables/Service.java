package io.github.reactiveraft.tables;

import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.host.GroupId;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.api.host.HostClient;
import io.github.reactiveraft.tables.internal.client.Calls;
import io.github.reactiveraft.tables.internal.client.ShardRouter;
import io.github.reactiveraft.tables.internal.compat.CommandReplay;
import io.github.reactiveraft.tables.internal.json.ShardKey;
import io.github.reactiveraft.tables.internal.machine.ServiceMachine;
import io.github.reactiveraft.tables.internal.schema.Definition;
import java.util.List;
import java.util.SortedMap;
import reactor.core.scheduler.Scheduler;

/**
 * A replicated service: tables, and the handlers of the commands and queries that work on them. The framework owns the
 * state, so there are no codecs or snapshots to write. A service is immutable, and holds no rows itself.
 *
 * <pre>{@code
 * record Add(String name, long delta) implements Command<Long> {}
 *
 * static final Table<String, Long> TOTALS = Table.of("totals", String.class, Long.class);
 *
 * static final Service TALLY = Service.named("tally")
 *         .table(TOTALS)
 *         .command(Add.class, (add, tx) ->
 *                 tx.put(TOTALS, add.name(), tx.get(TOTALS, add.name()).orElse(0L) + add.delta()))
 *         .build();
 * }</pre>
 *
 * <p>A node runs it with {@link #machine}. In a test, that is {@code RaftCluster.simulated(TALLY::machine)}.
 */
public final class Service {

    private final Definition definition;

    Service(Definition definition) {
        this.definition = definition;
    }

    /**
     * Starts to build a service with the given name. The name is stored with the data, so that no other service starts
     * on it.
     */
    public static ServiceBuilder named(String name) {
        return new ServiceBuilder(name);
    }

    /** The name that was passed to {@link #named}. */
    public String name() {
        return definition.name();
    }

    /**
     * Creates an empty state machine that runs this service on a node. Each start of a node needs a new one. If the
     * service has shards, this state machine accepts the keys of all of them, which is useful in tests.
     */
    public StateMachine<ServiceMessage, ServiceMessage, ServiceMessage> machine() {
        return new ServiceMachine(definition, CommandReplay::apply);
    }

    /**
     * Creates an empty state machine for a replica on a host. It refuses the keys and the data of other shards.
     *
     * @throws IllegalArgumentException if the group was created with another number of shards
     */
    public StateMachine<ServiceMessage, ServiceMessage, ServiceMessage> machineFor(GroupId group) {
        if (group.shards() != shards()) {
            throw new IllegalArgumentException("The service '" + name() + "' declares shards(" + shards()
                    + "), but the group " + group.name() + " was created with " + group.shards()
                    + ". The number cannot be changed: run a release with shards(" + group.shards() + ")");
        }
        return new ServiceMachine(definition.inGroup(group), CommandReplay::apply);
    }

    /** The number of {@link ServiceBuilder#shards}; 1 if none are declared. */
    public int shards() {
        return definition.sharding().count();
    }

    /**
     * Returns the number of the shard, from 0, that owns the given value of a shard key. The mapping is the same in all
     * releases.
     *
     * @throws IllegalArgumentException if the value cannot be a key
     */
    public int shardOf(Object key) {
        return ShardKey.shardOfKey(key, shards());
    }

    /**
     * Describes the groups that run this service on hosts, for
     * {@link io.github.reactiveraft.api.host.HostAdmin#createGroup}. The service's name is used as both their name and
     * their kind.
     *
     * @throws IllegalArgumentException if no group can have that name; see {@link GroupSpec#requireName}
     */
    public GroupSpec groupSpec() {
        return groupSpec(name());
    }

    /**
     * Describes the groups of a separately named instance of this service, such as one for each tenant. Their kind is
     * the service's name; see {@link #groupSpec()}.
     */
    public GroupSpec groupSpec(String name) {
        return GroupSpec.of(name, name()).withShards(shards());
    }

    /**
     * Creates a client for this service on hosts, whose groups were created from {@link #groupSpec()}. Reuse the
     * client: it keeps a session with each shard until you {@link ServiceClient#close close} it or the given
     * {@link HostClient}.
     */
    public ServiceClient client(HostClient hosts) {
        return client(hosts, name());
    }

    /**
     * Creates a client for the instance of this service that was created from {@link #groupSpec(String)} with the given
     * name.
     */
    public ServiceClient client(HostClient hosts, String name) {
        return client(hosts, name, ServiceClient.defaultTimers());
    }

    /**
     * Creates a client for a named instance of this service, and times its retry delays and leases on the given
     * scheduler, such as that of a simulation.
     */
    public ServiceClient client(HostClient hosts, String name, Scheduler timers) {
        List<Calls> calls = Calls.ofShards(
                groupSpec(name).groupNames().stream()
                        .map(group -> hosts.group(group, ServiceMessage.codecs()))
                        .toList(),
                timers,
                definition.sharding().keysHoldAcrossShards());
        return new ServiceClient(ShardRouter.owning(calls, definition.sharding()));
    }

    /**
     * Returns the schema that this service declares, as a map from the name of each element to its description, such as
     * from {@code Seat.price} to {@code int}. The {@link ServiceBuilder#retire retired} ones are left out.
     */
    public SortedMap<String, String> schema() {
        return definition.wanted();
    }
}
