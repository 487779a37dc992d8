package io.github.reactiveraft.test.load;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftStatus;
import io.github.reactiveraft.test.sim.Firewall;
import io.github.reactiveraft.test.sim.SimLink;
import io.github.reactiveraft.test.sim.SimMachine;
import io.github.reactiveraft.test.sim.SimNetwork;
import io.github.reactiveraft.test.sim.SimProcess;
import io.github.reactiveraft.test.sim.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A cluster that has started and has its leaders, and whose links and disks can be given a capacity. */
final class Bench {

    /** About what headers, a ticket and a frame on disk add to a payload. */
    private static final int OVERHEAD_BYTES = 256;

    final LoadPlan plan;
    final Deployment deployment;

    Bench(Application<?, ?, ?> application, LoadPlan plan) {
        this.plan = plan;
        this.deployment = application.isOnHosts()
                ? new HostDeployment<>(application, plan)
                : new NodeDeployment<>(application, plan);
        if (!simulation().runUntil(deployment::hasLeaders, Deployment.LONGEST_START)) {
            throw new AssertionError(plan + ": a new cluster has no leader after " + Deployment.LONGEST_START);
        }
        simulation().advance(Duration.ofSeconds(2));
    }

    Simulation simulation() {
        return deployment.cluster().simulation();
    }

    IntStream members() {
        return IntStream.range(0, plan.memberCount());
    }

    IntStream groups() {
        return IntStream.range(0, deployment.groupCount());
    }

    SimMachine machine(int member) {
        return deployment.cluster().machines().get(member);
    }

    SimProcess process(int member) {
        return machine(member).process().orElseThrow();
    }

    /** The member that leads the first group. */
    int leader() {
        NodeId leader = deployment
                .leader(0)
                .orElseThrow(() -> new AssertionError(plan + ": nobody leads before the fault"))
                .node();
        return members()
                .filter(member -> machine(member).id().equals(leader))
                .findFirst()
                .orElseThrow();
    }

    /** The links from and to a member, without those of clients. */
    Stream<SimLink> links(int member) {
        SimNetwork network = deployment.cluster().network();
        NodeId id = machine(member).id();
        return members()
                .filter(other -> other != member)
                .mapToObj(other -> machine(other).id())
                .flatMap(other -> Stream.of(network.link(id, other), network.link(other, id)));
    }

    /**
     * Lets a member's links carry about so many commands of the cluster per second. Each carries one leader's share.
     */
    void narrowLinks(int member, double perSecond) {
        links(member).forEach(link -> link.narrow(bytes(perSecond) / deployment.groupCount()));
    }

    /** The commands of the cluster per second that fit on links of so many bytes per second. */
    double commandsOnLinksOf(int bytesPerSecond) {
        return bytesPerSecond * deployment.groupCount() / (double) bytes(1);
    }

    /** Lets a member's disk write about so many commands per second. A host also writes them to its journal. */
    void narrowDisk(int member, double perSecond) {
        process(member).narrowFiles(bytes(perSecond) * (deployment.groupCount() > 1 ? 2 : 1));
    }

    void giveCapacity(double linksPerSecond, double disksPerSecond) {
        members().forEach(member -> {
            narrowLinks(member, linksPerSecond);
            narrowDisk(member, disksPerSecond);
        });
    }

    private long bytes(double commandCount) {
        return Math.round(commandCount * (plan.payloadBytes() + OVERHEAD_BYTES));
    }

    /** For each group, a caller on each member and a remote one. All of them keep off the members that are named. */
    Load load(Integer... avoided) {
        List<Load.Caller> callers = new ArrayList<>();
        groups().forEach(group -> callers.add(new Load.Caller(true, group, deployment.remote(group))));
        members()
                .filter(member -> !List.of(avoided).contains(member))
                .forEach(member -> groups().forEach(
                                group -> callers.add(new Load.Caller(false, group, deployment.local(member, group)))));
        Firewall firewall = deployment.cluster().network().firewall();
        for (int member : avoided) {
            firewall.block(NodeId.of(Deployment.CLIENT), machine(member).id(), Firewall.Action.REJECT);
        }
        return new Load(simulation(), callers, plan.payloadBytes());
    }

    /** For each group, a caller on this member only. */
    Load loadOn(int member) {
        return loadOn(member, plan.payloadBytes());
    }

    Load loadOn(int member, int payloadBytes) {
        return new Load(
                simulation(),
                groups().mapToObj(group -> new Load.Caller(false, group, deployment.local(member, group)))
                        .toList(),
                payloadBytes);
    }

    /** The entries that all groups have committed. */
    long entryCount() {
        return groups().mapToLong(group -> deployment
                        .statuses(group)
                        .mapToLong(RaftStatus::commitIndex)
                        .max()
                        .orElse(0))
                .sum();
    }

    /** The bytes that members have sent each other. */
    long byteCount() {
        return deployment.cluster().network().traffic().byteCount();
    }
}
