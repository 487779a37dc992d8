package io.github.reactiveraft.test.chaos;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.RaftStatus;
import io.github.reactiveraft.api.session.ClientBounds;
import io.github.reactiveraft.test.chaos.serving.LastingFaults;
import io.github.reactiveraft.test.chaos.serving.ProblemCheck;
import io.github.reactiveraft.test.chaos.serving.ServingCheck;
import io.github.reactiveraft.test.chaos.serving.ServingGroup;
import io.github.reactiveraft.test.remote.RemoteClients;
import io.github.reactiveraft.test.sim.SimCluster;
import io.github.reactiveraft.test.sim.SimProcess;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import reactor.core.publisher.Mono;

/** The two phases of a run of single nodes in which faults stay. Both end with a {@link ServingCheck}. */
final class ServingPhases<C, Q, R> {

    private static final NodeId CLIENT = NodeId.of("probe");

    private final SimCluster<C, Q, R> cluster;
    private final Machines machines;
    private final ServingGroup<C, Q, R> group;

    /** @param probe see {@link ServingGroup} */
    ServingPhases(SimCluster<C, Q, R> cluster, Machines machines, Function<RaftClient<C, Q, R>, Mono<Void>> probe) {
        this.cluster = cluster;
        this.machines = machines;
        this.group = new ServingGroup<>(
                "the cluster",
                this::members,
                RemoteClients.ofNodes(cluster, CLIENT.value(), Duration.ofSeconds(10)),
                probe);
    }

    RaftClient<C, Q, R> client() {
        return group.client();
    }

    Optional<Integer> leader() {
        return group.leader().map(status -> cluster.number(status.node()));
    }

    /** Repairs only a majority, and leaves all other faults of the run as they are at this moment. */
    void keepFaults(Nemesis nemesis) {
        List<NodeId> majority = nemesis.healMajority();
        cluster.simulation().note(majority + " are healthy, and all other faults stay");
        // Beside a late member all are repaired, also one whose new disk no operator has added.
        check(id -> majority.contains(id) && !machines.recognition().hasOtherData(cluster.number(id)));
    }

    /** Gives the healed cluster {@link LastingFaults} for the rest of the run, or until the result ends them. */
    LastingFaults addFaults() {
        Set<NodeId> voters = cluster.checks().membership().voters();
        List<NodeId> running =
                members().stream().map(RaftNode::id).filter(voters::contains).toList();
        LastingFaults faults = new LastingFaults(
                cluster.simulation(),
                cluster.network(),
                IntStream.range(0, cluster.size()).mapToObj(cluster::id).toList(),
                node -> cluster.process(cluster.number(node)));
        faults.strike(
                running,
                running.size() - (voters.size() / 2 + 1),
                group.leader().map(RaftStatus::node),
                CLIENT);
        check(faults::isSound);
        return faults;
    }

    /** A member that has lost its data is a fault of its own. */
    void checkProblems() {
        List<Integer> members = machines.members();
        if (members.size() == cluster.checks().membership().members().size()) {
            // A removed node that still runs would rightly report that, if it were asked.
            RaftClient<C, Q, R> reader = RemoteClients.ofNodes(
                    cluster.network(),
                    cluster.codecs(),
                    "reader",
                    ClientBounds.defaults(),
                    members.stream().map(cluster::id).toList());
            new ProblemCheck(
                            cluster.simulation(),
                            cluster.network(),
                            members.stream().map(cluster.machines()::get).toList(),
                            NodeId.of("reader"),
                            ProblemCheck.ofNodes(
                                    reader.admin(), cluster.simulation().scheduler()),
                            Mono.defer(() -> group.probe().apply(group.client())))
                    .run();
        }
    }

    private void check(Predicate<NodeId> isSound) {
        ServingCheck.run(
                cluster.simulation(),
                machines.findings(),
                List.of(new ServingCheck<>(cluster.simulation(), cluster.network(), group, isSound)
                        .onlyWhile(() -> machines.lackOfMajority().isEmpty())));
    }

    private List<RaftNode<C, Q, R>> members() {
        return machines.members().stream()
                .filter(node ->
                        cluster.process(node).filter(SimProcess::isPaused).isEmpty())
                .flatMap(node -> cluster.node(node).stream())
                .toList();
    }
}
