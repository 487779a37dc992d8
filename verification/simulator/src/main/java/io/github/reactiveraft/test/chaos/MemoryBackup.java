package io.github.reactiveraft.test.chaos;

import io.github.reactiveraft.api.Chunks;
import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.api.host.HostClient;
import io.github.reactiveraft.api.host.internal.GroupsBackupRun;
import io.github.reactiveraft.api.host.internal.GroupsSaver;
import io.github.reactiveraft.core.backup.internal.file.BackupReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/** One backup of all groups, which is decided as {@code raft groups backup} decides it, but writes no files. */
final class MemoryBackup implements GroupsSaver {

    /** The log that was saved, by the name of the group or shard. */
    final SortedMap<String, ClusterId> saved = new TreeMap<>();

    /** The groups and shards whose attempt has failed. */
    final Set<String> failed = new TreeSet<>();

    private final HostClient hosts;
    private final Scheduler timers;

    MemoryBackup(HostClient hosts, Scheduler timers) {
        this.hosts = hosts;
        this.timers = timers;
    }

    Mono<GroupsBackupRun.Result> run() {
        return hosts.admin().placement().flatMap(now -> GroupsBackupRun.of(hosts, now, List.of(), this, timers));
    }

    @Override
    public Mono<? extends Attempt> save(GroupSpec spec, Mono<Void> gone) {
        OfName attempt = new OfName(spec.groupNames());
        return Flux.fromIterable(spec.groupNames())
                .concatMap(attempt::save)
                .takeUntilOther(gone)
                .then(Mono.just(attempt));
    }

    private static ClusterIdentity identityOf(ByteBuffer file) {
        byte[] bytes = new byte[file.remaining()];
        file.get(bytes);
        try {
            return Objects.requireNonNull(
                    new BackupReader(Path.of("simulated.backup"), new ByteArrayInputStream(bytes)).identity());
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    private final class OfName implements Attempt {
        private final List<String> groups;
        private final Map<String, ClusterId> clusterIds = new TreeMap<>();
        private boolean wasCutOff;

        OfName(List<String> groups) {
            this.groups = groups;
        }

        Mono<ByteBuffer> save(String group) {
            return Mono.usingWhen(
                            Mono.fromSupplier(() -> hosts.group(group, new RegisterMachine())),
                            client -> Chunks.join(client.admin()
                                    .takeBackup()
                                    .switchOnFirst(
                                            (first, all) -> all.doOnError(lost -> wasCutOff |= first.hasValue()))),
                            RaftClient::close)
                    .doOnNext(file -> clusterIds.put(group, identityOf(file).id()))
                    .onErrorComplete(RaftException.class);
        }

        @Override
        public Map<String, ClusterId> clusterIds() {
            return clusterIds;
        }

        @Override
        public boolean isWhole() {
            return clusterIds.size() == groups.size();
        }

        @Override
        public boolean wasCutOff() {
            return wasCutOff;
        }

        @Override
        public Mono<Void> keep() {
            return Mono.fromRunnable(() -> {
                saved.putAll(clusterIds);
                groups.stream().filter(group -> !clusterIds.containsKey(group)).forEach(failed::add);
            });
        }

        @Override
        public Mono<Void> discard() {
            return Mono.empty();
        }
    }
}
