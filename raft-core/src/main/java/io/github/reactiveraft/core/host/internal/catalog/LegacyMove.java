package io.github.reactiveraft.core.host.internal.catalog;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.api.session.Fields;
import java.util.Set;

/**
 * Refuses a move of a group by a client of an earlier release, if the move would drop learners or preferences of the
 * group that this client cannot see.
 */
final class LegacyMove {

    /** Releases 0.4 and 0.5 write "update", the spec and one flag. */
    private static final int OLDER_UPDATE_WORDS = 3;

    private LegacyMove() {}

    /**
     * An earlier client does not see preferred hosts without a vote, so it would drop them from a preference that it
     * means to keep. The leader checks this before it logs the command, because hosts of 0.5 would apply it.
     */
    static void requireNoHiddenHostDropped(Catalog catalog, String command) {
        String[] words = command.split(" ", -1);
        if (words.length != OLDER_UPDATE_WORDS || !words[0].equals("update")) {
            return;
        }
        GroupSpec wanted = GroupSpec.parse(new Fields(words[1]).text());
        for (CatalogGroup group : catalog.named(wanted.name())) {
            Set<NodeId> preferred = group.spec().preferredLeaders();
            boolean dropsHidden = preferred.stream()
                    .anyMatch(host -> !group.target().contains(host)
                            && !wanted.preferredLeaders().contains(host));
            if (dropsHidden
                    && !wanted.preferredLeaders().isEmpty()
                    && preferred.containsAll(wanted.preferredLeaders())) {
                throw new RaftException.Rejected(
                        "The group " + wanted.name() + " prefers " + preferred
                                + ", of which this client sees only those that vote: move it with release 0.6 or later",
                        null);
            }
        }
    }

    /**
     * Throws {@link IllegalArgumentException} for such a move.
     *
     * @param rest what follows the spec in the command; release 0.4 has added a field there, and 0.6 another
     */
    static void requireNoRolesDropped(GroupSpec present, Fields rest) {
        if (!rest.hasMore() && !CatalogChange.withRole(present).isEmpty()) {
            throw new IllegalArgumentException("The group " + present.name()
                    + " has learners or preferred leaders: move it with release 0.4 or later");
        }
        if (present.preferredZone().isPresent() && !(rest.hasMore() && rest.flag() && rest.hasMore())) {
            throw new IllegalArgumentException(
                    "The group " + present.name() + " has a preferred zone: move it with release 0.6 or later");
        }
    }
}
