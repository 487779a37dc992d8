package io.github.reactiveraft.core.runtime.internal.role;

import io.github.reactiveraft.api.model.RaftResponse.AppendRejected;
import io.github.reactiveraft.api.model.RaftResponse.Appended;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.Bench;
import io.github.reactiveraft.core.runtime.internal.log.LogCache;
import io.github.reactiveraft.core.runtime.internal.role.ReplicationCursor.Cut;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** A leader's log and view, and a peer that answers what a {@link ReplicationCursor} cuts for it. */
abstract class CursorFixture {

    final Bench bench = new Bench();
    final LogCache tail = bench.logCache(1024 * 1024);
    RaftView view;

    CursorFixture(RaftView view) {
        this.view = view;
    }

    final Cut next(ReplicationCursor cursor) {
        return Objects.requireNonNull(cursor.next(view, Integer.MAX_VALUE), "nothing to send");
    }

    final List<Cut> drainCuts(ReplicationCursor cursor) {
        List<Cut> cuts = new ArrayList<>();
        for (Cut cut = cursor.next(view, Integer.MAX_VALUE); cut != null; cut = cursor.next(view, Integer.MAX_VALUE)) {
            cuts.add(cut);
        }
        return cuts;
    }

    final List<String> drain(ReplicationCursor cursor) {
        return drainCuts(cursor).stream().map(CursorFixture::range).toList();
    }

    static void accept(ReplicationCursor cursor, Cut cut) {
        cursor.accepted(cut, new Appended(7, cut.request().verifiedIndex()));
    }

    final boolean reject(ReplicationCursor cursor, Cut cut, long lastIndex) {
        return cursor.rejected(cut, new AppendRejected(7, lastIndex, 0, lastIndex + 1), view);
    }

    static String range(Cut cut) {
        return cut.request().entries().firstIndex() + ".."
                + cut.request().entries().lastIndex();
    }
}
