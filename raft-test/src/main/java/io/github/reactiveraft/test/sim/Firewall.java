package io.github.reactiveraft.test.sim;

import io.github.reactiveraft.api.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Decides who may open a connection to whom. Unlike a cut link, a rule stops only the calls of one side: if A cannot
 * connect to B, then B still calls A, and gets A's answers. A rule also ends the connections that are open. It applies
 * to nodes and clients alike, but not to the calls of a machine to itself. Only the simulation's thread may use it.
 */
public final class Firewall {

    private final FaultLog faults;
    private final List<Rule> rules = new ArrayList<>();

    /** What the caller sees of a connection that is blocked. */
    public enum Action {
        /** The connection is refused at once, as by a closed port. */
        REJECT,
        /** The caller gets no answer, and waits until its own timeout expires. */
        DROP
    }

    /** Null stands for anybody. */
    private record Rule(@Nullable NodeId from, @Nullable NodeId to, Action action) {

        boolean matches(NodeId caller, NodeId callee) {
            return (from == null || from.equals(caller)) && (to == null || to.equals(callee));
        }

        @Override
        public String toString() {
            return action + " " + Objects.toString(from, "anybody") + " => " + Objects.toString(to, "anybody");
        }
    }

    Firewall(FaultLog faults) {
        this.faults = faults;
    }

    /** Keeps one node or client from connecting to a node. */
    public void block(NodeId from, NodeId to, Action action) {
        add(new Rule(from, to, action));
    }

    /** Keeps all nodes and clients from connecting to a node, including those that are created later. */
    public void blockIncoming(NodeId node, Action action) {
        add(new Rule(null, node, action));
    }

    /** Keeps a node from connecting to any other. */
    public void blockOutgoing(NodeId node, Action action) {
        add(new Rule(node, null, action));
    }

    /** Removes the rules that name only these nodes, so that they can connect to each other. */
    void openAmong(Collection<NodeId> nodes) {
        rules.removeIf(rule ->
                (rule.from == null || nodes.contains(rule.from)) && (rule.to == null || nodes.contains(rule.to)));
    }

    /** Removes all rules. */
    public void open() {
        rules.clear();
    }

    private void add(Rule rule) {
        rules.add(0, rule);
        faults.onFault(Fault.PARTITION_ONE_WAY, rule);
    }

    /** That of the latest rule that matches; null if the connection is allowed. */
    @Nullable
    Action actionFor(NodeId from, NodeId to) {
        for (Rule rule : rules) {
            if (rule.matches(from, to) && !from.equals(to)) {
                return rule.action;
            }
        }
        return null;
    }

    @Override
    public String toString() {
        return rules.toString();
    }
}
