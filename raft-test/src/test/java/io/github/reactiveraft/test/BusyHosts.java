package io.github.reactiveraft.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.SnapshotPolicy;
import io.github.reactiveraft.api.host.GroupId;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.core.storage.internal.file.AtomicFile;
import io.github.reactiveraft.test.disk.CrashDisk;
import io.github.reactiveraft.test.sim.NetworkModel;
import io.github.reactiveraft.test.sim.SimHost;
import io.github.reactiveraft.test.sim.SimHostDirectory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import reactor.core.publisher.Flux;
import reactor.test.StepVerifier;

/**
 * Three simulated hosts whose groups take the same commands, with or without a journal. Each command is easy to find.
 */
final class BusyHosts {

    static final int GROUP_COUNT = 6;

    final HostCluster hosts;
    private final List<String> names;
    private final List<List<Long>> acknowledged = new ArrayList<>();

    /** A byte of a file. */
    record Place(CrashDisk disk, String file, int position) {}

    /** @param voters the hosts of all groups */
    BusyHosts(long seed, boolean hasJournal, String... voters) {
        hosts = HostCluster.simulated(
                Map.of("sum", group -> new Sum()),
                spec -> spec.seed(seed)
                        .network(NetworkModel.reliable())
                        .snapshots(new SnapshotPolicy(10_000, 1 << 20, 0)));
        for (SimHost host : hosts.simulator().hosts()) {
            hosts.restart(host.id().value(), server -> server.maxFeatureLevel(hasJournal ? 3 : 2));
        }
        GroupSpec spec = GroupSpec.of("g", "sum").withShards(GROUP_COUNT).withHosts(voters);
        names = spec.groupNames();
        names.forEach(name -> acknowledged.add(new ArrayList<>()));
        StepVerifier.create(hosts.createGroup(spec)).verifyComplete();
        StepVerifier.create(hosts.awaitBalance()).expectNextCount(1).verifyComplete();
        hosts.advance(Duration.ofSeconds(2));
    }

    /** Gives each group from this one on so many commands, and waits until all replicas have them. */
    void load(int firstGroup, int count) {
        var clients = names.stream()
                .map(name -> hosts.backgroundClient().group(name, new Sum()))
                .toList();
        for (int round = 0; round < count; round++) {
            StepVerifier.create(hosts.drive(Flux.range(firstGroup, GROUP_COUNT - firstGroup)
                            .flatMap(group -> {
                                List<Long> own = acknowledged.get(group);
                                long command = new SplittableRandom(1_000L * group + own.size()).nextLong(1L << 52);
                                return clients.get(group).submit(command).doOnNext(sum -> own.add(command));
                            })
                            .then()))
                    .verifyComplete();
            hosts.advance(Duration.ofMillis(20));
        }
    }

    List<Long> commands(int group) {
        return acknowledged.get(group);
    }

    SimHostDirectory directory(String host) {
        return hosts.simulator().host(host).directory();
    }

    GroupId id(int group) {
        return hosts.simulator().groups().stream()
                .filter(id -> id.shard() == group)
                .findFirst()
                .orElseThrow();
    }

    CrashDisk replica(String host, int group) {
        return directory(host).group(id(group)).disk();
    }

    static Optional<Place> find(CrashDisk disk, long command) throws IOException {
        String wanted = new String(Codec.int64().encode(command), StandardCharsets.ISO_8859_1);
        for (String file : disk.names("")) {
            int position = StandardCharsets.ISO_8859_1
                    .decode(AtomicFile.read(disk, file, Integer.MAX_VALUE))
                    .toString()
                    .indexOf(wanted);
            if (position >= 0) {
                return Optional.of(new Place(disk, file, position));
            }
        }
        return Optional.empty();
    }

    /** The groups that serve after a while. Fails if one of them lacks a command. */
    List<Integer> serving() {
        hosts.advance(Duration.ofSeconds(15));
        List<Integer> serving = new ArrayList<>();
        StepVerifier.create(hosts.drive(Flux.range(0, GROUP_COUNT)
                        .flatMap(group -> hosts.backgroundClient()
                                .group(names.get(group), new Sum())
                                .read("")
                                .onErrorComplete(RaftException.Unavailable.class)
                                .doOnNext(sum -> {
                                    assertThat(sum)
                                            .isEqualTo(commands(group).stream().reduce(0L, Long::sum));
                                    serving.add(group);
                                }))
                        .then()))
                .verifyComplete();
        return serving;
    }
}
