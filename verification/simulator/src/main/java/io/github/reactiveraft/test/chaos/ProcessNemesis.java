package io.github.reactiveraft.test.chaos;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.test.sim.Fault;
import io.github.reactiveraft.test.sim.FaultLog;
import io.github.reactiveraft.test.sim.SimProcess;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * Pauses and slows processes, their clocks and their file work, each for a while.
 *
 * @param stallsMachines whether a stall may hit only the state machine
 */
record ProcessNemesis(
        Function<NodeId, Optional<SimProcess>> processes,
        FaultLog faults,
        RandomGenerator random,
        Timer timer,
        boolean stallsMachines) {

    void strike(Fault fault, NodeId node) {
        switch (fault) {
            case PAUSE -> pause(node);
            case SLOW_NODE -> {
                Duration longest = Duration.ofMillis(random.nextInt(1, 20));
                during(fault, node, process -> process.slow(longest), process -> process.slow(Duration.ZERO));
            }
            case CLOCK_RATE -> {
                double factor = random.nextDouble(0.95, 1.05);
                during(fault, node, process -> process.clockRate(factor), process -> process.clockRate(1));
            }
            case CLOCK_JUMP -> {
                Duration step = Duration.ofMillis(random.nextLong(-300_000, 300_001));
                during(fault, node, process -> process.wallClockJump(step), process -> {});
            }
            case SLOW_SYNC -> {
                int factor = random.nextInt(10, 1_001);
                long millis = random.nextLong(1_000, 30_000);
                during(fault, node, millis, process -> process.slowFiles(factor), process -> process.slowFiles(1));
            }
            case STALLED_SYNC -> {
                long millis = random.nextLong(1_000, 20_000);
                BiConsumer<SimProcess, Boolean> stall =
                        stallsMachines && random.nextBoolean() ? SimProcess::stallStateMachine : SimProcess::stallFiles;
                during(
                        fault,
                        node,
                        millis,
                        process -> stall.accept(process, true),
                        process -> stall.accept(process, false));
            }
            default -> throw new IllegalStateException(fault + " does not happen to a process");
        }
    }

    private void pause(NodeId node) {
        boolean isLong = random.nextInt(10) == 0;
        long millis = isLong ? random.nextLong(5_000, 30_000) : random.nextLong(100, 5_000);
        processes.apply(node).filter(process -> !process.isPaused()).ifPresent(process -> {
            faults.onFault(Fault.PAUSE, node);
            process.pause();
            timer.run(millis, process::resume);
        });
    }

    /** Does something to a member's process and, some time later, the opposite. */
    private void during(Fault fault, NodeId node, Consumer<SimProcess> begin, Consumer<SimProcess> end) {
        during(fault, node, random.nextLong(500, 8_000), begin, end);
    }

    private void during(Fault fault, NodeId node, long millis, Consumer<SimProcess> begin, Consumer<SimProcess> end) {
        processes.apply(node).ifPresent(process -> {
            faults.onFault(fault, node);
            begin.accept(process);
            timer.run(millis, () -> end.accept(process));
        });
    }
}
