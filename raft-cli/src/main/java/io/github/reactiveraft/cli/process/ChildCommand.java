package io.github.reactiveraft.cli.process;

import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** A command that shares the standard streams of this process, and the processes that it starts. For any thread. */
public final class ChildCommand {

    /** Its value differs from run to run, so it tells the processes of this command from all others. */
    private static final String MARK = "RAFT_LOCK_RUN";

    /** The exit code of a process that a signal has ended is 128 and the signal's number, which is at most 64. */
    private static final int SIGNALLED = 128;

    private static final int LAST_SIGNAL = 64;

    private final Duration grace;
    private final Consumer<String> warnings;
    private final ProcessTree tree;
    private final Process process;
    private volatile @Nullable ParentDeathWatchdog watchdog;

    /**
     * Starts it, with these variables added to the environment.
     *
     * @param grace between SIGTERM and SIGKILL, when it is stopped or this process dies
     */
    public ChildCommand(List<String> command, Map<String, String> variables, Duration grace, Consumer<String> warnings)
            throws IOException {
        String run = Long.toHexString(new SecureRandom().nextLong());
        long session = self().map(LinuxProcess::session).orElse(0L);
        this.grace = grace;
        this.warnings = warnings;
        this.tree = new ProcessTree(MARK + "=" + run, session);
        ProcessBuilder builder = new ProcessBuilder(command).inheritIO();
        builder.environment().putAll(variables);
        builder.environment().put(MARK, run);
        try {
            // Before the command, which must not run unwatched for a moment.
            this.watchdog = new ParentDeathWatchdog(MARK + "=" + run, session);
            // If this process dies before it has named the command, the watchdog finds that by its mark.
            tellWatchdog(List.of(), grace);
        } catch (IOException noShell) {
            goOnUnwatched(noShell);
        }
        try {
            this.process = builder.start();
        } catch (IOException unstartable) {
            dismissWatchdog();
            throw unstartable;
        }
        tree.add(process.toHandle());
        tellWatchdog(List.of(process.toHandle()), grace);
    }

    private static Optional<LinuxProcess> self() {
        return LinuxProcess.of(ProcessHandle.current());
    }

    /** Emits its exit code, which is 128 and the number of the signal if one has ended it. */
    public Mono<Integer> exit() {
        return Mono.fromFuture(process::onExit).map(Process::exitValue);
    }

    /** Passes on a signal that this process has got. */
    public void send(SignalCatcher.Kind signal) {
        tree.includeOrphans();
        tree.find();
        if (signal == SignalCatcher.Kind.TERM) {
            process.destroy();
        } else if (process.isAlive() && !(signal == SignalCatcher.Kind.INT && isInForeground())) {
            try {
                new ProcessBuilder("/bin/sh", "-c", "kill -s " + signal + " " + process.pid())
                        .start()
                        .onExit()
                        .join();
            } catch (IOException noShell) {
                // Java itself can only ask it to end, which is what the other two usually mean.
                process.destroy();
            }
        }
    }

    /** A terminal sends Ctrl-C to the command itself, and many commands take a second one as the order to abort. */
    private static boolean isInForeground() {
        return self().filter(LinuxProcess::isInForeground).isPresent();
    }

    /**
     * Ends the command and all that it has started: by SIGTERM, and by SIGKILL after the grace. Blocks until then. A
     * command that has ended without any signal keeps what it has left in the background.
     */
    public void stop() {
        if (process.isAlive() || (process.exitValue() > SIGNALLED && process.exitValue() <= SIGNALLED + LAST_SIGNAL)) {
            tree.includeOrphans();
        }
        // A second grace could last until after the lock has passed on.
        tree.stop(grace, left -> tellWatchdog(left, Duration.ZERO));
        dismissWatchdog();
        process.onExit().join();
    }

    private void tellWatchdog(List<ProcessHandle> processes, Duration itsGrace) {
        ParentDeathWatchdog present = watchdog;
        try {
            if (present != null) {
                present.watch(processes, itsGrace);
            }
        } catch (IOException killed) {
            goOnUnwatched(killed);
        }
    }

    private void goOnUnwatched(IOException cause) {
        dismissWatchdog();
        warnings.accept("The command would go on if this process were killed: " + cause.getMessage());
    }

    private void dismissWatchdog() {
        ParentDeathWatchdog present = watchdog;
        watchdog = null;
        if (present != null) {
            present.dismiss();
        }
    }
}
