package io.github.reactiveraft.test.sim;

import io.github.reactiveraft.api.BlockingStateMachine;
import io.github.reactiveraft.api.FileStateMachine;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.model.SnapshotMeta;
import io.github.reactiveraft.api.spi.LogStorage;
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
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The safety checks and the comparison of replicas for one group of a cluster of hosts, or for its catalog. */
public final class SimGroup {
    private final SafetyChecks checks;
    private final ClusterObserver observer;
    private final SortedMap<NodeId, ComparedMachine<Object, Object, Object>> replicas = new TreeMap<>();
    private final List<Object> applied = new ArrayList<>();
    private @Nullable ReplicaComparison<Object, Object, Object> comparison;
    private long stepCount;

    SimGroup(SimNetwork network, String name) {
        checks = new SafetyChecks(network.nodes());
        observer = new ClusterObserver(network.simulation(), checks, "Group " + name + ": ");
        network.observe(name, observer);
    }

    /** What is known about the group, such as the committed log and the contents of disks. */
    @SuppressWarnings("exports")
    public SafetyChecks checks() {
        return checks;
    }

    /** The commands that any replica has applied, in their order. Empty for the catalog. */
    public List<?> applied() {
        return Collections.unmodifiableList(applied);
    }

    /** The steps of all its replicas so far. An idle group takes none. */
    public long stepCount() {
        return stepCount;
    }

    LogStorage storage(NodeId host, SimDisk disk) {
        return new SimStorage(disk.growingStorage(), host, observer);
    }

    StepObserver observer(NodeId host) {
        return new StepObserver() {
            @Override
            public void onStep(Event event, List<Effect> effects, RaftView view) {
                stepCount++;
                observer.onStep(host, event, effects, view);
            }

            @Override
            public void onRestored(SnapshotMeta snapshot) {
                observer.onRestored(host, snapshot);
                Optional.ofNullable(replicas.get(host)).ifPresent(replica -> replica.onRestored(snapshot.index()));
            }
        };
    }

    /** For one start of a replica. The cast is safe, because commands only pass between replicas of one group. */
    @SuppressWarnings("unchecked")
    StateMachine<?, ?, ?> machine(NodeId host, Supplier<StateMachine<?, ?, ?>> kind, Consumer<Throwable> failures) {
        Supplier<StateMachine<Object, Object, Object>> machines =
                () -> (StateMachine<Object, Object, Object>) kind.get();
        StateMachine<Object, Object, Object> own = machines.get();
        if (own instanceof FileStateMachine) {
            IllegalArgumentException refusal = new IllegalArgumentException(
                    "Simulated hosts do not run a FileStateMachine: test it in a RaftCluster");
            observer.fail(refusal);
            throw refusal;
        }
        if (comparison == null) {
            comparison = new ReplicaComparison<>(machines, observer::fail);
        }
        ComparedMachine<Object, Object, Object> compared = comparison.join("on " + host, own);
        onEnded(host);
        replicas.put(host, compared);
        if (checks.isLost(host)) {
            onEnded(host);
        }
        ObservedStateMachine.Listener<Object> listener = (id, command, encoded) -> {
            if (observer.onApplied(host, id, encoded) == applied.size() + 1) {
                applied.add(command);
            }
        };
        Consumer<Throwable> thrown = failures.andThen(cause -> onEnded(host));
        return own instanceof BlockingStateMachine
                ? new ObservedBlockingMachine<>(compared, listener, thrown)
                : new ObservedStateMachine<>(compared, listener, thrown);
    }

    /** The state machine on a host is no longer compared. */
    void onEnded(NodeId host) {
        Optional.ofNullable(replicas.remove(host)).ifPresent(ComparedMachine::leave);
    }

    /** The directory on a host is gone, so the next replica there is a new one. */
    void onRemoved(NodeId host) {
        onEnded(host);
        if (checks.isLost(host) || checks.disk(host).incarnation().isPresent()) {
            observer.onReplaced(host);
        }
    }

    void compareReplicas() {
        if (comparison != null) {
            comparison.compareAll();
        }
    }
}
