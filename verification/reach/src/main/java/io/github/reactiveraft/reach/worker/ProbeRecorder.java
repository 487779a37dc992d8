package io.github.reactiveraft.reach.worker;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jacoco.agent.rt.RT;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/** Divides what JaCoCo's agent records during one test class among the methods of that class. */
final class ProbeRecorder implements TestExecutionListener {

    private final List<RecordedRun> runs = new ArrayList<>();
    private Cost lastReading = Cost.NONE;
    /** What ran before the first method. Each method needs it when it runs alone. */
    private @Nullable RecordedRun setUp;

    private @Nullable TestIdentifier method;
    private String failure = "";

    List<RecordedRun> runs() {
        return runs;
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        if (test.getParentId().isEmpty()) {
            RT.getAgent().reset();
            lastReading = Cost.reading(ProcessHandle.current());
        } else if (method == null && test.getSource().orElse(null) instanceof MethodSource) {
            method = test;
            if (setUp == null) {
                setUp = take(test);
            }
        }
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (result.getStatus() == TestExecutionResult.Status.FAILED && failure.isEmpty()) {
            failure = TestWorker.describe(result.getThrowable().orElseThrow());
        }
        if (method != null && method.equals(test)) {
            runs.add(withSetUp(take(test)));
            method = null;
        } else if (method == null && !failure.isEmpty()) {
            runs.add(take(test));
        }
    }

    private RecordedRun take(TestIdentifier test) {
        Cost reading = Cost.reading(ProcessHandle.current());
        RecordedRun run = new RecordedRun(
                test.getUniqueId(),
                failure,
                reading.minus(lastReading),
                RT.getAgent().getExecutionData(true));
        lastReading = reading;
        failure = "";
        return run;
    }

    /** JaCoCo's files may be concatenated. */
    private RecordedRun withSetUp(RecordedRun run) {
        RecordedRun shared = Objects.requireNonNull(setUp);
        ByteArrayOutputStream probes = new ByteArrayOutputStream();
        probes.writeBytes(shared.probes());
        probes.writeBytes(run.probes());
        return new RecordedRun(run.id(), run.failure(), run.cost().plus(shared.cost()), probes.toByteArray());
    }
}
