package io.github.reactiveraft.test.chaos;

import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.host.GroupId;
import io.github.reactiveraft.api.host.LocalReplica;
import io.github.reactiveraft.test.chaos.verdict.Finding;
import io.github.reactiveraft.test.disk.CrashDisk;
import io.github.reactiveraft.test.sim.SimDisk;
import io.github.reactiveraft.test.sim.SimHost;
import io.github.reactiveraft.test.sim.SimHosts;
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

    private final SimHosts cluster;
    private final RandomGenerator random;

    SecretSearch(SimHosts cluster) {
        this.cluster = cluster;
        this.random = cluster.simulation().random("secret search");
    }

    /** Throws a finding for the files. The answers come later, and fail the simulation. */
    void requireGone(Set<String> secrets) {
        for (SimHost host : cluster.hosts()) {
            for (SimDisk disk : host.directory().disks()) {
                search(disk.disk().copy(), secrets, host.id() + " has");
                search(disk.disk().copy().crash(random), secrets, "After a power cut, " + host.id() + " would have");
            }
            for (GroupId group : host.directory().groups()) {
                host.running()
                        .flatMap(running -> running.replica(group.name()))
                        .map(LocalReplica::node)
                        .ifPresent(node -> ask(node, secrets));
            }
        }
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
                .take(LONGEST_ANSWER, cluster.simulation().scheduler())
                .doOnNext(answer -> requireNone(answer, secrets, node.id() + " gives out"))
                .subscribe(answer -> {}, cluster.simulation()::fail);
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
