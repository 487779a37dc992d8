package io.github.reactiveraft.cli.process;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** A command that shares the standard streams of this process, and the processes that it starts. For any thread. */
public final class Child {

    private static final Path LINUX_STATUS = Path.of("/proc/self/stat");

    private final Process process;
    private final Duration grace;
    private final @Nullable Watchdog watchdog;

    /** Noted before each signal, because the system forgets where they belong when their parent ends. */
    private final Set<ProcessHandle> noted = ConcurrentHashMap.newKeySet();

    /**
     * Starts it, with these variables added to the environment.
     *
     * @param grace between SIGTERM and SIGKILL, when it is stopped or this process dies
     */
    public Child(List<String> command, Map<String, String> variables, Duration grace, Consumer<String> warnings)
            throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command).inheritIO();
        builder.environment().putAll(variables);
        this.process = builder.start();
        this.grace = grace;
        this.watchdog = watchdog(process, grace, warnings);
    }

    private static @Nullable Watchdog watchdog(Process process, Duration grace, Consumer<String> warnings) {
        try {
            return new Watchdog(process, grace);
        } catch (IOException noShell) {
            warnings.accept("The command would go on if this process were killed: " + noShell.getMessage());
            return null;
        }
    }

    /** Emits its exit code, which is 128 and the number of the signal if one has ended it. */
    public Mono<Integer> exit() {
        return Mono.fromFuture(process::onExit).map(Process::exitValue);
    }

    /** Passes on a signal that this process has got. */
    public void send(Signals.Kind signal) {
        note();
        if (signal == Signals.Kind.TERM) {
            process.destroy();
        } else if (process.isAlive() && !(signal == Signals.Kind.INT && isInForeground())) {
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
        try {
            String status = Files.readString(LINUX_STATUS, StandardCharsets.ISO_8859_1);
            // After the name: state, parent, process group, session, terminal, and the terminal's foreground group.
            String[] fields = status.substring(status.lastIndexOf(')') + 2).split(" ", -1);
            return fields[2].equals(fields[5]);
        } catch (IOException notLinux) {
            return false;
        }
    }

    /** Ends the command and all that it has started: by SIGTERM, and by SIGKILL after the grace. Blocks until then. */
    public void stop() {
        note();
        // The command first, so that it starts no other process when one of its own ends.
        process.destroy();
        noted.stream().filter(one -> one.pid() != process.pid()).forEach(ProcessHandle::destroy);
        CompletableFuture.allOf(noted.stream().map(ProcessHandle::onExit).toArray(CompletableFuture<?>[]::new))
                .completeOnTimeout(null, grace.toMillis(), TimeUnit.MILLISECONDS)
                .join();
        note();
        process.destroyForcibly();
        noted.forEach(ProcessHandle::destroyForcibly);
        if (watchdog != null) {
            watchdog.dismiss();
        }
        process.onExit().join();
    }

    private void note() {
        noted.add(process.toHandle());
        for (ProcessHandle parent : List.copyOf(noted)) {
            if (parent.isAlive()) {
                parent.descendants().forEach(noted::add);
            }
        }
    }
}
