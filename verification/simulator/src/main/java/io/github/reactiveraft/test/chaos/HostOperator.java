package io.github.reactiveraft.test.chaos;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.host.GroupId;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.api.host.HostAdmin;
import io.github.reactiveraft.api.host.Placement;
import io.github.reactiveraft.test.chaos.verdict.Finding;
import io.github.reactiveraft.test.sim.SimHost;
import io.github.reactiveraft.test.sim.SimHosts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.retry.Retry;

/** Creates, moves and deletes groups, and adds and removes hosts, whatever faults there are meanwhile. */
final class HostOperator {
    private static final Duration PAUSE = Duration.ofMillis(500);
    private static final Duration TIMEOUT = Duration.ofSeconds(15);
    private static final int BUSY_GROUP_COUNT = 3;

    final HostAdmin admin;

    /** Those of deleted groups, too. */
    final List<GroupWorkload> workloads = new ArrayList<>();

    private final HostMachines machines;
    private final SimHosts cluster;
    private final RandomGenerator random;
    private final RandomGenerator preferences;
    private final int groupCount;

    /** The groups that exist, unless they are being created or deleted. */
    private final List<GroupSpec> existing = new ArrayList<>();

    private final List<GroupSpec> absent = new ArrayList<>();
    private final Set<NodeId> drained = new TreeSet<>();
    private final Set<SimHost> changing = new LinkedHashSet<>();
    private final List<SimHost> wiped = new ArrayList<>();
    private int pendingCount;

    enum Action {
        CREATE,
        DELETE,
        RECREATE_WHILE_DOWN,
        MOVE,
        MOVE_TWICE,
        RESTART_GROUP,
        ADD_HOST,
        DRAIN,
        CANCEL_DRAIN,
        REMOVE_HOST
    }

    HostOperator(HostMachines machines, int groupCount) {
        this.machines = machines;
        this.groupCount = groupCount;
        cluster = machines.cluster;
        random = machines.random;
        preferences = cluster.simulation().random("preferences");
        admin = machines.client("operator").admin();
    }

    void createGroups() {
        for (int left = groupCount; left > 0; ) {
            int shards = random.nextInt(4) == 0 ? Math.min(left, random.nextInt(2, 7)) : 1;
            GroupSpec spec =
                    GroupSpec.of("g" + left, random.nextInt(3) == 0 ? HostMachines.BLOCKING : HostMachines.PLAIN);
            spawn(Action.CREATE, spec.name(), create(placed(spec.withShards(shards), machines.initialCount)));
            left -= shards;
        }
    }

    boolean isDone() {
        return pendingCount == 0;
    }

    List<GroupWorkload> live() {
        return workloads.stream()
                .filter(each -> !machines.deleted.contains(each.id))
                .toList();
    }

    void act() {
        Action action = machines.any(List.of(Action.values()));
        SimHost host = machines.any(cluster.hosts());
        switch (action) {
            case CREATE -> take(absent).ifPresent(spec -> spawn(action, spec, create(placed(spec))));
            case DELETE ->
                take(existing)
                        .ifPresent(spec -> spawn(action, spec, delete(spec).doOnSuccess(none -> absent.add(spec))));
            case RECREATE_WHILE_DOWN ->
                take(existing).ifPresent(spec -> {
                    machines.crash(host, false);
                    spawn(action, spec, delete(spec).then(create(placed(spec))));
                });
            case MOVE ->
                take(existing).map(this::placed).ifPresent(spec -> {
                    existing.add(spec);
                    spawn(action, spec, attempt(admin.moveGroup(spec)));
                });
            case MOVE_TWICE ->
                take(existing).ifPresent(spec -> {
                    existing.add(spec);
                    spawn(action, spec, moveTwice(spec));
                });
            case RESTART_GROUP -> restartFailed();
            default -> change(action, host);
        }
    }

    void restartFailed() {
        for (GroupId id : machines.failed) {
            // It is rejected if the group was deleted meanwhile.
            spawn(
                    Action.RESTART_GROUP,
                    id,
                    insist(admin.restartGroup(id.name().replaceFirst("[.].*", "")))
                            .onErrorComplete(RaftException.Rejected.class));
        }
        machines.failed.clear();
    }

    private void change(Action wanted, SimHost host) {
        NodeId id = host.id();
        Action action = cluster.catalog().checks().isOutside(id) ? Action.ADD_HOST : wanted;
        if (!changing.add(host)) {
            return;
        }
        Flux<Placement> drain = admin.drainHost(id).doOnSubscribe(begun -> drained.add(id));
        Publisher<?> call = switch (action) {
            case ADD_HOST -> admin.addHost(id, cluster.network().address(id)).next();
            case DRAIN -> drain;
            case CANCEL_DRAIN ->
                drain.take(Duration.ofMillis(random.nextLong(2_000)), machines.world)
                        .then(admin.cancelDrain(id));
            default ->
                drain.then(admin.removeHost(id)).publishOn(machines.world).doOnSuccess(none -> retire(host));
        };
        spawn(action, id, attempt(call).doOnSuccess(none -> changing.remove(host)));
    }

    /** Orders another move while the first one is under way. */
    private Mono<Void> moveTwice(GroupSpec spec) {
        List<String> hosts = new ArrayList<>(cluster.catalog().checks().membership().members().keySet().stream()
                .map(NodeId::value)
                .toList());
        while (hosts.size() > 3) {
            hosts.remove(machines.any(hosts));
        }
        GroupSpec first =
                hosts.size() == 3 ? spec.withLearners().ledBy().withHosts(hosts.toArray(String[]::new)) : placed(spec);
        return attempt(admin.moveGroup(first).take(Duration.ofMillis(random.nextLong(600)), machines.world))
                .then(attempt(admin.moveGroup(placed(spec))));
    }

