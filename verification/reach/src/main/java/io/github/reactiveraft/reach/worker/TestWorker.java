package io.github.reactiveraft.reach.worker;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedOutputStream;
import java.io.BufferedReader;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.lang.instrument.ClassDefinition;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.platform.commons.JUnitException;
import org.junit.platform.engine.CancellationToken;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.EngineFilter;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/**
 * Runs tests of one module on request, so that many runs share the start and the compiled code of a JVM. A request is a
 * line on standard input, with tabs between its words. The answer is {@link #ANSWER} and the failure, if there is one.
 */
public final class TestWorker {

    /** Begins an answer on standard output, where the JVM and the tests' own processes may write too. */
    public static final String ANSWER = "@answer ";
    /** Records a test class. Its name, a tag expression and the file for the runs follow. */
    public static final String RECORD = "record";
    /** Runs a test method up to its first failure. Its unique id follows. */
    public static final String RUN = "run";
    /** Replaces the code of a class. Its name and a class file follow. */
    public static final String REPLACE = "replace";

    private static final int LONGEST_FAILURE = 300;
    private static final CompletableFuture<Instrumentation> INSTRUMENTATION = new CompletableFuture<>();

    /** Without BlockHound, which would register itself: it takes longer to rewrite the JDK than to run most tests. */
    private final Launcher launcher = LauncherFactory.create(LauncherConfig.builder()
            .enableTestExecutionListenerAutoRegistration(false)
            .build());

    private TestWorker() {}

    /** Receives the means to replace classes, because this class is also the JVM's agent. */
    public static void premain(@Nullable String options, Instrumentation instrumentation) {
        INSTRUMENTATION.complete(instrumentation);
    }

    /** Answers requests until standard input or the parent process ends. */
    public static void main(String[] arguments) {
        PrintStream answers = new PrintStream(System.out, true, UTF_8);
        System.setOut(System.err);
        // A mutant may loop for ever, and then nothing reads the end of the input.
        ProcessHandle.current().parent().ifPresent(TestWorker::haltWith);
        int exitCode = 0;
        try {
            TestWorker worker = new TestWorker();
            BufferedReader requests = new BufferedReader(new InputStreamReader(System.in, UTF_8));
            for (String line = requests.readLine(); line != null; line = requests.readLine()) {
                answers.println(ANSWER + worker.answer(line.split("\t", -1)));
            }
        } catch (Throwable fatal) {
            fatal.printStackTrace(System.err);
            exitCode = 1;
        }
        // Threads that tests have left behind would keep the JVM alive.
        Runtime.getRuntime().halt(exitCode);
    }

    /** Prints a failure to the log, and shortens it to one line. */
    static String describe(Throwable failure) {
        failure.printStackTrace(System.err);
        String text = failure.toString().replaceAll("\\s+", " ");
        return text.substring(0, Math.min(text.length(), LONGEST_FAILURE));
    }

    @SuppressWarnings("FutureReturnValueIgnored") // Nothing follows a halt.
    private static void haltWith(ProcessHandle parent) {
        parent.onExit().thenRun(() -> Runtime.getRuntime().halt(1));
    }

    private String answer(String[] request) throws IOException, ClassNotFoundException, UnmodifiableClassException {
        switch (request[0]) {
            case RUN -> {
                return run(request[1]);
            }
            case RECORD -> record(request[1], request[2], Path.of(request[3]));
            case REPLACE -> replace(request[1], Path.of(request[2]));
            default -> throw new IllegalArgumentException("There is no request named " + request[0]);
        }
        return "";
    }

    private String run(String uniqueId) {
        FirstFailure listener = new FirstFailure();
        try {
            launcher.execute(request()
                    .selectors(DiscoverySelectors.selectUniqueId(uniqueId))
                    .forExecution()
                    .cancellationToken(listener.cancellation)
                    .listeners(listener)
                    .build());
        } catch (JUnitException notFound) {
            return describe(notFound);
        }
        return listener.failure;
    }

    private void record(String testClass, String tags, Path file) throws IOException {
        ProbeRecorder recorder = new ProbeRecorder();
        launcher.execute(
                request()
                        .selectors(DiscoverySelectors.selectClass(testClass))
                        .filters(TagFilter.includeTags(tags))
                        .build(),
                recorder);
        try (DataOutputStream out = new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(file)))) {
            RecordedRun.writeAll(recorder.runs(), out);
        }
    }

    private static void replace(String className, Path classFile)
            throws IOException, ClassNotFoundException, UnmodifiableClassException {
        Class<?> type = Class.forName(className, false, ClassLoader.getSystemClassLoader());
        INSTRUMENTATION.join().redefineClasses(new ClassDefinition(type, Files.readAllBytes(classFile)));
    }

    private static LauncherDiscoveryRequestBuilder request() {
        return LauncherDiscoveryRequestBuilder.request()
                .filters(EngineFilter.includeEngines("junit-jupiter"))
                // The transport's check for leaks would be turned on for the tests of other modules too.
                .configurationParameter("junit.jupiter.extensions.autodetection.enabled", "false");
    }

    private static final class FirstFailure implements TestExecutionListener {

        private final CancellationToken cancellation = CancellationToken.create();
        private String failure = "";

        @Override
        public void executionFinished(TestIdentifier test, TestExecutionResult result) {
            if (result.getStatus() == TestExecutionResult.Status.FAILED && failure.isEmpty()) {
                failure = describe(result.getThrowable().orElseThrow());
                cancellation.cancel();
            }
        }
    }
}
