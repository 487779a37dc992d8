package io.github.reactiveraft.benchmarks.probe;

import com.sun.management.OperatingSystemMXBean;
import io.github.reactiveraft.benchmarks.system.Caller;
import io.github.reactiveraft.benchmarks.system.GroupSystem;
import io.github.reactiveraft.benchmarks.system.MeasuredSystem;
import io.github.reactiveraft.benchmarks.system.ServedSystem;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.ServiceLoader;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * The common part of member and client processes: they answer questions over standard input and output, and exit when
 * the input ends.
 */
abstract sealed class ProbeMain permits MemberMain, LoadMain, LockMain, HostMain, GroupLoadMain {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final long EXIT_SECONDS = 5;

    private final ScheduledThreadPoolExecutor pauses =
            new ScheduledThreadPoolExecutor(1, task -> daemon(task, "pauses"));
    private final OperatingSystemMXBean system = (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
    private final Dialogue dialogue;

    ProbeMain() {
        // Output of the measured system must not mix with the answers.
        PrintStream answers = System.out;
        System.setOut(System.err);
        this.dialogue = new Dialogue(answers, System.err);
    }

    /** Reports that it is ready, answers questions, and ends the process. */
    final void converse() throws IOException {
        dialogue.say("ready");
        dialogue.run(new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)));
        Thread watch = daemon(ProbeMain::haltLater, "halt");
        watch.start();
        System.exit(0);
    }

    /** Ends the process even if a system's threads keep running or wait for lost members. */
    private static void haltLater() {
        try {
            new CountDownLatch(1).await(EXIT_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException atOnce) {
            Thread.currentThread().interrupt();
        }
        Runtime.getRuntime().halt(0);
    }

    final Dialogue dialogue() {
        return dialogue;
    }

    final LoadRun loads(Caller caller) {
        return new LoadRun(caller, System::nanoTime, system::getProcessCpuTime, pauses, TIMEOUT);
    }

    /** Runs a load and returns its result; reports the begin and the end of the measurement. */
    final Words load(Caller caller, Words question) throws InterruptedException {
        return loads(caller)
                .run(LoadSpec.of(question), new LoadRun.Phases() {
                    @Override
                    public void begun() {
                        dialogue.say("begun");
                    }

                    @Override
                    public void ended() {
                        dialogue.say("ended");
                    }

                    @Override
                    public void failure(Throwable cause) {
                        System.err.println("Some calls failed, the first one with:");
                        cause.printStackTrace();
                    }
                })
                .words();
    }

    /** The used heap after a garbage collection. */
    final Words heap() {
        System.gc();
        return Words.of("heap")
                .with(
                        "used",
                        ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed());
    }

    static MeasuredSystem system(String name) {
        return system(name, List.of(MeasuredSystem.class));
    }

    static <S extends ServedSystem> S system(String name, List<Class<? extends S>> kinds) {
        return kinds.stream()
                .<S>flatMap(kind -> ServiceLoader.load(kind).stream().map(ServiceLoader.Provider::get))
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("No system " + name + " on the class path"));
    }

    static GroupSystem groupSystem(String name) {
        return ServiceLoader.load(GroupSystem.class).stream()
                .map(ServiceLoader.Provider::get)
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(name + " cannot run many groups"));
    }

    private static Thread daemon(Runnable task, String name) {
        Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        return thread;
    }
}
