package io.github.reactiveraft.test;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.test.sim.CodeTimes;
import io.github.reactiveraft.test.sim.Fault;
import io.github.reactiveraft.test.sim.SimMachine;
import io.github.reactiveraft.test.sim.SimMachines;
import io.github.reactiveraft.test.sim.SimProcess;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import reactor.core.publisher.Sinks;

/** What a test does to the machine of a node or a host. Each fault appears in the story that a failure tells. */
final class MachineFaults {

    private static final double SLOWEST_CLOCK = 0.1;
    private static final double FASTEST_CLOCK = 10;

    private final SimMachines cluster;
    private final SimMachine machine;
    private final boolean hasDisks;
    private Sinks.Empty<Void> end = Sinks.empty();
    private boolean mayHaveFallenBehind;

    MachineFaults(SimMachines cluster, SimMachine machine, boolean hasDisks) {
        this.cluster = cluster;
        this.machine = machine;
        this.hasDisks = hasDisks;
    }

    NodeId id() {
        return machine.id();
    }

    /** Whether there is a process that has not stopped by itself. */
    boolean isUp() {
        return machine.process().isPresent() && machine.failure().isEmpty();
    }

    /** Completes when the present process is gone. */
    Sinks.Empty<Void> end() {
        return end;
    }

    /** Whether any fault so far could have kept this machine from applying what the others have applied. */
    boolean mayHaveFallenBehind() {
        return mayHaveFallenBehind;
    }

    void onDisturbed() {
        mayHaveFallenBehind = true;
    }

    void crash() {
        onDisturbed();
        machine.kill(false);
        end.tryEmitEmpty();
    }

    void powerCut() {
        requireDisks();
        onDisturbed();
        machine.kill(true);
        end.tryEmitEmpty();
    }

    void restart() {
        end.tryEmitEmpty();
        end = Sinks.empty();
        onDisturbed();
        machine.start();
    }

    void pause() {
        noteIf(isUp(), Fault.PAUSE);
        machine.process().ifPresent(SimProcess::pause);
    }

    void resume() {
        machine.process().ifPresent(SimProcess::resume);
    }

    void pauseRepeatedly(Duration pause, Duration interval) {
        if (pause.isNegative() || (!pause.isZero() && pause.compareTo(interval) >= 0)) {
            throw new IllegalArgumentException("A pause is zero or more, and shorter than its interval, but is " + pause
                    + " in every " + interval);
        }
        noteIf(isUp() && !pause.isZero(), Fault.PAUSE);
        machine.process().ifPresent(process -> process.pauseRepeatedly(pause, interval));
    }

    void slow(Duration longestDelay) {
        requireDelay(longestDelay);
        noteIf(isUp() && !longestDelay.isZero(), Fault.SLOW_NODE);
        machine.process().ifPresent(process -> process.slow(longestDelay));
    }

    void codeTimes(CodeTimes times) {
        onDisturbed();
        machine.codeTimes(times);
    }

    void slowLinkTo(MachineFaults other, Duration delay) {
        requireDelay(delay);
        other.onDisturbed();
        cluster.network().link(id(), other.id()).slow(delay, Duration.ZERO);
    }

    void narrowLinkTo(MachineFaults other, long bytesPerSecond) {
        requireThroughput(bytesPerSecond);
        other.onDisturbed();
        cluster.network().link(id(), other.id()).narrow(bytesPerSecond);
    }

    void narrowDisk(long bytesPerSecond) {
        requireThroughput(bytesPerSecond);
        requireDisks();
        noteIf(isUp() && bytesPerSecond > 0, Fault.SLOW_SYNC);
        machine.process().ifPresent(process -> process.narrowFiles(bytesPerSecond));
    }

    void slowDisk(int factor) {
        if (factor < 1) {
            throw new IllegalArgumentException("A disk takes at least 1 times as long, but should take " + factor);
        }
        noteIf(isUp() && factor > 1, Fault.SLOW_SYNC);
        machine.process().ifPresent(process -> process.slowFiles(factor));
    }

    void fullDisk(boolean enabled) {
        requireDisks();
        machine.fillDisks(enabled);
        noteIf(enabled, Fault.DISK_FULL);
    }

    void stallDisk(boolean enabled) {
        noteIf(isUp() && enabled, Fault.STALLED_SYNC);
        machine.process().ifPresent(process -> process.stallFiles(enabled));
    }

    void stallStateMachine(Duration duration) {
        onDisturbed();
        machine.process().ifPresent(process -> {
            process.stallStateMachine(true);
            cluster.simulation()
                    .testScheduler()
                    .schedule(() -> process.stallStateMachine(false), duration.toNanos(), TimeUnit.NANOSECONDS);
        });
    }

    void clockRate(double factor) {
        if (!(factor >= SLOWEST_CLOCK && factor <= FASTEST_CLOCK)) {
            throw new IllegalArgumentException("A clock runs 0.1 to 10 times as fast as time, but should " + factor);
        }
        noteIf(isUp() && factor != 1, Fault.CLOCK_RATE);
        machine.process().ifPresent(process -> process.clockRate(factor));
    }

    static void requireDelay(Duration delay) {
        if (delay.isNegative()) {
            throw new IllegalArgumentException("A delay is zero or more, but is " + delay);
        }
    }

    static void requireThroughput(long bytesPerSecond) {
        if (bytesPerSecond < 0) {
            throw new IllegalArgumentException(
                    "A limit takes 1 or more bytes per second, or 0 for none, but is " + bytesPerSecond);
        }
    }

    private void requireDisks() {
        if (!hasDisks) {
            throw new IllegalStateException("This cluster has no disks, for its spec brings a storage(..) of its own:"
                    + " leave that out, or say disks(..) instead");
        }
    }

    private void noteIf(boolean isDone, Fault fault) {
        if (isDone) {
            onDisturbed();
            cluster.faults().onFault(fault, id());
        }
    }
}