    /**
     * A removed host runs on, or comes back empty with the same command line. Not all initial hosts do, because they
     * would rightly bootstrap a second cluster.
     */
    private void retire(SimHost host) {
        boolean leavesOne = cluster.hosts().subList(0, machines.initialCount).stream()
                .anyMatch(other -> !other.equals(host) && !wiped.contains(other));
        if (random.nextBoolean() && !machines.reserved.contains(host) && leavesOne) {
            wiped.add(host);
            machines.crash(host, false);
            host.directory().wipe();
        }
    }

    private Optional<GroupSpec> take(List<GroupSpec> from) {
        return from.isEmpty() ? Optional.empty() : Optional.of(from.remove(random.nextInt(from.size())));
    }

    private GroupSpec placed(GroupSpec spec) {
        return placed(spec, cluster.hosts().size());
    }

    /** One group in three gets a learner, and one in three a preference for its leader. */
    private GroupSpec placed(GroupSpec spec, int hostCount) {
        GroupSpec placed = withVoters(spec.withLearners().ledBy(), hostCount);
        List<NodeId> hosts =
                cluster.hosts().stream().limit(hostCount).map(SimHost::id).toList();
        NodeId learner = machines.any(hosts);
        NodeId leader = machines.any(placed.hosts().isEmpty() ? hosts : List.copyOf(placed.hosts()));
        if (random.nextInt(3) == 0 && (placed.isUpTo() || placed.replicas() < hostCount) && !learner.equals(leader)) {
            placed = placed.withLearners(learner.value());
        }
        return random.nextInt(3) == 0 ? withPreference(placed, leader, hosts) : placed;
    }

    /** One host, two hosts or a zone. The catalog refuses a zone without hosts. */
    private GroupSpec withPreference(GroupSpec spec, NodeId leader, List<NodeId> hosts) {
        NodeId second = hosts.get(preferences.nextInt(hosts.size()));
        if (machines.hasZones && preferences.nextBoolean()) {
            return spec.ledFromZone("z" + preferences.nextInt(3));
        }
        boolean takesTwo = machines.hasZones
                && spec.replicas() > 1
                && !second.equals(leader)
                && !spec.learners().contains(second);
        return takesTwo ? spec.ledBy(leader.value(), second.value()) : spec.ledBy(leader.value());
    }

    /** A single replica is kept away from the host that loses data. */
    private GroupSpec withVoters(GroupSpec spec, int hostCount) {
        int replicas = machines.any(List.of(1, 3, 3, 3, hostCount == 5 ? 5 : 3));
        if (replicas > 1 || machines.victim.isEmpty()) {
            return random.nextInt(4) == 0 ? spec.withReplicasUpTo(replicas) : spec.withReplicas(replicas);
        }
        List<SimHost> safe = new ArrayList<>(cluster.hosts().subList(0, hostCount));
        machines.victim.ifPresent(safe::remove);
        return spec.withHosts(machines.any(safe).id().value());
    }

    private Mono<Void> create(GroupSpec spec) {
        return insist(admin.createGroup(spec))
                .doOnSuccess(none -> {
                    existing.add(spec);
                    for (String name : spec.groupNames()) {
                        GroupId id = machines.latest(name);
                        Finding.requireSafety(
                                machines.created.add(id), () -> spec + " was created, but is still " + id);
                        GroupWorkload workload = new GroupWorkload(machines, id);
                        workloads.add(workload);
                        workload.start(random.nextInt(groupCount) < BUSY_GROUP_COUNT ? 300 : 10_000);
                    }
                })
                .doOnError(RaftException.Rejected.class, refused -> {
                    cluster.simulation().note("The operator gets " + refused);
                    absent.add(spec);
                })
                .onErrorComplete(RaftException.Rejected.class);
    }

    private Mono<Void> delete(GroupSpec spec) {
        List<GroupWorkload> ending = live().stream()
                .filter(each -> spec.groupNames().contains(each.id.name()))
                .toList();
        ending.forEach(each -> machines.deleted.add(each.id));
        return insist(admin.deleteGroup(spec.name()))
                .thenMany(Flux.fromIterable(ending))
                .flatMap(each -> requireDeleted(each).then(Mono.defer(each::close)))
                .then();
    }

    /** A deletion does not wait for a drained host that is cut off, so only such a host may still serve. */
    private Mono<Void> requireDeleted(GroupWorkload group) {
        group.stop();
        Set<NodeId> voters = cluster.group(group.id).checks().membership().voters();
        return attempt(group.write(0)
                .take(PAUSE, machines.world)
                .doOnNext(answer -> Finding.requireSafety(
                        !Collections.disjoint(voters, drained),
                        () -> group.id + " takes commands after its deletion")));
    }

    /** Repeats a call until it succeeds or is rejected. */
    private Mono<Void> insist(Mono<Void> call) {
        return call.retryWhen(Retry.fixedDelay(Long.MAX_VALUE, PAUSE)
                .scheduler(machines.world)
                .filter(failure -> failure instanceof RaftException && !(failure instanceof RaftException.Rejected)));
    }

    /** The cluster must converge whether this call is accepted, rejected or given up. */
    private Mono<Void> attempt(Publisher<?> call) {
        return Flux.from(call)
                .take(TIMEOUT, machines.world)
                .doOnError(failure -> cluster.simulation().note("The operator gets " + failure))
                .onErrorComplete(RaftException.class)
                .then();
    }

    private void spawn(Action action, Object subject, Mono<Void> work) {
        machines.note(action, subject);
        pendingCount++;
        work.subscribe(none -> {}, cluster.simulation()::fail, () -> pendingCount--);
    }
}
