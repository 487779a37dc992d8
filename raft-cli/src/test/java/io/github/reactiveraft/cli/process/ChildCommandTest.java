package io.github.reactiveraft.cli.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.processes.ChildProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Flux;
import reactor.core.scheduler.Schedulers;

/** Real processes, in a session of their own. Each script prints the ids of those that the test looks at. */
@EnabledOnOs(OS.LINUX)
@Tag("slow")
class ChildCommandTest {

    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final Duration SHORT = Duration.ofMillis(100);
    private static final Duration ENDLESS = Duration.ofHours(1);

    /** Starts a process that ignores SIGTERM. */
    private static final String STUBBORN = "/bin/sh -c 'trap \"\" TERM; echo worker $$; exec /bin/sleep 600'";

    private final List<ChildProcess> holders = new ArrayList<>();
    private final List<ProcessHandle> seen = new ArrayList<>();

    @TempDir
    private Path directory = Path.of("");

    /** What {@code raft lock} does while it holds the lock. Its arguments are the grace and a script. */
    static final class Holder {
        public static void main(String[] arguments) throws IOException {
            ChildCommand child = new ChildCommand(
                    List.of("/bin/sh", "-c", arguments[1]),
                    Map.of(),
                    Duration.parse(arguments[0]),
                    System.err::println);
            System.out.println("holder " + ProcessHandle.current().pid());
            child.exit().block();
            child.stop();
        }
    }

    @AfterEach
    void killAll() {
        holders.forEach(ChildProcess::close);
        seen.forEach(ProcessHandle::destroyForcibly);
    }

    private ChildProcess start(Duration grace, String script, String... variables) {
        List<String> command = new ArrayList<>(List.of("setsid", "env"));
        command.addAll(List.of(variables));
        String classes = System.getProperty("java.class.path");
        command.addAll(ChildProcess.java(
                "32m",
                List.of("-XX:TieredStopAtLevel=1", "-cp", classes, Holder.class.getName(), grace.toString(), script)));
        ChildProcess holder = ChildProcess.start(directory, command);
        holders.add(holder);
        return holder;
    }

    private ProcessHandle process(ChildProcess holder, String name) {
        long pid = Long.parseLong(awaitLine(holder, name + " ").substring(name.length() + 1));
        ProcessHandle process = ProcessHandle.of(pid).orElseThrow();
        seen.add(process);
        return process;
    }

    /** Also after the end of the holder. */
    private static String awaitLine(ChildProcess holder, String start) {
        until(() -> holder.outLines().stream().anyMatch(line -> line.startsWith(start)));
        return holder.awaitLine(start);
    }

    /** One that has ended has no command, even if nobody has collected its exit code yet. */
    private static boolean hasEnded(ProcessHandle process) {
        return process.info().command().isEmpty();
    }

    private static void until(BooleanSupplier condition) {
        Flux.interval(Duration.ofMillis(10), Schedulers.single())
                .onBackpressureDrop()
                .filter(tick -> condition.getAsBoolean())
                .blockFirst(LIMIT);
    }

    @Test
    void killedHolderNeedsNoToolsToStopAllThatTheCommandHasStarted() {
        ChildProcess holder = start(SHORT, "/usr/bin/env -i " + STUBBORN + "; exit", "PATH=" + directory);
        ProcessHandle worker = process(holder, "worker");

        process(holder, "holder").destroyForcibly();

        until(() -> hasEnded(worker));
    }

    @Test
    void killedGroupTakesACommandAlongThatHasItsOwnGroup() throws IOException {
        ChildProcess holder = start(SHORT, "exec setsid " + STUBBORN);
        ProcessHandle worker = process(holder, "worker");

        new ProcessBuilder(
                        "sh",
                        "-c",
                        "kill -s KILL -- -" + process(holder, "holder").pid())
                .start()
                .onExit()
                .join();

        until(() -> hasEnded(worker));
    }

    @Test
    void watchdogWaitsForWhatStartsDuringTheGraceAndNoLonger() {
        ChildProcess holder = start(
                ENDLESS,
                "last() { " + STUBBORN + " & exit; }; trap last TERM; echo command $$; while :; do sleep 0.02; done");
        ProcessHandle command = process(holder, "command");
        ProcessHandle self = process(holder, "holder");
        ProcessHandle watchdog =
                self.children().filter(one -> !one.equals(command)).findFirst().orElseThrow();
        seen.add(watchdog);

        self.destroyForcibly();

        ProcessHandle worker = process(holder, "worker");
        until(() -> hasEnded(command));
        assertThat(hasEnded(watchdog)).isFalse();
        worker.destroyForcibly();
        until(() -> hasEnded(watchdog));
    }

    /** As when a terminal closes, or a service manager signals all processes. */
    @Test
    void holderStopsWhatAScriptLeavesBehindThatASignalHasEnded() {
        ChildProcess holder = start(SHORT, "echo command $$; " + STUBBORN + "; exit");
        ProcessHandle worker = process(holder, "worker");

        process(holder, "command").destroy();

        assertThat(holder.exitCode()).isZero();
        until(() -> hasEnded(worker));
    }

    @Test
    void holderThatIsKilledDuringTheGraceGivesNoSecondOne() {
        ChildProcess holder = start(
                ENDLESS,
                "echo command $$; sh -c 'trap \"echo asked\" TERM; echo worker $$; while :; do sleep 0.02; done'; exit");
        ProcessHandle worker = process(holder, "worker");
        process(holder, "command").destroy();
        awaitLine(holder, "asked");

        process(holder, "holder").destroyForcibly();

        until(() -> hasEnded(worker));
    }

    @Test
    void commandThatEndsByItselfLeavesItsBackgroundProcessesAndNoWatchdog() throws IOException {
        ChildProcess holder = start(SHORT, "echo command $$; " + STUBBORN + " & read -r line; exit 1");
        ProcessHandle worker = process(holder, "worker");
        process(holder, "command");
        List<ProcessHandle> children = process(holder, "holder").children().toList();

        holder.input().close();

        assertThat(holder.exitCode()).isZero();
        until(() -> children.stream().allMatch(ChildCommandTest::hasEnded));
        assertThat(children).hasSize(2);
        assertThat(hasEnded(worker)).isFalse();
    }
}
