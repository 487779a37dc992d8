package io.github.reactiveraft.core.runtime.internal.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.core.internal.files.StoredDigest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The stored digest is of index 5, and the log ends at 9 when the node starts. */
class ReplayCoverageTest {

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "the digest covers the command,     false, 0,  5, true,  0, false",
        "a kill came after the digest,      false, 0,  6, true,  0, true",
        "the command ends the log,          false, 0,  9, true,  0, true",
        "the command is new,                false, 0, 10, true,  0, false",
        "the entry is no command,           false, 0,  6, false, 0, false",
        "the former run had not applied it, false, 5,  6, true,  0, false",
        "the former run had applied it,     false, 6,  6, true,  0, true",
        "all have agreed before it,         false, 0,  7, true,  6, true",
        "all have agreed on it,             false, 0,  7, true,  7, false",
        "a restart checks nothing,          true,  5,  5, true,  0, true",
        "all have agreed after a restart,   true,  5,  5, true,  5, false"
    })
    void replayIsUnchecked(
            String name, boolean was, long limit, long index, boolean isExecuted, long agreed, boolean expected) {
        ReplayCoverage coverage = started(was, limit);

        coverage.onApplied(index, isExecuted);
        coverage.onAgreed(agreed);

        assertThat(coverage.isUnchecked()).as(name).isEqualTo(expected);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "all is applied,                  0, 12, true,  12,  0",
        "the log has a tail,              0, 10, true,  12, 10",
        "this run has applied more,       5,  8, true,  12,  8",
        "an earlier run may have more,    0,  6, true,  12,  9",
        "a refused run adds nothing,      5, 11, false, 12,  5",
        "the log grew in a refused run,   0, 11, false, 12,  9"
    })
    void limitAtTheEnd(String name, long former, long applied, boolean isUsed, long lastIndex, long expected) {
        ReplayCoverage coverage = started(false, former);

        coverage.onApplied(applied, true);

        assertThat(coverage.limitAtEnd(isUsed, lastIndex)).as(name).isEqualTo(expected);
    }

    @Test
    void replayWithoutADigestIsUncheckedUntilWitnessesConfirmIt() {
        ReplayCoverage coverage = new ReplayCoverage(null, 9);

        coverage.onApplied(1, true);
        assertThat(coverage.isUnchecked()).isTrue();

        coverage.onConfirmed();
        assertThat(coverage.isUnchecked()).isFalse();
    }

    private static ReplayCoverage started(boolean isUnchecked, long limit) {
        return new ReplayCoverage(new StoredDigest(new EntryId(1, 5), 50, isUnchecked, limit), 9);
    }
}
