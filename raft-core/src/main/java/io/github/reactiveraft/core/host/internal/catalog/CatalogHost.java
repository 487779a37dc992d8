package io.github.reactiveraft.core.host.internal.catalog;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.api.session.Fields;
import java.util.Collections;
import java.util.SortedSet;

/** What the catalog knows of a host beside its membership. */
public record CatalogHost(NodeId id, String zone, SortedSet<String> kinds, State state) {
    /** Whether a host is to stay. */
    public enum State {
        ACTIVE,
        DRAINING,
        LEAVING
    }

    /** A member that has not told its zone and kinds yet. */
    static CatalogHost unregistered(NodeId id) {
        return new CatalogHost(id, "", Collections.emptySortedSet(), State.ACTIVE);
    }

    public boolean isActive() {
        return state == State.ACTIVE;
    }

    public boolean accepts(GroupSpec spec) {
        return isActive() && kinds.contains(spec.kind());
    }

    public boolean mayVote(GroupSpec spec) {
        return accepts(spec) && !spec.learners().contains(id);
    }

    CatalogHost with(State next) {
        return new CatalogHost(id, zone, kinds, next);
    }

    String line() {
        return Fields.line("host", id, zone, kinds, state);
    }

    static CatalogHost read(Fields in) {
        return new CatalogHost(in.host(), in.text(), in.set(kind -> kind), State.valueOf(in.text()));
    }
}
