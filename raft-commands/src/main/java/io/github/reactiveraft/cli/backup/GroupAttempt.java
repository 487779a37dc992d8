package io.github.reactiveraft.cli.backup;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftStatus;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.api.host.HostClient;
import io.github.reactiveraft.api.internal.FailureReason;
import io.github.reactiveraft.api.session.SharedSchedulers;
import io.github.reactiveraft.core.Backups;
import io.github.reactiveraft.core.backup.Backup;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.tables.internal.client.ServiceSessions;
import io.github.reactiveraft.tables.internal.client.ShardBackup;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.IntFunction;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** One attempt to save a group, or all shards of one name. It reports nothing, because it may not count. It blocks. */
final class GroupAttempt {

    private static final int HOLD_ATTEMPTS = 3;
    private static final ServiceMessage STATUS = ServiceMessage.of("{\"raft-status\":{}}");

    final GroupSpec spec;

    // By the name of the group or shard.
    final Map<String, Backup> saved = new LinkedHashMap<>();
    final Map<String, ClusterId> clusterIds = new TreeMap<>();
    final Map<String, RaftException> failures = new LinkedHashMap<>();

    Moment moment = Moment.ONE;
    String whyApart = "";
    volatile boolean wasCutOff;

    private final Path directory;
    private final GroupsBackup.Listener listener;
    private final List<String> names;
    private final List<RaftClient<ServiceMessage, ServiceMessage, ServiceMessage>> clients;
    private boolean hasSentHolds;

    /** Whether the shards are of one moment, and if not, why. */
    enum Moment {
        ONE,
        NO_SERVICE,
        /** The cluster or the caller cannot hold a service. */
        NEVER_HELD,
        TORN
    }

    GroupAttempt(HostClient hosts, GroupSpec spec, Path directory, GroupsBackup.Listener listener) {
        this.spec = spec;
        this.directory = directory;
        this.listener = listener;
        this.names = spec.groupNames();
        this.clients = names.stream()
                .map(name -> hosts.group(name, ServiceMessage.codecs()))
                .toList();
    }

    static NodeId furthest(RaftClient<?, ?, ?> client) {
        return await(client.admin().memberStatuses()).stream()
                .flatMap(member -> member.status().stream())
                .max(Comparator.comparingLong(RaftStatus::lastApplied))
                .map(RaftStatus::node)
                .orElseThrow(() -> new RaftException.Unavailable("No member tells its status: name one with --node"));
    }

    /** @param gone closes the clients, so that no call waits for a group that will not answer */
    GroupAttempt run(boolean isLocalAllowed, Mono<Void> gone) throws IOException {
        Mono<Void> close = Flux.fromIterable(clients).flatMap(RaftClient::close).then();
        Disposable watch = gone.then(close).subscribe();
        try {
            if (names.size() > 1) {
                saveTogether(isLocalAllowed);
            }
            for (int shard = saved.size(); shard < names.size(); shard++) {
                saveAlone(shard, isLocalAllowed);
            }
        } finally {
            if (hasSentHolds) {
                ServiceSessions.end(clients, SharedSchedulers.timers()).block();
            }
            watch.dispose();
            close.block();
        }
        saved.forEach((group, backup) ->
                Backups.clusterIdentity(backup).ifPresent(identity -> clusterIds.put(group, identity.id())));
        return this;
    }

    GroupAttempt deleteFiles() throws IOException {
        for (Backup backup : saved.values()) {
            Files.delete(backup.file());
        }
        return this;
    }

    /** Leaves no file, and notes why, unless it has saved all shards as of one moment. */
    private void saveTogether(boolean isLocalAllowed) throws IOException {
        try {
            if (!isService(clients.get(0))) {
                moment = Moment.NO_SERVICE;
                whyApart = spec.name()
                        + " is no service, so its shards are saved one after the other, and are not of one moment";
                return;
            }
            for (int attempt = 0; attempt < HOLD_ATTEMPTS; attempt++) {
                if (saveHeld(attempt == HOLD_ATTEMPTS - 1)) {
                    return;
                }
            }
            moment = Moment.TORN;
            whyApart =
                    spec.name() + " could not be held: it may be migrating, or taking another backup or long snapshots";
        } catch (RaftException failure) {
            moment = isUnsupported(failure) || isLocalAllowed ? Moment.NEVER_HELD : Moment.TORN;
            whyApart = "The shards of " + spec.name() + " are saved one after the other, and are not of one moment: "
                    + failure.getMessage();
        }
    }

    /** Asked first, so that no command goes to another state machine that would accept its bytes. */
    private static boolean isService(RaftClient<ServiceMessage, ServiceMessage, ServiceMessage> client) {
        try {
            return new JsonMapper()
                    .readTree(await(client.read(STATUS)).json())
                    .at("/result/schema")
                    .isObject();
        } catch (JacksonException foreign) {
            return false;
        } catch (RaftException.Rejected rejected) {
            if (FailureReason.UNDECODABLE.isReasonOf(rejected) || FailureReason.QUERY_FAILED.isReasonOf(rejected)) {
                return false;
            }
            throw rejected;
        }
    }

    /** A cluster below feature level 2, or a caller without WRITE access, cannot do better. */
    private static boolean isUnsupported(RaftException failure) {
        return failure instanceof RaftException.Denied
                || FailureReason.UNKNOWN_BUILT_IN.isReasonOf(failure)
                || FailureReason.FEATURE_LEVEL_TOO_LOW.isReasonOf(failure);
    }

    private boolean saveHeld(boolean isLast) throws IOException {
        Map<Integer, Backup> held = new ConcurrentSkipListMap<>();
        IntFunction<Mono<Long>> save =
                shard -> store(shard, clients.get(shard).admin().takeBackup())
                        .doOnNext(backup -> held.put(shard, backup))
                        .map(Backup::index);
        boolean isOfOneMoment = false;
        hasSentHolds = true;
        try {
            isOfOneMoment = await(ShardBackup.attempt(clients, save, isLast, SharedSchedulers.timers()));
        } finally {
            for (Backup backup : isOfOneMoment ? List.<Backup>of() : held.values()) {
                Files.delete(backup.file());
            }
        }
        if (isOfOneMoment) {
            held.forEach((shard, backup) -> saved.put(names.get(shard), backup));
        }
        return isOfOneMoment;
    }

    /** One group that fails must not leave all others without a backup. */
    private void saveAlone(int shard, boolean isLocalAllowed) {
        try {
            saved.put(names.get(shard), take(shard, isLocalAllowed));
        } catch (RaftException.Denied ofAllGroups) {
            throw ofAllGroups;
        } catch (RaftException failure) {
            failures.put(names.get(shard), failure);
        }
    }

    private Backup take(int shard, boolean isLocalAllowed) {
        RaftClient<?, ?, ?> client = clients.get(shard);
        try {
            return await(store(shard, client.admin().takeBackup()));
        } catch (RaftException.Unavailable noLeader) {
            if (!isLocalAllowed) {
                throw noLeader;
            }
            return await(store(shard, client.admin().unsafeLocalBackup(furthest(client))));
        }
    }

    private Mono<Backup> store(int shard, Flux<ByteBuffer> chunks) {
        Path file = BackupManifest.file(directory, names.get(shard));
        Flux<ByteBuffer> watched = chunks.switchOnFirst((first, all) ->
                first.hasValue() ? all.doOnError(RaftException.Unavailable.class, lost -> wasCutOff = true) : all);
        return Backups.save(watched, file, listener.progress(file));
    }

    private static <T> T await(Mono<T> answer) {
        return Objects.requireNonNull(answer.block());
    }
}
