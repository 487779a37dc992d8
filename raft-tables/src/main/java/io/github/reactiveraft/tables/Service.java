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
import java.util.stream.IntStream;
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
 *         .command(Add.class, (add, tx) -> tx.put(TOTALS, add.name(), tx.get(TOTALS, add.name()).orElse(0L) + add.delta()))
 *         .build();
 * }</pre>
 */
public final class Service {

    private final Definition definition;

    Service(Definition definition) {
        this.definition = definition;
    }

    /** The name is stored with the data, so that no other service starts on it. */
    public static ServiceBuilder named(String name) {
        return new ServiceBuilder(name);
    }

    public String name() {
        return definition.name();
    }

    /**
     * A new, empty state machine. Each start of a node needs its own. It takes the keys of all shards, as in a test.
     */
    public StateMachine<ServiceMessage, ServiceMessage, ServiceMessage> machine() {
        return new ServiceMachine(definition, CommandReplay::apply);
    }

    /**
     * A new, empty state machine for a replica on a host. It refuses the keys and the data of other shards.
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
     * The shard, from 0, that has this value of a shard key. It is the same in all releases.
     *
     * @throws IllegalArgumentException if the value cannot be a key
     */
    public int shardOf(Object key) {
        return ShardKey.shardOfKey(key, shards());
    }

    /**
     * The groups to create on hosts. Both their name and their kind are the service's name.
     *
     * @throws IllegalArgumentException if no group can have that name; see {@link GroupSpec#requireName}
     */
    public GroupSpec groupSpec() {
        return groupSpec(name());
    }

    /** Like {@link #groupSpec()}, for an instance of the service with a name of its own, such as a tenant's. */
    public GroupSpec groupSpec(String name) {
        return GroupSpec.of(name, name()).withShards(shards());
    }

    /**
     * A client of the groups of {@link #groupSpec()}. Keep it: it has a session with each until it is
     * {@link ServiceClient#close closed}, or the hosts' client is.
     */
    public ServiceClient client(HostClient hosts) {
        return client(hosts, name());
    }

    /** A client of the groups of {@link #groupSpec(String)}. */
    public ServiceClient client(HostClient hosts, String name) {
        return client(hosts, name, ServiceClient.defaultTimers());
    }

    /** A client that measures pauses and leases on this scheduler, such as that of a simulation. */
    public ServiceClient client(HostClient hosts, String name, Scheduler timers) {
        List<String> groups = groupSpec(name).groupNames();
        List<Calls> calls = IntStream.range(0, shards())
                .mapToObj(shard -> new Calls(
                        hosts.group(groups.get(shard), ServiceMessage.codecs()),
                        timers,
                        shards() == 1 ? "" : "-s" + shard))
                .toList();
        return new ServiceClient(ShardRouter.owning(calls, definition.sharding()));
    }

    /**
     * The elements of this release's schema with their descriptions, such as {@code Seat.price} and {@code int}. The
     * {@link ServiceBuilder#retire retired} ones are left out.
     */
    public SortedMap<String, String> schema() {
        return definition.wanted();
    }
}
