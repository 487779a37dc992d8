package io.github.reactiveraft.test.chaos;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.StorageHealth;
import io.github.reactiveraft.api.host.GroupId;
import io.github.reactiveraft.core.protocol.Quorum;
import io.github.reactiveraft.test.chaos.serving.ServingGroup;
import io.github.reactiveraft.test.chaos.verdict.Findings;
import io.github.reactiveraft.test.sim.SimProcess;
import io.github.reactiveraft.test.sim.check.SafetyChecks;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Two clients of one group, and the checks of what they see. No two groups ever get the same value. */
final class GroupWorkload implements ClientChecks.Witness {
    private static final int KEY_COUNT = 3;

    final GroupId id;

    private final HostMachines machines;
    private final int firstClient;
    private final List<RaftClient<RegisterWrite, Integer, RegisterAnswer>> clients;
    private final ClientChecks checks = new ClientChecks(this);
    private final RegisterProbe probe;
    private final Disposable.Swap load = Disposables.swap();
    private final long[] seen = new long[KEY_COUNT];
    private int sequence;

    GroupWorkload(HostMachines machines, GroupId id) {
        this.machines = machines;
        this.id = id;
        probe = new RegisterProbe(checks, machines.cluster.simulation());
        firstClient = 2 * machines.cluster.groups().indexOf(id) + 1;
        clients = machines.clients.stream()
                .map(client -> client.group(id.name(), new RegisterMachine()))
                .toList();
    }

    void start(long meanPauseMillis) {
        load.update(Flux.range(0, clients.size())
                .flatMap(client -> Mono.defer(() -> Mono.delay(
                                Duration.ofMillis(machines.random.nextLong(2 * meanPauseMillis)), machines.world))
                        .flatMap(due -> machines.random.nextInt(3) == 0
                                ? read(client, machines.random.nextInt(KEY_COUNT))
                                : write(client))
                        .onErrorComplete(RaftException.class)
                        .repeat())
                .subscribe(answer -> {}, machines.cluster.simulation()::fail));
    }

    void stop() {
        load.dispose();
    }

    Mono<Void> close() {
        stop();
        return Flux.fromIterable(clients).flatMap(RaftClient::close).then();
    }

    /** Reads all registers, and writes one. */
    Mono<Void> use() {
        return Flux.range(0, KEY_COUNT)
                .concatMap(key -> read(0, key))
                .then(Mono.defer(() -> write(1)))
                .then();
    }

    @SuppressWarnings("unchecked") // Both kinds of groups run registers.
    ServingGroup<RegisterWrite, Integer, RegisterAnswer> serving() {
        SafetyChecks log = machines.cluster.group(id).checks();
        return new ServingGroup<>(
                id.toString(),
                () -> machines.cluster.hosts().stream()
                        .filter(host -> log.membership().hasMember(host.id()) && !log.isLost(host.id()))
                        .filter(host ->
                                host.process().filter(SimProcess::isPaused).isEmpty())
                        .flatMap(host -> host.running().flatMap(running -> running.replica(id.name())).stream())
                        .filter(replica -> replica.group().equals(id))
                        .map(replica -> (RaftNode<RegisterWrite, Integer, RegisterAnswer>) replica.node())
                        .toList(),
                clients.get(0),
                probe::through);
    }

    boolean hasMajorityOn(List<NodeId> healthy) {
        SafetyChecks log = machines.cluster.group(id).checks();
        List<NodeId> running = serving().members().get().stream()
                .filter(node -> healthy.contains(node.id()) && log.counts(node.id(), log.membership()))
                .filter(node ->
                        node.clusterIdentity().isPresent() && node.status().storage() == StorageHealth.OK)
                .map(RaftNode::id)
                .toList();
        return Stream.of(log.membership(), log.membership().end())
                .allMatch(members -> new Quorum(members).isReached(running::contains));
    }

    Mono<RegisterAnswer> write(int client) {
        int key = machines.random.nextInt(KEY_COUNT);
        RegisterWrite write = RegisterWrite.of(
                firstClient + client, ++sequence, key, machines.random.nextInt(3) == 0 ? seen[key] : RegisterWrite.ANY);
        checks.writeBegins(write);
        return clients.get(client)
                .submit(write)
                .doOnNext(answer -> checks.writeEnds(write, answer))
                .doOnError(
                        failure -> failure instanceof RaftException known && known.isDefinitelyNotDone(),
                        refusal -> checks.writeRefused(write));
    }

    private Mono<RegisterAnswer> read(int client, int key) {
        int handle = checks.readBegins(firstClient + client, key);
        return clients.get(client).read(key).doOnNext(answer -> {
            seen[key] = answer.value();
            checks.readEnds(handle, firstClient + client, key, answer);
        });
    }

    /** Checks the whole history. */
    void judge(Findings findings) {
        findings.requireLinearizable("group " + id, checks.judge());
    }

    int operationCount() {
        return checks.operationCount();
    }

    @Override
    public Duration elapsed() {
        return machines.cluster.simulation().elapsed();
    }

    @Override
    public long committedCount() {
        SafetyChecks log = machines.cluster.group(id).checks();
        return log.executedUpTo(log.committed().lastIndex());
    }

    @Override
    @SuppressWarnings("unchecked")
    public List<RegisterWrite> applied() {
        return (List<RegisterWrite>) machines.cluster.group(id).applied();
    }
}
