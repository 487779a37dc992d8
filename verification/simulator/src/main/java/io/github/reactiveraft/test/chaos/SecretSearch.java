package io.github.reactiveraft.test.chaos;

import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.host.GroupId;
import io.github.reactiveraft.api.host.LocalReplica;
import io.github.reactiveraft.test.chaos.verdict.Finding;
import io.github.reactiveraft.test.disk.CrashDisk;
import io.github.reactiveraft.test.sim.SimCluster;
import io.github.reactiveraft.test.sim.SimDisk;
import io.github.reactiveraft.test.sim.SimHost;
import io.github.reactiveraft.test.sim.SimHosts;
import io.github.reactiveraft.test.sim.Simulation;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.random.RandomGenerator;
import java.util.regex.MatchResult;
import java.util.stream.Collectors;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Looks for the secrets of {@link Customers} that must be gone. It searches all files of all hosts, also as a power cut
 * would leave them. It asks each replica for the changes that it keeps, of all topics and of the table, and for a
 * backup.
 */
final class SecretSearch {
    static final Duration LONGEST_ANSWER = Duration.ofSeconds(2);

    private final Simulation simulation;
    private final RandomGenerator random;

    SecretSearch(Simulation simulation) {
        this.simulation = simulation;
        this.random = simulation.random("secret search");
    }

    /** For a member of a cluster of single nodes. */
    void requireGone(SimCluster<?, ?, ?> cluster, NodeId member, Set<String> secrets) {
        search(member, cluster.disk(cluster.number(member)), secrets);
        cluster.node(cluster.number(member)).ifPresent(node -> ask(node, secrets));
    }

    /** Throws a finding for the files. The answers come later, and fail the simulation. */
    void requireGone(SimHosts cluster, Set<String> secrets) {
        for (SimHost host : cluster.hosts()) {
            host.directory().disks().forEach(disk -> search(host.id(), disk, secrets));
            for (GroupId group : host.directory().groups()) {
                host.running()
                        .flatMap(running -> running.replica(group.name()))
                        .map(LocalReplica::node)
                        .ifPresent(node -> ask(node, secrets));
            }
        }
    }

    private void search(NodeId owner, SimDisk disk, Set<String> secrets) {
        search(disk.disk().copy(), secrets, owner + " has");
        search(disk.disk().copy().crash(random), secrets, "After a power cut, " + owner + " would have");
    }

    private static void search(CrashDisk disk, Set<String> secrets, String subject) {
        for (String name : disk.names("")) {
            StringBuilder content = new StringBuilder();
            for (int sector = 0; (long) sector * CrashDisk.SECTOR_BYTES < disk.size(name); sector++) {
                content.append(new String(disk.sector(name, sector), StandardCharsets.ISO_8859_1));
            }
            requireNone(content.toString(), secrets, subject + " in " + name);
        }
    }

    private <R> void ask(RaftNode<?, ?, R> node, Set<String> secrets) {
        Flux<String> changes = Flux.merge(
                        fromOldest(index -> node.watch(index)), fromOldest(index -> node.watch("table/rows", index)))
                .map(String::valueOf);
        Mono<String> backup = node.admin()
                .unsafeLocalBackup(node.id())
                .map(chunk -> StandardCharsets.ISO_8859_1.decode(chunk).toString())
                .collect(Collectors.joining());
        Flux.merge(changes.onErrorComplete(RaftException.class), backup.onErrorComplete(RaftException.class))
                .take(LONGEST_ANSWER, simulation.scheduler())
                .doOnNext(answer -> requireNone(answer, secrets, node.id() + " gives out"))
                .subscribe(answer -> {}, simulation::fail);
    }

    private static <R> Flux<Change<R>> fromOldest(LongFunction<Flux<Change<R>>> watch) {
        return watch.apply(1).onErrorResume(RaftException.Compacted.class, gone -> watch.apply(gone.availableFrom()));
    }

    private static void requireNone(String text, Set<String> secrets, String subject) {
        List<String> found = Customers.SECRET
                .matcher(text)
                .results()
                .map(MatchResult::group)
                .filter(secrets::contains)
                .limit(1)
                .toList();
        Finding.requireSafety(found.isEmpty(), () -> subject + " " + found + ", although an erasure has succeeded");
    }
}
