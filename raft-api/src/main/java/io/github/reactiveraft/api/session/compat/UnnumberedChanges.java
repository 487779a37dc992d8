package io.github.reactiveraft.api.session.compat;

import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.WatchPosition;
import org.jspecify.annotations.Nullable;

/** Members of release 0.1 tell only the index of a change, so the client counts the changes of each command. */
public final class UnnumberedChanges {

    private UnnumberedChanges() {}

    /**
     * The change with a position after which a watch can resume.
     *
     * @param before the position of the previous change; null if there was none
     */
    public static <T> Change<T> numbered(Change<T> change, @Nullable WatchPosition before) {
        if (change.position().isOfKnownLog()) {
            return change;
        }
        int count = before != null && before.index() == change.index() ? before.count() : 0;
        return new Change<>(change.index(), change.value(), new WatchPosition(change.index(), count + 1, 0, 0, 0));
    }
}
