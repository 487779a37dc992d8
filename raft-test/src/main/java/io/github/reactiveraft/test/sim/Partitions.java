package io.github.reactiveraft.test.sim;

import io.github.reactiveraft.api.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.BiPredicate;
import reactor.core.Disposable;

/**
 * Network partitions of different shapes. A new partition replaces the one before. Links that were cut one by one stay
 * cut, and a node that restarts stays on its side. Only the simulation's thread may use it.
 */
public final class Partitions {

    private final SimNetwork network;
    private final List<NodeId> nodes;
    private final int queue;

    private record Beat(Runnable shape, long shortest, long longest, long end, TaskScope scope) {}

    /** Creates partitions of these nodes. Some shapes depend on their order. */
    public Partitions(SimNetwork network, Collection<NodeId> nodes) {
        this.network = network;
        this.nodes = List.copyOf(nodes);
        this.queue = network.simulation().newQueue();
    }

    /** Ends the partition. */
    public void heal() {
        allow((from, to) -> true);
    }

    /** Cuts one node off from all others. */
    public void isolate(NodeId node) {
        allow((from, to) -> !from.equals(node) && !to.equals(node));
        onFault(Fault.PARTITION_ONE, node);
    }

    /** Separates these nodes from the rest. */
    public void split(Collection<NodeId> group) {
        allow((from, to) -> group.contains(from) == group.contains(to));
        onFault(Fault.PARTITION_SPLIT, group);
    }

    /** Separates two random groups of any size. */
    public void splitAnyhow() {
        split(drawn(nodes, network.chance().random().nextInt(1, nodes.size())));
    }

    /** Cuts off a minority that consists of this node, such as the leader, and randomly chosen others. */
    public void minority(NodeId node) {
        List<NodeId> others = new ArrayList<>(nodes);
        others.remove(node);
        List<NodeId> group = drawn(others, (nodes.size() - 1) / 2 - 1);
        group.add(node);
        split(group);
    }

    /** Blocks the messages from {@code hearing} to {@code deaf}. Messages in the opposite direction still pass. */
    public void oneWay(NodeId hearing, NodeId deaf) {
        allow((from, to) -> !(from.equals(hearing) && to.equals(deaf)));
        onFault(Fault.PARTITION_ONE_WAY, hearing + " hears " + deaf);
    }

    /** A node can send, but receives nothing. */
    public void deafen(NodeId node) {
        allow((from, to) -> !to.equals(node));
        onFault(Fault.PARTITION_ONE_WAY, node + " is deaf");
    }

    /** A node receives everything, but cannot send. */
    public void mute(NodeId node) {
        allow((from, to) -> !from.equals(node));
        onFault(Fault.PARTITION_ONE_WAY, node + " is mute");
    }

    /** Splits the other nodes into two halves that cannot reach each other. Both can still reach this node. */
    public void bridge(NodeId joint) {
        List<NodeId> others = new ArrayList<>(nodes);
        others.remove(joint);
        List<NodeId> half = List.copyOf(others.subList(0, others.size() / 2));
        allow((from, to) -> from.equals(joint) || to.equals(joint) || half.contains(from) == half.contains(to));
        onFault(Fault.PARTITION_BRIDGE, joint);
    }

    /** Every node can talk only to the nodes before and after it. The last one is next to the first. */
    public void ring() {
        allow((from, to) -> {
            int distance = Math.floorMod(nodes.indexOf(from) - nodes.indexOf(to), nodes.size());
            return distance == 1 || distance == nodes.size() - 1;
        });
        onFault(Fault.PARTITION_RING, nodes);
    }

    /**
     * Turns a partition on and off at random times, and finally heals it.
     *
     * @param shape creates the partition, by one of the methods here
     * @param shortest the shortest time between two changes
     * @param longest the longest time between two changes
     * @param total how long this continues
     * @return a handle that stops the changes when it is disposed, and leaves the partition as it is at that moment
     */
    public Disposable flap(Runnable shape, Duration shortest, Duration longest, Duration total) {
        Simulation simulation = network.simulation();
        onFault(Fault.FLAP, total);
        TaskScope scope = new TaskScope(simulation.world());
        long end = simulation.nanos() + total.toNanos();
        cut(new Beat(shape, shortest.toNanos(), longest.toNanos(), end, scope));
        return scope;
    }

    private void cut(Beat beat) {
        beat.shape.run();
        long healing = Math.min(next(beat), beat.end);
        network.simulation().schedule(queue, healing, beat.scope, () -> repair(beat));
    }

    private void repair(Beat beat) {
        heal();
        long cutting = next(beat);
        if (cutting < beat.end) {
            network.simulation().schedule(queue, cutting, beat.scope, () -> cut(beat));
        }
    }

    private long next(Beat beat) {
        return network.simulation().nanos() + network.chance().random().nextLong(beat.shortest, beat.longest + 1);
    }

    private void allow(BiPredicate<NodeId, NodeId> isAllowed) {
        for (NodeId from : nodes) {
            for (NodeId to : nodes) {
                if (!from.equals(to)) {
                    network.link(from, to).setPartitioned(!isAllowed.test(from, to));
                }
            }
        }
    }

    private List<NodeId> drawn(List<NodeId> all, int count) {
        List<NodeId> rest = new ArrayList<>(all);
        List<NodeId> drawn = new ArrayList<>();
        while (drawn.size() < count) {
            drawn.add(rest.remove(network.chance().random().nextInt(rest.size())));
        }
        return drawn;
    }

    private void onFault(Fault fault, Object shape) {
        network.faults().onFault(fault, shape);
    }
}
