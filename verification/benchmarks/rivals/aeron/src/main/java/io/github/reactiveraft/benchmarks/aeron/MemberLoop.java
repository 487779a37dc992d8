package io.github.reactiveraft.benchmarks.aeron;

import io.aeron.archive.Archive;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.service.RecoveryState;
import io.aeron.driver.MediaDriver;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.agrona.concurrent.AgentInvoker;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.status.CountersReader;

/**
 * Runs all agents of a member in turns. At the start, in elections and for snapshots, an agent waits for another one in
 * a loop of its own. So this is also the agents' idle strategy, which runs those that are not waiting.
 */
final class MemberLoop implements IdleStrategy {

    private final IdleStrategy idling;
    /** The consensus module and the service. */
    private final List<AgentInvoker> adopted = new ArrayList<>();

    private List<Turn> turns = List.of();

    MemberLoop(IdleStrategy idling) {
        this.idling = idling;
    }

    /**
     * The thread factory of the consensus module, and then of the service. It takes the agent and returns a thread that
     * ends at once. The service has no mode without a thread, and that of the consensus module blocks in the launch.
     */
    Thread adopt(Runnable runner) {
        adopted.add(new AgentInvoker(Drivers::report, null, ((AgentRunner) runner).agent()));
        return new Thread(() -> {});
    }

    /** Runs the agents until the consensus module ends. */
    void run(MediaDriver mediaDriver, Archive recorder, ConsensusModule.Context module) {
        CountersReader counters = module.aeron().countersReader();
        int clusterId = module.clusterId();
        Turn driver = new Turn(mediaDriver.sharedAgentInvoker(), () -> true);
        Turn archive = new Turn(recorder.invoker(), () -> true);
        Turn consensus = new Turn(adopted.get(0), () -> true);
        // At its start, the service waits for this counter, and the consensus module could not add it meanwhile.
        Turn counter = new Turn(
                adopted.get(1),
                () -> RecoveryState.findCounterId(counters, clusterId) != CountersReader.NULL_COUNTER_ID);
        turns = List.of(driver, archive, consensus, counter);
        while (!adopted.get(0).isClosed()) {
            // The driver sends new entries before the archive syncs them, so that all members sync at the same time.
            idling.idle(consensus.take() + counter.take() + driver.take() + archive.take());
        }
    }

    @Override
    public void idle(int workCount) {
        int all = workCount;
        for (Turn turn : turns) {
            all += turn.take();
        }
        idling.idle(all);
    }

    @Override
    public void idle() {
        idle(0);
    }

    @Override
    public void reset() {}

    /** An agent that is started once it may, and is never entered twice. */
    private static final class Turn {

        private final AgentInvoker agent;
        private final BooleanSupplier mayStart;
        private boolean isEntered;

        Turn(AgentInvoker agent, BooleanSupplier mayStart) {
            this.agent = agent;
            this.mayStart = mayStart;
        }

        int take() {
            if (isEntered) {
                return 0;
            }
            isEntered = true;
            try {
                if (!agent.isStarted() && mayStart.getAsBoolean()) {
                    agent.start();
                }
                return agent.invoke();
            } finally {
                isEntered = false;
            }
        }
    }
}
