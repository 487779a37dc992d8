package io.github.reactiveraft.tables.internal.machine;

import io.github.reactiveraft.tables.Default;
import io.github.reactiveraft.tables.internal.json.Scope;
import io.github.reactiveraft.tables.internal.json.TypeMapper;
import io.github.reactiveraft.tables.internal.machine.ServiceState.LogState;
import io.github.reactiveraft.tables.internal.machine.ServiceState.Migrating;
import io.github.reactiveraft.tables.internal.machine.ServiceState.Position;
import io.github.reactiveraft.tables.internal.machine.ServiceState.Topic;
import io.github.reactiveraft.tables.internal.schema.Schema;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * All of a {@link ServiceState} but the rows. It is in snapshots, so fields can only be added.
 *
 * @param pausedAt while the service is paused, the time of the backup that it was restored from
 */
public record StateHeader(
        Schema schema,
        Position position,
        Migrating migrating,
        Map<String, Topic> topics,
        Optional<LogState> log,
        @Default("0") long replayedDigest,
        Optional<Long> pausedAt) {

    static final StateHeader NEW = new StateHeader(
            Schema.NONE,
            new Position("", 0, 0),
            Migrating.of(List.of()),
            Map.of(),
            Optional.empty(),
            0,
            Optional.empty());

    static StateHeader decode(byte[] json) {
        return (StateHeader) TypeMapper.of(StateHeader.class).decode(json);
    }

    StateHeader paused() {
        return new StateHeader(schema, position, migrating, topics, log, replayedDigest, Optional.of(expiredUpTo()));
    }

    /** See {@link ServiceState#expiredUpTo}. */
    public long expiredUpTo() {
        return pausedAt.orElse(position.time());
    }

    byte[] encode() {
        return TypeMapper.of(StateHeader.class).encode(this, Scope.LENIENT);
    }
}
