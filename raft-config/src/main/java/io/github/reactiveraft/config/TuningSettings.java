package io.github.reactiveraft.config;

import static io.github.reactiveraft.config.internal.Setting.BACKGROUND_BYTES_PER_SECOND;
import static io.github.reactiveraft.config.internal.Setting.BATCH_BYTES;
import static io.github.reactiveraft.config.internal.Setting.BATCH_ENTRIES;
import static io.github.reactiveraft.config.internal.Setting.CLIENT_SESSION_TIMEOUT;
import static io.github.reactiveraft.config.internal.Setting.CONNECTIONS;
import static io.github.reactiveraft.config.internal.Setting.CONNECTION_MEMORY;
import static io.github.reactiveraft.config.internal.Setting.CONNECT_TIMEOUT;
import static io.github.reactiveraft.config.internal.Setting.DIGEST_ENTRIES;
import static io.github.reactiveraft.config.internal.Setting.DISK_STALL;
import static io.github.reactiveraft.config.internal.Setting.ELECTION_TIMEOUT;
import static io.github.reactiveraft.config.internal.Setting.ELECTION_TIMEOUT_MAX;
import static io.github.reactiveraft.config.internal.Setting.ENTRY_BYTES;
import static io.github.reactiveraft.config.internal.Setting.FORWARDING;
import static io.github.reactiveraft.config.internal.Setting.HEARTBEAT;
import static io.github.reactiveraft.config.internal.Setting.PENDING_BYTES;
import static io.github.reactiveraft.config.internal.Setting.PENDING_COUNT;
import static io.github.reactiveraft.config.internal.Setting.READMIT_EMPTY_MEMBERS;
import static io.github.reactiveraft.config.internal.Setting.RECONNECT_BACKOFF;
import static io.github.reactiveraft.config.internal.Setting.RECONNECT_BACKOFF_MAX;
import static io.github.reactiveraft.config.internal.Setting.SEGMENT_BYTES;
import static io.github.reactiveraft.config.internal.Setting.SNAPSHOT_BYTES;
import static io.github.reactiveraft.config.internal.Setting.SNAPSHOT_ENTRIES;
import static io.github.reactiveraft.config.internal.Setting.SNAPSHOT_TRAILING_ENTRIES;
import static io.github.reactiveraft.config.internal.Setting.TAIL_BYTES;
import static io.github.reactiveraft.config.internal.Setting.TIMEOUT;
import static io.github.reactiveraft.config.internal.Setting.UNSAFE_NO_SESSIONS;
import static io.github.reactiveraft.config.internal.Setting.WATCH_BYTES;
import static io.github.reactiveraft.config.internal.Setting.WINDOW_BYTES;
import static io.github.reactiveraft.config.internal.Setting.WINDOW_COUNT;
import static io.github.reactiveraft.config.internal.Setting.WORKERS;

import io.github.reactiveraft.api.RaftLimits;
import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.api.RaftTiming;
import io.github.reactiveraft.api.SessionPolicy;
import io.github.reactiveraft.api.SnapshotPolicy;
import io.github.reactiveraft.config.internal.Setting;
import io.github.reactiveraft.config.internal.SettingValues;
import io.github.reactiveraft.config.internal.ValueParser;
import io.github.reactiveraft.core.storage.StorageSettings;
import io.github.reactiveraft.transport.rsocket.RSocketRaftTransport;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** Turns the settings that tune a node into the library's own types, which check their ranges. */
final class TuningSettings {

    private static final int HEARTBEATS_IN_A_TIMEOUT = 5;
    private static final Duration SHORTEST_HEARTBEAT = Duration.ofMillis(5);
    private static final Duration LONGEST_HEARTBEAT = Duration.ofSeconds(10);
    /** By default, a tenth of the entries between two snapshots is kept in the log. */
    private static final int TRAILING_DIVISOR = 10;

    private final SettingValues values;

    TuningSettings(SettingValues values) {
        this.values = values;
    }

    void applyTo(RaftSettings.Spec spec) {
        RaftTiming timing = timing();
        spec.timing(timing.heartbeat(), timing.electionTimeoutMin(), timing.electionTimeoutMax());
        if (values.has(DISK_STALL)) {
            Duration stall = values.duration(DISK_STALL);
            spec.diskStall(values.checked(() -> timing.withDiskStall(stall), DISK_STALL)
                    .diskStall());
        }
        if (values.isOn(READMIT_EMPTY_MEMBERS)) {
            spec.readmitEmptyMembers();
        }
        int digests = values.smallNumber(DIGEST_ENTRIES);
        long background = values.number(BACKGROUND_BYTES_PER_SECOND);
        checkRange(one -> one.digests(digests), DIGEST_ENTRIES);
        checkRange(one -> one.backgroundBytesPerSecond(background), BACKGROUND_BYTES_PER_SECOND);
        spec.limits(limits())
                .snapshots(snapshots())
                .sessions(sessions())
                .forwarding(values.isOn(FORWARDING))
                .digests(digests)
                .backgroundBytesPerSecond(background);
    }

