package io.github.reactiveraft.benchmarks.trace;

import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.RaftResponse;
import io.github.reactiveraft.benchmarks.trace.Mark.Kind;
import io.github.reactiveraft.core.protocol.Effect;
import io.github.reactiveraft.core.protocol.Event;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.StepObserver;
import java.util.List;

/** Marks the steps that an entry takes on a member's loop. */
public record TracedSteps(Trace trace) implements StepObserver {

    @Override
    public void onStep(Event event, List<Effect> effects, RaftView view) {
        if (event instanceof Event.Proposed) {
            trace.mark(Kind.PROPOSED, view.log().lastIndex());
        } else if (event instanceof Event.AppendReceived append
                && append.request().entries().isEmpty()) {
            trace.mark(Kind.HEARTBEAT, 0);
        } else if (event instanceof Event.AppendReceived) {
            trace.mark(Kind.RECEIVED, view.log().lastIndex());
        } else if (event instanceof Event.AppendAnswered answer
                && answer.response() instanceof RaftResponse.Appended appended) {
            trace.mark(Kind.ACKNOWLEDGED, appended.matchIndex());
        } else if (event instanceof Event.Persisted) {
            trace.mark(Kind.PERSISTED, view.durableIndex());
            trace.markVirtualMachine();
        }
    }

    @Override
    public void onApplied(EntryBatch entries) {
        trace.mark(Kind.APPLIED, entries.lastIndex());
    }
}
