package io.github.reactiveraft.core.runtime.internal.proposal;

import io.github.reactiveraft.api.model.Proposal;
import java.util.ArrayList;
import java.util.List;

/** Has a command executed, and writes down what it is told. */
final class Witness {

    private final List<Object> answers = new ArrayList<>();
    private boolean isWithdrawn;
    private boolean isTaken;
    private int endCount;

    /** Says no when asked. */
    Witness withdrawn() {
        isWithdrawn = true;
        return this;
    }

    Witness submit(ProposalQueue<Long> proposals, Proposal command) {
        proposals
                .submit(command, this::claim, () -> endCount++)
                .subscribe(answers::add, failure -> answers.add(failure.getClass()));
        return this;
    }

    private boolean claim() {
        isTaken = !isWithdrawn;
        return isTaken;
    }

    boolean isTaken() {
        return isTaken;
    }

    /** How often it was told that nothing of the command waits any more. */
    int endCount() {
        return endCount;
    }

    /** Results, and the types of failures. */
    List<Object> answers() {
        return answers;
    }
}
