package io.github.reactiveraft.core.host.internal.catalog;

import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.api.session.Fields;

/** A client of release 0.3 does not see learners and preferred leaders, so its move of a group would drop them. */
final class LegacyMove {

    private LegacyMove() {}

    /**
     * Throws {@link IllegalArgumentException} for such a move.
     *
     * @param rest what follows the spec in the command; only later clients write a field there
     */
    static void requireNoRolesDropped(GroupSpec present, Fields rest) {
        if (!rest.hasMore() && !CatalogChange.withRole(present).isEmpty()) {
            throw new IllegalArgumentException("The group " + present.name()
                    + " has learners or preferred leaders: move it with release 0.4 or later");
        }
    }
}
