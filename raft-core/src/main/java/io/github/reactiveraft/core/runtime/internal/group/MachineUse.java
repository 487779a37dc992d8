package io.github.reactiveraft.core.runtime.internal.group;

import io.github.reactiveraft.api.BlockingStateMachine;
import io.github.reactiveraft.api.StateMachine;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;

/**
 * One node's use of a state machine instance. A node replays its log, so an instance that has state already would apply
 * commands twice. For any thread.
 */
public final class MachineUse {

    /**
     * Guarded by itself. This must be static, because nothing else connects two starts with the same instance. An entry
     * leaves after its state machine was collected, or is free again.
     */
    private static final List<Claim> CLAIMS = new ArrayList<>();

    private volatile boolean hasState;
    private volatile boolean hasEnded;

    private record Claim(WeakReference<Object> machine, MachineUse use, boolean isClearedAtStart) {

        boolean isOver() {
            return machine.refersTo(null) || (use.hasEnded && (isClearedAtStart || !use.hasState));
        }
    }

    /** A use that keeps no other node from the state machine. */
    public MachineUse() {}

    /**
     * Reserves the instance until {@link #end}, and for good if it then has state that a start would not clear.
     *
     * @throws IllegalStateException if another node has reserved it
     */
    public static MachineUse claim(StateMachine<?, ?, ?> machine) {
        synchronized (CLAIMS) {
            CLAIMS.removeIf(Claim::isOver);
            for (Claim other : CLAIMS) {
                if (other.machine().refersTo(machine)) {
                    throw new IllegalStateException(
                            "This state machine, a " + machine.getClass().getName()
                                    + (other.use().hasEnded
                                            ? ", still has the state of an earlier node, and would apply commands twice"
                                            : ", is in use by another node or group")
                                    + ": create a new instance for each start, as in Mono.defer(() -> RaftServer.of(new …))"
                                    + " or in the function of a host's kind");
                }
            }
            MachineUse use = new MachineUse();
            CLAIMS.add(new Claim(new WeakReference<>(machine), use, machine instanceof BlockingStateMachine));
            return use;
        }
    }

    /** The state machine is about to apply a command, or to restore a snapshot. */
    public void changing() {
        hasState = true;
    }

    /** The node will not call the state machine any more. */
    public void end() {
        hasEnded = true;
    }
}
