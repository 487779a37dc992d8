package io.github.reactiveraft.test.chaos;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.test.sim.Disturbance;
import io.github.reactiveraft.test.sim.Fault;
import io.github.reactiveraft.test.sim.Firewall;
import io.github.reactiveraft.test.sim.Partitions;
import io.github.reactiveraft.test.sim.SimLink;
import io.github.reactiveraft.test.sim.SimNetwork;
import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;
import reactor.core.Disposable;
import reactor.core.Disposables;

/** Strikes at links: at one of them, or at so many that the network falls apart. */
final class NetworkNemesis {

    private static final Duration SHORTEST_FLAP = Duration.ofMillis(50);
    private static final Duration LONGEST_FLAP = Duration.ofMillis(1_500);

    private final SimNetwork network;
    private final RandomGenerator random;
    private final Timer timer;
    private final Partitions partitions;
    /** The flapping under way: a second one ends the first. */
    private final Disposable.Swap flapping = Disposables.swap();

    /** Faults of clients have their own, so that those of the members do not depend on the number of clients. */
    private final RandomGenerator clientRandom;

    NetworkNemesis(SimNetwork network, List<NodeId> nodes, RandomGenerator random, Timer timer) {
        this.network = network;
        this.random = random;
        this.timer = timer;
        this.partitions = new Partitions(network, nodes);
        this.clientRandom = network.simulation().random("links of clients");
    }

    /** Strikes at a member, or between it and another. Some remote clients get the same fault with that member. */
    void strike(Fault fault, NodeId node, NodeId other) {
        network.clients().forEach(client -> {
            if (clientRandom.nextInt(3) == 0) {
                strikeClient(fault, client, node);
            }
        });
        switch (fault) {
            case RESET -> network.reset(node, other);
            case SLOW_LINK -> slow(network.link(node, other), random);
            case CLOG -> clog(network.link(node, other), random);
            case NARROW_LINK -> narrow(network.link(node, other), random);
            case FLAP -> flap(random.nextBoolean() ? () -> partitions.isolate(node) : partitions::splitAnyhow);
            default -> partition(shape(fault, node, other));
        }
    }

    /** Repairs every link. */
    void heal() {
        flapping.dispose();
        endPartitions();
        network.calm();
        healClientLinks(network.nodes());
    }

    /**
     * Repairs the links among these nodes and to their clients, and ends random losses. All others stay as they are.
     */
    void healAmong(List<NodeId> nodes) {
        flapping.dispose();
        network.healAmong(nodes);
        healClientLinks(nodes);
        network.model(network.model().withDisturbance(Disturbance.NONE));
    }

    private void strikeClient(Fault fault, NodeId client, NodeId node) {
        boolean isOutgoing = clientRandom.nextBoolean();
        NodeId from = isOutgoing ? client : node;
        NodeId to = isOutgoing ? node : client;
        switch (fault) {
            case RESET -> network.reset(client, node);
            case SLOW_LINK -> slow(network.link(from, to), clientRandom);
            case CLOG -> clog(network.link(from, to), clientRandom);
            case NARROW_LINK -> narrow(network.link(from, to), clientRandom);
            default -> {
                network.simulation().note("The link from " + from + " to " + to + " is cut");
                network.link(from, to, false);
                timer.run(clientRandom.nextLong(300, 8_000), () -> network.link(from, to, true));
            }
        }
    }

    private void healClientLinks(List<NodeId> nodes) {
        for (NodeId client : network.clients()) {
            for (NodeId node : nodes) {
                network.link(client, node, true);
                network.link(node, client, true);
                network.link(client, node).calm();
                network.link(node, client).calm();
            }
        }
    }

    private void slow(SimLink link, RandomGenerator random) {
        link.slow(Duration.ofMillis(random.nextLong(5, 400)), Duration.ofMillis(random.nextLong(1, 200)));
        calmLater(link, random);
    }

    private void clog(SimLink link, RandomGenerator random) {
        link.clog();
        calmLater(link, random);
    }

    private void narrow(SimLink link, RandomGenerator random) {
        link.narrow(random.nextLong(2_000, 100_000));
        calmLater(link, random);
    }

    private void calmLater(SimLink link, RandomGenerator random) {
        timer.run(random.nextLong(200, 6_000), link::calm);
    }

    private void flap(Runnable shape) {
        flapping.update(
                partitions.flap(shape, SHORTEST_FLAP, LONGEST_FLAP, Duration.ofMillis(random.nextLong(3_000, 20_000))));
    }

    /** Takes the place of the partition before, if that has not healed yet. */
    private void partition(Runnable shape) {
        shape.run();
        timer.run(random.nextLong(300, 8_000), this::endPartitions);
    }

    private void endPartitions() {
        partitions.heal();
        network.firewall().open();
    }

    private Runnable shape(Fault fault, NodeId node, NodeId other) {
        return switch (fault) {
            case PARTITION_ONE -> () -> partitions.isolate(node);
            case PARTITION_SPLIT -> random.nextBoolean() ? partitions::splitAnyhow : () -> partitions.minority(node);
            case PARTITION_ONE_WAY -> oneWay(node, other);
            case PARTITION_BRIDGE -> () -> partitions.bridge(node);
            case PARTITION_RING -> partitions::ring;
            default -> throw new IllegalStateException(fault + " does not happen to a network");
        };
    }

    private Runnable oneWay(NodeId node, NodeId other) {
        Firewall.Action action = random.nextBoolean() ? Firewall.Action.REJECT : Firewall.Action.DROP;
        return switch (random.nextInt(6)) {
            case 0 -> () -> partitions.oneWay(node, other);
            case 1 -> () -> partitions.deafen(node);
            case 2 -> () -> partitions.mute(node);
            case 3 -> () -> network.firewall().block(other, node, action);
            case 4 -> () -> network.firewall().blockIncoming(node, action);
            default -> () -> network.firewall().blockOutgoing(node, action);
        };
    }
}