    /** The builder checks these only when it is done, and then the message could not name the setting. */
    private void checkRange(Consumer<RaftSettings.Spec> change, Setting setting) {
        values.checked(
                () -> RaftSettings.of(
                        spec -> change.accept(spec.cluster("any").node("any").joining())),
                setting);
    }

    /** The times that are not given keep their usual ratio to the others. */
    private RaftTiming timing() {
        Duration given = values.duration(ELECTION_TIMEOUT);
        Duration heartbeat = values.has(HEARTBEAT) ? values.duration(HEARTBEAT) : usualHeartbeat(given);
        Duration shortest = values.has(ELECTION_TIMEOUT)
                ? given
                : Collections.max(List.of(given, heartbeat.multipliedBy(HEARTBEATS_IN_A_TIMEOUT)));
        Duration longest =
                values.has(ELECTION_TIMEOUT_MAX) ? values.duration(ELECTION_TIMEOUT_MAX) : shortest.multipliedBy(2);
        return values.checked(
                () -> new RaftTiming(heartbeat, shortest, longest), HEARTBEAT, ELECTION_TIMEOUT, ELECTION_TIMEOUT_MAX);
    }

    private static Duration usualHeartbeat(Duration electionTimeout) {
        Duration share = electionTimeout.dividedBy(HEARTBEATS_IN_A_TIMEOUT);
        return Collections.max(List.of(SHORTEST_HEARTBEAT, Collections.min(List.of(share, LONGEST_HEARTBEAT))));
    }

    private RaftLimits limits() {
        Setting[] parts = {
            ENTRY_BYTES,
            BATCH_ENTRIES,
            BATCH_BYTES,
            WINDOW_COUNT,
            WINDOW_BYTES,
            PENDING_COUNT,
            PENDING_BYTES,
            TAIL_BYTES,
            WATCH_BYTES
        };
        int[] of = Stream.of(parts).mapToInt(values::smallNumber).toArray();
        return values.checked(
                () -> new RaftLimits(of[0], of[1], of[2], of[3], of[4], of[5], of[6], of[7], of[8]), parts);
    }

    private SnapshotPolicy snapshots() {
        long entries = values.number(SNAPSHOT_ENTRIES);
        long bytes = values.number(SNAPSHOT_BYTES);
        long trailing = values.has(SNAPSHOT_TRAILING_ENTRIES)
                ? values.number(SNAPSHOT_TRAILING_ENTRIES)
                : entries / TRAILING_DIVISOR;
        return values.checked(
                () -> new SnapshotPolicy(entries, bytes, trailing),
                SNAPSHOT_ENTRIES,
                SNAPSHOT_BYTES,
                SNAPSHOT_TRAILING_ENTRIES);
    }

    private SessionPolicy sessions() {
        SessionPolicy usual = values.isOn(UNSAFE_NO_SESSIONS) ? SessionPolicy.unsafeNone() : SessionPolicy.defaults();
        SessionPolicy lasting =
                values.parsed(CLIENT_SESSION_TIMEOUT, text -> usual.withTimeout(ValueParser.duration(text)));
        return values.parsed(TIMEOUT, text -> lasting.withRequestTimeout(ValueParser.duration(text)));
    }

    StorageSettings storage() {
        int bytes = values.smallNumber(SEGMENT_BYTES);
        return values.checked(() -> StorageSettings.defaults().withSegmentBytes(bytes), SEGMENT_BYTES);
    }

    RSocketRaftTransport appliedTo(RSocketRaftTransport transport) {
        Duration first = values.duration(RECONNECT_BACKOFF);
        Duration longest = values.duration(RECONNECT_BACKOFF_MAX);
        RSocketRaftTransport tuned = values.checked(
                () -> transport.reconnectBackoff(first, longest), RECONNECT_BACKOFF, RECONNECT_BACKOFF_MAX);
        tuned = ifSet(tuned, CONNECT_TIMEOUT, values::duration, RSocketRaftTransport::connectTimeout);
        tuned = ifSet(tuned, WORKERS, values::smallNumber, RSocketRaftTransport::workers);
        tuned = ifSet(tuned, CONNECTIONS, values::smallNumber, RSocketRaftTransport::connections);
        return ifSet(tuned, CONNECTION_MEMORY, values::number, RSocketRaftTransport::memory);
    }

    /** Applies a setting to an immutable builder, unless the user has left it out. */
    <B, V> B ifSet(B builder, Setting setting, Function<Setting, V> read, BiFunction<B, V, B> apply) {
        if (!values.has(setting)) {
            return builder;
        }
        V value = read.apply(setting);
        return values.checked(() -> apply.apply(builder, value), setting);
    }
}
