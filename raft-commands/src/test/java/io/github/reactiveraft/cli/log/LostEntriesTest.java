package io.github.reactiveraft.cli.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.core.storage.LostEnd;
import io.github.reactiveraft.core.storage.StorageFinding;
import io.github.reactiveraft.core.storage.StorageVerdict;
import org.junit.jupiter.api.Test;

class LostEntriesTest {
    private static String text(EntryId lastKnown) {
        StorageFinding cause = new StorageFinding(StorageVerdict.DOUBTFUL, "segment", 0, 0, "no valid frame", 0, 0);
        return LostEntries.of(new LostEnd("n1", new EntryId(1, 29), lastKnown, cause))
                .text();
    }

    @Test
    void lossWithinOneTermBeginsAtTheGap() {
        assertThat(text(new EntryId(1, 47))).isEqualTo("It lacks the entries 30 to 47 (segment: no valid frame).");
    }

    /** The damage may hide that the log was truncated. */
    @Test
    void lossThatReachesALaterTermMayBeginBeforeTheGap() {
        assertThat(text(new EntryId(2, 47))).contains("30 to 47", "may also have overwritten the last entries before");
    }
}
