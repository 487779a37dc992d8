package io.github.reactiveraft.examples.members;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.SnapshotPolicy;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.config.NodeConfig;
import io.github.reactiveraft.transport.rsocket.RSocketRaftTransport;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import reactor.core.publisher.Mono;

/**
 * The configuration of one member of a cluster.
 *
 * @param cluster the cluster's name
 * @param id its own name, one of the peers
 * @param listen the address on which it listens for the others
 * @param peers the addresses of all members; of some, if it joins a cluster
 * @param data its directory
 * @param snapshots when it takes snapshots
 * @param isJoining whether it waits until a running cluster adds it; then it need not be one of the peers
 * @param refillsEmptyDisks whether members that have lost their data get it from the others
 * @param security adds TLS to its transport, or nothing
 */
public record Member(
        String cluster,
        NodeId id,
        Address listen,
        Peers peers,
        Path data,
        SnapshotPolicy snapshots,
        boolean isJoining,
        boolean refillsEmptyDisks,
        UnaryOperator<RSocketRaftTransport> security) {

    /** Shorter than the HTTP server waits, so that its answer can still say that nothing was done. */
    public static final String TIMEOUT = "4s";

    /** An initial member. */
    public Member(String cluster, NodeId id, Address listen, Peers peers, Path data, SnapshotPolicy snapshots) {
        this(cluster, id, listen, peers, data, snapshots, false, false, UnaryOperator.identity());
    }

    /**
     * All members of a cluster on the loopback interface: n1, n2 and so on.
     *
     * @param port they use the first free ports after it
     * @param directory contains a directory for each member
     * @throws StartFailure if there are not enough free ports
     */
    public static List<Member> onLoopback(String cluster, int count, int port, Path directory) {
        SortedMap<NodeId, Address> addresses = new TreeMap<>();
        for (int free : FreePorts.after(port, count)) {
            addresses.put(NodeId.of("n" + (addresses.size() + 1)), new Address("127.0.0.1", free));
        }
        Peers peers = new Peers(addresses);
        return addresses.entrySet().stream()
                .map(each -> new Member(
                        cluster,
                        each.getKey(),
                        each.getValue(),
                        peers,
                        directory.resolve(each.getKey().value()),
                        SnapshotPolicy.defaults()))
                .toList();
    }

    <C, Q, R> Mono<RaftNode<C, Q, R>> start(StateMachine<C, Q, R> machine) {
        String members =
                peers.addresses().entrySet().stream().map(Object::toString).collect(Collectors.joining(","));
        NodeConfig config = NodeConfig.of(Map.of(
                        "cluster",
                        cluster,
                        "node",
                        id.value(),
                        "members",
                        members,
                        "listen",
                        listen.toString(),
                        "directory",
                        data.toAbsolutePath().toString(),
                        "join",
                        String.valueOf(isJoining),
                        "readmit-empty-members",
                        String.valueOf(refillsEmptyDisks),
                        "timeout",
                        TIMEOUT))
                .customize(spec -> spec.snapshots(snapshots));
        return config.server(machine, security.apply(config.transport())).start();
    }
}
