package io.github.reactiveraft.test.sim;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.spi.StorageException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The computer on which a simulated node or host runs. Each start creates a new process on the same disks. */
public abstract class SimMachine {
    private final SimNetwork network;
    private final NodeId id;
    private final CodeTimer code;
    private @Nullable SimProcess process;
    private @Nullable Throwable failure;
    private int startCount;

    SimMachine(SimNetwork network, NodeId id) {
        this.network = network;
        this.id = id;
        this.code = new CodeTimer(network.simulation(), id);
    }

    /** The name of the node or host. */
    public NodeId id() {
        return id;
    }

    /** The current process; empty while the machine is down. */
    public Optional<SimProcess> process() {
        return Optional.ofNullable(process);
    }

    /**
     * Returns the error if the node or host could not start because its disk is full. It is empty otherwise, and the
     * next start clears it.
     */
    public Optional<Throwable> failure() {
        return Optional.ofNullable(failure);
    }

    /** Starts a process from what the disks hold. Kills the former one first if it still runs. */
    public void start() {
        kill(false);
        SimProcess fresh = network.simulation().process(id + "#" + ++startCount);
        process = fresh;
        failure = null;
        runIn(fresh);
    }

    /** Kills the process, if there is one, perhaps in the middle of a file operation. */
    public void kill(boolean isPowerCut) {
        if (process != null) {
            network.faults().onFault(isPowerCut ? Fault.POWER_CUT : Fault.CRASH, id);
            endProcess(isPowerCut);
        }
    }

    /**
     * Sets how long the calls to this machine's state machines take from now on, also after a restart. From then on,
     * the simulation has the thread pools of production.
     */
    public void codeTimes(CodeTimes times) {
        code.use(Objects.requireNonNull(times, "times"));
        network.simulation().usePools();
    }

    CodeTimer code() {
        return code;
    }

    /** Makes this machine's disks full if the argument is true, and makes space available again if it is false. */
    public abstract void fillDisks(boolean enabled);

    /** Like {@link #kill}, for a caller that records the fault itself. */
    void endProcess(boolean isPowerCut) {
        SimProcess dying = process;
        if (dying != null) {
            Runnable fileWork = dying.fileWorkUnderWay();
            process = null;
            dying.kill();
            onKilled();
            if (fileWork != null && disks().stream().allMatch(MemberDisk::isInterruptible)) {
                disks().forEach(MemberDisk::interrupt);
                network.simulation().quietly(fileWork);
            }
            disks().forEach(disk -> disk.onKill(isPowerCut));
            onDown();
        }
    }

    /** A process that stops by itself does nothing any more, until it is killed. */
    void onStopped(boolean isStart, Throwable cause) {
        boolean isDiskFull = Stream.iterate(cause, Objects::nonNull, Throwable::getCause)
                .anyMatch(each ->
                        each instanceof StorageException storage && storage.reason() == StorageException.Reason.FULL);
        failure = isStart && isDiskFull ? cause : null;
    }

    /** All disks of a machine share its throughput. */
    void onWritten(long byteCount) {
        if (process != null) {
            process.onWritten(byteCount);
        }
    }

    abstract List<? extends MemberDisk> disks();

    /** Starts the production code. */
    abstract void runIn(SimProcess fresh);

    /** No task of the process runs any more, except for a part of the file operation that was under way. */
    abstract void onKilled();

    /** The disks hold what the next process will find. */
    abstract void onDown();
}
