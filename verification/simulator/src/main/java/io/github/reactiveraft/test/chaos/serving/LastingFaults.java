package io.github.reactiveraft.test.chaos.serving;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.test.sim.Firewall;
import io.github.reactiveraft.test.sim.SimNetwork;
import io.github.reactiveraft.test.sim.SimProcess;
import io.github.reactiveraft.test.sim.Simulation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * Gives a minority of a healthy cluster faults that stay. The random faults of a run rarely end in the shapes that are
 * hardest to get out of: a leader that is heard but cannot be called, or that reaches just enough members to stay.
 */
public final class LastingFaults {

    private final Simulation simulation;
    private final SimNetwork network;
    private final List<NodeId> nodes;
    private final Function<NodeId, Optional<SimProcess>> processes;
    private final RandomGenerator random;
    private final SortedSet<NodeId> unsound = new TreeSet<>();

    public LastingFaults(
            Simulation simulation,
            SimNetwork network,
            List<NodeId> nodes,
            Function<NodeId, Optional<SimProcess>> processes) {
        this.simulation = simulation;
        this.network = network;
        this.nodes = nodes;
        this.processes = processes;
        this.random = simulation.random("lasting faults");
    }

    /** Strikes so many of the voters, in most runs the leader among them, and returns those. */
    public List<NodeId> strike(Collection<NodeId> voters, int count, Optional<NodeId> leader, NodeId client) {
        List<NodeId> others = new ArrayList<>(voters);
        List<NodeId> minority = new ArrayList<>();
        while (minority.size() < count) {
            NodeId node = leader.filter(id -> others.contains(id) && random.nextInt(4) > 0)
                    .orElseGet(() -> others.get(random.nextInt(others.size())));
            others.remove(node);
            minority.add(node);
            strike(node);
            if (random.nextBoolean()) {
                network.firewall().block(client, node, action());
            }
        }
        simulation.note("The faults of " + minority + " stay");
        return minority;
    }

    /** Whether the process and the disk of a node have got no fault. */
    public boolean isSound(NodeId node) {
        return !unsound.contains(node);
    }

    /** Ends all faults. */
    public void end() {
        network.firewall().open();
        network.healAmong(nodes);
        unsound.forEach(node -> processes.apply(node).ifPresent(process -> {
            process.resume();
            process.stallFiles(false);
            process.stallStateMachine(false);
        }));
    }

    private void strike(NodeId node) {
        switch (random.nextInt(10)) {
            case 0, 1 -> network.firewall().blockIncoming(node, action());
            case 2 -> network.firewall().blockOutgoing(node, action());
            case 3 -> strike(node, "A pause", SimProcess::pause);
            case 4 -> strike(node, "A stalled disk", process -> process.stallFiles(true));
            case 5 -> strike(node, "A stalled state machine", process -> process.stallStateMachine(true));
            default -> nodes.stream().filter(other -> !other.equals(node)).forEach(other -> strike(node, other));
        }
    }

    private void strike(NodeId node, String fault, Consumer<SimProcess> action) {
        processes.apply(node).ifPresent(process -> {
            simulation.note(fault + " stays on " + node);
            unsound.add(node);
            action.accept(process);
        });
    }

    private void strike(NodeId node, NodeId other) {
        switch (random.nextInt(7)) {
            case 0, 1 -> network.firewall().block(other, node, action());
            case 2 -> network.firewall().block(node, other, action());
            case 3 -> cut(node, other);
            case 4 -> cut(other, node);
            default -> simulation.note(node + " stays connected with " + other);
        }
    }

    private void cut(NodeId from, NodeId to) {
        simulation.note("The link from " + from + " to " + to + " stays cut");
        network.link(from, to, false);
    }

    private Firewall.Action action() {
        return random.nextBoolean() ? Firewall.Action.REJECT : Firewall.Action.DROP;
    }
}
