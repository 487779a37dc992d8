package io.github.reactiveraft.api.host.internal;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.host.GroupSpec;
import java.util.Map;
import reactor.core.publisher.Mono;

/** Stores the states that a {@link GroupsBackupRun} asks for, one name after the other. */
public interface GroupsSaver {

    /**
     * Saves a group or all its shards. It fails only if the whole backup is to fail.
     *
     * @param gone completes if the catalog no longer has these groups, so that it is useless to wait for them
     */
    Mono<? extends Attempt> save(GroupSpec spec, Mono<Void> gone);

    /** What was saved of one name. It is either kept or discarded, before the next attempt begins. */
    interface Attempt {

        /** The cluster id in each file that has one, by the name of the group or shard. */
        Map<String, ClusterId> clusterIds();

        /** Whether another attempt could not do better. */
        boolean isWhole();

        /** Whether a member has begun to send a state, and has not got to its end. */
        boolean wasCutOff();

        /** Makes it a part of the backup, and reports what it lacks. */
        Mono<Void> keep();

        /** Deletes what was saved, and reports nothing. */
        Mono<Void> discard();
    }
}
