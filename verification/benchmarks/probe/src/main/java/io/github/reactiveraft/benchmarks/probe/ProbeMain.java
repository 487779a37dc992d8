package io.github.reactiveraft.benchmarks.probe;

import io.github.reactiveraft.benchmarks.system.Caller;
import io.github.reactiveraft.benchmarks.system.MeasuredSystem;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.reflect.Constructor;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;

/**
 * The common part of {@link MemberMain} and {@link LoadMain}: they answer questions over standard input and output, and
 * exit when the input ends. An earlier release runs with its own two classes, so their names and arguments must not
 * change, nor the questions about a single group that those classes know.
 */
abstract sealed class ProbeMain permits MemberMain, LoadMain {

    private static final Duration STALL_TIMEOUT = Duration.ofSeconds(10);

    final Dialogue dialogue = new Dialogue(System.out, System.err);
    final MeasuredSystem<?, ?> system;
    private final ScheduledExecutorService pauses =
            Executors.newSingleThreadScheduledExecutor(task -> new Thread(task, "pauses"));

    ProbeMain(Words arguments) throws ReflectiveOperationException {
        // Output of the measured system must not mix with the answers.
        System.setOut(System.err);
        Constructor<?> constructor = Class.forName(arguments.text("system")).getDeclaredConstructor();
        constructor.setAccessible(true);
        this.system = (MeasuredSystem<?, ?>) constructor.newInstance();
    }

    /** Reports that it is ready, answers questions, and ends the process. */
    final void converse() throws IOException {
        dialogue.say("ready");
        dialogue.run(new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)));
        // The shutdown hooks of a system may wait for members that are gone.
        Runtime.getRuntime().halt(0);
    }

    final LoadRun loads(Caller caller) {
        return new LoadRun(caller, System::nanoTime, pauses, STALL_TIMEOUT);
    }

    final Words load(Caller caller, Words question) throws InterruptedException {
        return loads(caller).run(LoadSpec.of(question), dialogue::say);
    }
}
