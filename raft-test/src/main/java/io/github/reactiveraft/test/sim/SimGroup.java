package io.github.reactiveraft.test.sim;

import io.github.reactiveraft.api.BlockingStateMachine;
import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.FileStateMachine;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.model.SnapshotMeta;
import io.github.reactiveraft.api.spi.LogStorage;
import io.github.reactiveraft.api.spi.NodeTime;
import io.github.reactiveraft.core.protocol.Effect;
import io.github.reactiveraft.core.protocol.Event;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.StepObserver;
import io.github.reactiveraft.test.replicas.ComparedMachine;
import io.github.reactiveraft.test.replicas.ReplicaComparison;
import io.github.reactiveraft.test.sim.check.SafetyChecks;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The safety checks and the comparison of replicas for one group, which may be the catalog of hosts. */
public final class SimGroup {
    private final SafetyChecks checks;
    private final ClusterObserver observer;
    private final SortedMap<NodeId, ComparedMachine<?, ?, ?>> replicas = new TreeMap<>();
    private final GroupTimer timer = new GroupTimer();
    private final List<Object> applied = new ArrayList<>();
    private final SortedMap<NodeId, List<Object>> appliedByNode = new TreeMap<>();
    private @Nullable ReplicaComparison<?, ?, ?> comparison;
    private boolean isImported;
    private long stepCount;
    private long lastCommandIndex;

    /** One of the groups of hosts. The first state machine that starts is the model for the comparison. */
    SimGroup(SimNetwork network, String name) {
        checks = new SafetyChecks(network.nodes());
        observer = new ClusterObserver(network.simulation(), checks, "Group " + name + ": ");
        network.observe(name, observer);
    }

    /** The only group of a network. */
    SimGroup(SimNetwork network, ReplicaComparison<?, ?, ?> comparison) {
        this.comparison = comparison;
        checks = new SafetyChecks(network.nodes());
        observer = new ClusterObserver(network.simulation(), checks, "");
        network.observe(observer);
    }

    /** What is known about the group, such as the committed log and the contents of disks. */
    @SuppressWarnings("exports")
    public SafetyChecks checks() {
        return checks;
    }

    /**
     * The commands that any replica has applied, in their order. The list is empty for the catalog, the internal group
     * that records the hosts and their groups.
     */
    public List<?> applied() {
        return Collections.unmodifiableList(applied);
    }

    /** The number of protocol steps that all replicas of this group have taken so far. An idle group takes none. */
    public long stepCount() {
        return stepCount;
    }

    /** Everything that any life of a node has applied, or got by a snapshot. */
    List<Object> appliedBy(NodeId node) {
        return appliedByNode.computeIfAbsent(node, absent -> new ArrayList<>());
    }

    ClusterObserver observer() {
        return observer;
    }

    LogStorage storage(NodeId node, LogStorage unobserved) {
        return storage(node, unobserved, byteCount -> {});
    }

    /** @param beforeWrite is told the size of each write of the log before that is scheduled */
    LogStorage storage(NodeId node, LogStorage unobserved, LongConsumer beforeWrite) {
        return new SimStorage(unobserved, node, observer, beforeWrite);
    }

    /** The log index of the last command that any replica has applied. */
    long lastCommandIndex() {
        return lastCommandIndex;
    }

    GroupTimer timer() {
        return timer;
    }

    /** Whether a state machine runs on any node. */
    boolean hasReplicas() {
        return !replicas.isEmpty();
    }

    StepObserver observer(NodeId node, NodeTime clock) {
        return new StepObserver() {
            @Override
            public void onStep(Event event, List<Effect> effects, RaftView view) {
                stepCount++;
                timer.onStep(node, clock, event, view);
                observer.onStep(node, event, effects, view);
            }

            @Override
            public void onRestored(SnapshotMeta snapshot) {
                long count = observer.onRestored(node, snapshot);
                List<Object> own = appliedBy(node);
                // The commands of the catalog are not recorded.
                while (comparison != null && own.size() < count) {
                    own.add(applied.get(own.size()));
                }
                Optional.ofNullable(replicas.get(node)).ifPresent(replica -> replica.onRestored(snapshot.index()));
            }
        };
    }

    /** For one start of a replica. The cast is safe, because commands only pass between replicas of one group. */
    @SuppressWarnings("unchecked")
    <C, Q, R> StateMachine<C, Q, R> machine(
            NodeId node, CodeTimer code, Supplier<StateMachine<C, Q, R>> machines, Consumer<Throwable> failures) {
        StateMachine<C, Q, R> own = machines.get();
        if (comparison == null) {
            comparison = new ReplicaComparison<>(machines, observer::fail);
        }
        if (isImported) {
            comparison.beginWithBackup();
        }
        ComparedMachine<C, Q, R> compared = ((ReplicaComparison<C, Q, R>) comparison).join("on " + node, own, code);
        onEnded(node);
        replicas.put(node, compared);
        if (checks.isLost(node)) {
            onEnded(node);
        }
        ObservedStateMachine.Listener<C> listener = (id, command, encoded) -> {
            lastCommandIndex = Math.max(lastCommandIndex, id.index());
            onApplied(node, observer.onApplied(node, id, encoded), command);
        };
        Consumer<Throwable> thrown = failures.andThen(cause -> onEnded(node));
        ObservedStateMachine<C, Q, R> observed;
        if (own instanceof FileStateMachine<C, Q, R> withFiles) {
            observed = new ObservedFileMachine<>(withFiles, compared, code, listener, thrown);
        } else if (own instanceof BlockingStateMachine) {
            observed = new ObservedBlockingMachine<>(compared, code, listener, thrown);
        } else {
            observed = new ObservedStateMachine<>(compared, code, listener, thrown);
        }
        observed.onWakeup(next -> timer.onWakeup(node, next));
        return observed;
    }

    private void onApplied(NodeId node, long applicationIndex, Object command) {
        timer.onApplied();
        for (List<Object> commands : List.of(applied, appliedBy(node))) {
            if (applicationIndex == commands.size() + 1) {
                commands.add(command);
            }
        }
    }

    /** A host is about to start the first replica from a backup. */
    void onImported(ClusterId restored) {
        isImported = true;
        checks.onImported(restored);
    }

    /** The state machine on a node is no longer compared. */
    void onEnded(NodeId node) {
        timer.onEnded(node);
        Optional.ofNullable(replicas.remove(node)).ifPresent(ComparedMachine::leave);
    }

    /** The directory on a host is gone, so the next replica there is a new one. */
    void onRemoved(NodeId host) {
        onEnded(host);
        if (checks.isLost(host) || checks.disk(host).incarnation().isPresent()) {
            observer.onReplaced(host);
        }
    }

    Optional<String> wrongSnapshot(boolean isStrict) {
        return comparison == null ? Optional.empty() : comparison.findWrongSnapshot(isStrict);
    }

    void compareReplicas() {
        if (comparison != null) {
            comparison.compareAll();
        }
    }
}
