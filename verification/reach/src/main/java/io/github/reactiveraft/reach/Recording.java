package io.github.reactiveraft.reach;

import io.github.reactiveraft.reach.worker.Cost;
import io.github.reactiveraft.reach.worker.RecordedRun;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import org.jacoco.core.data.ExecutionData;
import org.jacoco.core.data.ExecutionDataReader;

/**
 * What a suite has executed.
 *
 * @param fingerprint that of the suite at the time
 * @param runs one for each test method, or one of the simulator
 */
record Recording(String fingerprint, List<RecordedRun> runs) {

    /** Decodes the probes of a run. A class may occur twice: for the set-up, and for the method. */
    static List<ExecutionData> probesOf(RecordedRun run) {
        List<ExecutionData> classes = new ArrayList<>();
        ExecutionDataReader reader = new ExecutionDataReader(new ByteArrayInputStream(run.probes()));
        reader.setSessionInfoVisitor(session -> {});
        reader.setExecutionDataVisitor(classes::add);
        try {
            reader.read();
        } catch (IOException damaged) {
            throw new UncheckedIOException("The probes of " + run.id() + " cannot be read", damaged);
        }
        return classes;
    }

    boolean hasPassed() {
        return runs.stream().allMatch(RecordedRun::hasPassed);
    }

    Cost cost() {
        return runs.stream().map(RecordedRun::cost).reduce(Cost.NONE, Cost::plus);
    }

    /** Whether neither the suite nor a measured class that it has executed has changed since. */
    boolean isCurrent(Suite suite, MeasuredCode code) {
        return fingerprint.equals(suite.fingerprint())
                && runs.stream().flatMap(run -> probesOf(run).stream()).noneMatch(code::hasChangedSince);
    }
}
