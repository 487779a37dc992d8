package io.github.reactiveraft.test.chaos.mistakes;

import io.github.reactiveraft.api.ClusterId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Numbers the clusters of a run from 1, in the order of their appearance. A cluster that begins without an id keeps its
 * number when it gets one: no other cluster exists until then.
 */
public final class Histories {

    private final List<ClusterId> ids = new ArrayList<>();
    private final Map<Integer, Duration> continuousSince = new TreeMap<>();

    Histories() {}

    /** The number of the cluster with this id, or of the one without an id. */
    public int numberOf(Optional<ClusterId> id) {
        if (id.isEmpty()) {
            return 1;
        }
        if (!ids.contains(id.get())) {
            ids.add(id.get());
        }
        return ids.indexOf(id.get()) + 1;
    }

    /**
     * Whether a member of this cluster that is ready now was ready at that time, and has run ever since without being
     * cut off. If so, the log's time has kept its pace.
     */
    public boolean hasRunSince(int number, Duration time) {
        Duration since = continuousSince.get(number);
        return since != null && since.compareTo(time) <= 0;
    }

    boolean isKnown(ClusterId id) {
        return ids.contains(id);
    }

    void onContinuity(Map<Integer, Duration> since) {
        continuousSince.clear();
        continuousSince.putAll(since);
    }
}
