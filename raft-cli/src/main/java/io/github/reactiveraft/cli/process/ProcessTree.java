package io.github.reactiveraft.cli.process;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The processes of one command. It keeps their handles, because the system forgets where a process belongs when its
 * parent ends, and because a handle never signals a later process with the same id. For any thread.
 */
final class ProcessTree {

    private static final long POLL_MILLIS = 20;

    /** Parents come first, so that a script starts no other process when one of its own is stopped. */
    private final Set<ProcessHandle> known = new LinkedHashSet<>();

    private final String mark;
    private final long session;
    private boolean includesOrphans;

    /**
     * @param mark a {@code NAME=value} that only the environment of this command has
     * @param session that of the command; a process that has left it has detached itself on purpose
     */
    ProcessTree(String mark, long session) {
        this.mark = mark;
        this.session = session;
    }

    synchronized void add(ProcessHandle process) {
        known.add(process);
    }

    /** From now on, it also finds processes whose parent had ended before it looked. Only Linux can tell. */
    synchronized void includeOrphans() {
        includesOrphans = true;
    }

    /** Looks for new processes, and returns all that it has ever found. */
    synchronized List<ProcessHandle> find() {
        Set<ProcessHandle> searched = new LinkedHashSet<>();
        List.copyOf(known).forEach(process -> addWithDescendants(process, searched));
        if (includesOrphans) {
            ProcessHandle.allProcesses()
                    .filter(this::isMarked)
                    .forEach(process -> addWithDescendants(process, searched));
        }
        known.addAll(searched);
        return List.copyOf(known);
    }

    private static void addWithDescendants(ProcessHandle process, Set<ProcessHandle> searched) {
        if (searched.add(process) && process.isAlive()) {
            process.descendants().forEach(searched::add);
        }
    }

    private boolean isMarked(ProcessHandle process) {
        return LinuxProcess.of(process)
                .filter(one -> one.session() == session && one.hasVariable(mark))
                .isPresent();
    }

    /**
     * Ends all: by SIGTERM, and by SIGKILL after the grace. Those that start meanwhile may be cleaning up, and only get
     * SIGKILL. Blocks until then.
     *
     * @param waitsFor is told which processes run, whenever that changes
     */
    void stop(Duration grace, Consumer<List<ProcessHandle>> waitsFor) {
        CompletableFuture<Boolean> deadline = after(grace.toMillis());
        List<ProcessHandle> left = running(find());
        waitsFor.accept(left);
        left.forEach(ProcessHandle::destroy);
        while (!left.isEmpty() && !deadline.isDone()) {
            after(POLL_MILLIS).join();
            if (running(left).size() < left.size()) {
                left = running(find());
                waitsFor.accept(left);
            }
        }
        deadline.cancel(false);
        kill();
    }

    /** Until there is no new one, because a process may fork between the search and its signal. */
    private void kill() {
        Set<ProcessHandle> tried = new LinkedHashSet<>();
        for (boolean hasKilled = true; hasKilled; ) {
            hasKilled = false;
            for (ProcessHandle process : find()) {
                hasKilled |= tried.add(process) && process.destroyForcibly();
            }
        }
    }

    /** In a container, there may be nobody who collects the exit codes of orphans. */
    private static List<ProcessHandle> running(List<ProcessHandle> processes) {
        return processes.stream()
                .filter(one -> one.isAlive()
                        && LinuxProcess.of(one).filter(LinuxProcess::isZombie).isEmpty())
                .toList();
    }

    private static CompletableFuture<Boolean> after(long millis) {
        return new CompletableFuture<Boolean>().completeOnTimeout(true, millis, TimeUnit.MILLISECONDS);
    }
}
