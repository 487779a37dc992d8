package io.github.reactiveraft.core.runtime.internal.proposal;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.model.Proposal;
import io.github.reactiveraft.core.replicated.Applied;
import io.github.reactiveraft.core.runtime.Words;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class EntryOutcomesTest {

    private final EntryOutcomes<Long> outcomes = new EntryOutcomes<>(Words.N1);
    private final List<String> told = new ArrayList<>();

    @Test
    void eachEntryGetsTheOutcomeOfItsOwnIndex() {
        outcomes.onOffered(List.of(request("a", 2), request("b", 1)));
        outcomes.onAppended(5);
        outcomes.onOffered(List.of(request("c", 1)));
        outcomes.onAppended(9);

        for (long index = 4; index <= 10; index++) {
            outcomes.onApplied(index, Applied.nothing());
        }

        assertThat(told).containsExactly("a0 at 5", "a1 at 6", "b0 at 7", "c0 at 9");
    }

    @Test
    void refusalConcernsOnlyTheEntriesThatWereJustOffered() {
        outcomes.onOffered(List.of(request("a", 1)));
        outcomes.onAppended(5);
        outcomes.onOffered(List.of(request("b", 2)));

        outcomes.onRefused(new RaftException.Unavailable("hands over"));
        outcomes.onApplied(5, Applied.nothing());

        assertThat(told).containsExactly("b0 Unavailable", "b1 Unavailable", "a0 at 5");
    }

    @Test
    void appendedEntryStaysUnknownWhateverIsAppliedAtItsIndexAfterTheLeadership() {
        outcomes.onOffered(List.of(request("a", 2), request("b", 1)));
        outcomes.onAppended(5);
        outcomes.onApplied(5, Applied.nothing());

        outcomes.onLeadershipLost();
        outcomes.onApplied(6, Applied.nothing());
        outcomes.onOffered(List.of(request("c", 1)));
        outcomes.onAppended(7);
        outcomes.onApplied(7, Applied.nothing());

        assertThat(told).containsExactly("a0 at 5", "a1 OutcomeUnknown", "b0 OutcomeUnknown", "c0 at 7");
    }

    @Test
    void entryIsUnknownIfTheNodeStopsWhileTheCoreHasIt() {
        outcomes.onOffered(List.of(request("a", 1)));

        outcomes.onLeadershipLost();

        assertThat(told).containsExactly("a0 OutcomeUnknown");
    }

    private PendingEntries<Long> request(String name, int count) {
        return new PendingEntries<>() {
            @Override
            public int count() {
                return count;
            }

            @Override
            public int byteCount() {
                throw new AssertionError("The size decides no outcome");
            }

            @Override
            public void addTo(List<Proposal> proposals) {
                throw new AssertionError("The content decides no outcome");
            }

            @Override
            public boolean taken() {
                throw new AssertionError("It was taken before");
            }

            @Override
            public void applied(int position, long index, Applied<Long> applied) {
                told.add(name + position + " at " + index);
            }

            @Override
            public void failed(int position, RaftException cause) {
                told.add(name + position + " " + cause.getClass().getSimpleName());
            }
        };
    }
}
