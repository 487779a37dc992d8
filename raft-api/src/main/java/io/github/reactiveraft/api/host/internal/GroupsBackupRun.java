package io.github.reactiveraft.api.host.internal;

import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.host.GroupId;
import io.github.reactiveraft.api.host.GroupStatus;
import io.github.reactiveraft.api.host.HostAdmin;
import io.github.reactiveraft.api.host.HostClient;
import io.github.reactiveraft.api.host.Placement;
import io.github.reactiveraft.api.host.internal.GroupsSaver.Attempt;
import io.github.reactiveraft.api.session.Problem;
import io.github.reactiveraft.api.session.ProblemCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/**
 * Decides which groups one backup has, while groups are created, deleted and moved. It owes those that exist at its
 * start, and tries those that serve when these are done. Only a linearizable read of the catalog releases it from one:
 * no failure does, and no host's own copy of the catalog.
 */
public final class GroupsBackupRun {

    /** Counted for each name. A repetition needs a cause: a move, a new group of that name, or a broken stream. */
    private static final int MAX_ATTEMPTS = 5;

    private static final Duration GONE_INTERVAL = Duration.ofSeconds(1);

    private final CatalogCalls catalog;
    private final Scheduler timers;
    private final GroupsSaver saver;
    private final Collection<String> names;
    private final Set<String> kept = new TreeSet<>();
    private final SortedSet<String> deleted = new TreeSet<>();
    private final SortedSet<String> unsaved = new TreeSet<>();
    private final SortedSet<String> tooNew = new TreeSet<>();

    /**
     * What became of the names of which no attempt was kept.
     *
     * @param deleted those that the catalog no longer had
     * @param unsaved those that may exist
     * @param tooNew those that were created during the backup and could not be saved, which it does not owe
     * @param isListConfirmed false if the catalog had no leader, so that there may be groups which nobody has named
     */
    public record Result(
            SortedSet<String> deleted, SortedSet<String> unsaved, SortedSet<String> tooNew, boolean isListConfirmed) {}

    private GroupsBackupRun(CatalogCalls catalog, Scheduler timers, GroupsSaver saver, Collection<String> names) {
        this.catalog = catalog;
        this.timers = timers;
        this.saver = saver;
        this.names = names;
    }

    /**
     * Runs one backup for each subscription.
     *
     * @param known the placement as any host has it, which is used if the catalog has no leader
     * @param names of the groups to save; empty for all
     */
    public static Mono<Result> of(
            HostClient hosts, Placement known, Collection<String> names, GroupsSaver saver, Scheduler timers) {
        if (hosts.admin() instanceof SingleGroupAdmin) {
            return ofSingleNodes(known, saver);
        }
        return Mono.usingWhen(
                Mono.fromSupplier(() -> hosts.group(HostAdmin.CATALOG_GROUP, new CatalogCodecs())),
                client -> new GroupsBackupRun(new CatalogCalls(Mono.just(client), timers), timers, saver, names)
                        .run(known),
                RaftClient::close);
    }

    private static Mono<Result> ofSingleNodes(Placement known, GroupsSaver saver) {
        return Flux.fromIterable(known.groups().values())
                .concatMap(group -> saver.save(group.spec(), Mono.never()).flatMap(Attempt::keep))
                .then(Mono.fromSupplier(() -> new Result(new TreeSet<>(), new TreeSet<>(), new TreeSet<>(), true)));
    }

    private Mono<Result> run(Placement known) {
        return confirmed().flatMap(first -> {
            SortedMap<String, List<GroupStatus>> owed = wanted(first.orElse(known));
            (first.isPresent() ? deleted : unsaved)
                    .addAll(names.stream()
                            .filter(name -> !owed.containsKey(name))
                            .toList());
            return saveAll(owed.values())
                    .then(confirmed())
                    .delayUntil(last -> last.map(now -> saveLatecomers(now, first.isPresent()))
                            .orElse(Mono.empty()))
                    .map(last -> new Result(deleted, unsaved, tooNew, first.isPresent() || last.isPresent()));
        });
    }

    /**
     * The groups that serve and are not saved yet. If the first list was not confirmed, those that do not serve count
     * too, because they may be older than the backup.
     */
    private Mono<Void> saveLatecomers(Placement now, boolean wasListConfirmed) {
        List<List<GroupStatus>> late = wanted(now).values().stream()
                .filter(shards -> !kept.contains(nameOf(shards)) && (serve(shards) || !wasListConfirmed))
                .toList();
        late.stream()
                .map(GroupsBackupRun::nameOf)
                .filter(name -> wasListConfirmed && !unsaved.contains(name))
                .forEach(name -> tooNew.add(name));
        return saveAll(late).doOnSuccess(none -> unsaved.removeAll(tooNew));
    }

    /** Groups that are still being created come last, so that waiting for them delays no other. */
    private Mono<Void> saveAll(Collection<List<GroupStatus>> all) {
        return Flux.fromStream(Stream.concat(
                        all.stream().filter(GroupsBackupRun::serve),
                        all.stream().filter(shards -> !serve(shards))))
                .concatMap(shards -> save(shards, MAX_ATTEMPTS))
                .then();
    }

    private Mono<Void> save(List<GroupStatus> listed, int attemptsLeft) {
        String name = nameOf(listed);
        deleted.remove(name);
        unsaved.add(name);
        if (serve(listed)) {
            return attempt(listed, attemptsLeft);
        }
        // Wait for the shards to serve. If they do not, the attempt reports why.
        return catalog.whileBytesFlow(
                        name, now -> CatalogCalls.count(now.groups().values(), group -> !serves(group)))
                .onErrorComplete(RaftException.Unavailable.class)
                .then(lookUp(name))
                .map(found -> found.orElse(listed))
                .flatMap(now -> now.isEmpty() ? leaveOut(name) : attempt(now, attemptsLeft));
    }

    private Mono<Void> attempt(List<GroupStatus> listed, int attemptsLeft) {
        return saver.save(listed.get(0).spec(), gone(listed))
                .flatMap(attempt -> attempt.isWhole() && isOf(listed, attempt)
                        ? keep(listed, attempt)
                        : lookUp(nameOf(listed)).flatMap(now -> afterFailure(listed, attempt, now, attemptsLeft - 1)));
    }

    /** @param found what the catalog has under that name now; empty if it has no leader */
    private Mono<Void> afterFailure(
            List<GroupStatus> listed, Attempt attempt, Optional<List<GroupStatus>> found, int attemptsLeft) {
        List<GroupStatus> now = found.orElse(listed);
        if (now.isEmpty()) {
            return attempt.discard().then(leaveOut(nameOf(listed)));
        }
        if (attemptsLeft > 0 && (attempt.wasCutOff() || haveChanged(listed, now))) {
            return attempt.discard().then(Mono.defer(() -> save(now, attemptsLeft)));
        }
        return isOf(listed, attempt) && !tooNew.contains(nameOf(listed)) ? keep(listed, attempt) : attempt.discard();
    }

    private Mono<Void> keep(List<GroupStatus> listed, Attempt attempt) {
        return attempt.keep().doOnSuccess(none -> {
            unsaved.remove(nameOf(listed));
            tooNew.remove(nameOf(listed));
            kept.add(nameOf(listed));
        });
    }

    private Mono<Void> leaveOut(String name) {
        return Mono.fromRunnable(() -> {
            unsaved.remove(name);
            tooNew.remove(name);
            deleted.add(name);
        });
    }

    /**
     * Whether the attempt has saved the listed groups. Clients follow a name to a new group, which may be of another
     * kind, or have other shards.
     */
    private static boolean isOf(List<GroupStatus> listed, Attempt attempt) {
        Map<String, ClusterId> saved = attempt.clusterIds();
        return listed.stream()
                .filter(group -> saved.containsKey(group.id().name()))
                .allMatch(group -> group.clusterId()
                        .equals(Optional.ofNullable(saved.get(group.id().name()))));
    }

    private static boolean haveChanged(List<GroupStatus> before, List<GroupStatus> now) {
        return !places(before).equals(places(now));
    }

    private static List<List<?>> places(List<GroupStatus> shards) {
        return shards.stream()
                .<List<?>>map(group -> List.of(group.id(), group.clusterId(), group.hosts(), group.targetHosts()))
                .toList();
    }

    /** Completes when the catalog has none of these groups. That only saves time; {@link #lookUp} decides. */
    private Mono<Void> gone(List<GroupStatus> listed) {
        List<GroupId> ids = listed.stream().map(GroupStatus::id).toList();
        return catalog.read(nameOf(listed))
                .onErrorComplete(RaftException.class)
                .filter(now -> now.groups().values().stream().noneMatch(group -> ids.contains(group.id())))
                .delaySubscription(GONE_INTERVAL, timers)
                .repeatWhenEmpty(attempts -> attempts)
                .then();
    }

    private Mono<Optional<List<GroupStatus>>> lookUp(String name) {
        return confirmed().map(answer -> answer.map(now -> wanted(now).getOrDefault(name, List.of())));
    }

    private Mono<Optional<Placement>> confirmed() {
        return catalog.read("")
                .onErrorComplete(failure ->
                        failure instanceof RaftException.Unavailable || failure instanceof RaftException.Overloaded)
                .singleOptional();
    }

    /** By name, without the groups whose deletion the catalog has committed. */
    private SortedMap<String, List<GroupStatus>> wanted(Placement now) {
        List<String> deleting = now instanceof PlacementReport report
                ? report.found().stream()
                        .filter(problem -> problem.code() == ProblemCode.DELETING)
                        .map(Problem::group)
                        .toList()
                : List.of();
        return now.groups().values().stream()
                .filter(group -> names.isEmpty() || names.contains(group.spec().name()))
                .filter(group -> !deleting.contains(group.id().name()))
                .collect(Collectors.groupingBy(
                        group -> group.spec().name(), TreeMap::new, Collectors.toCollection(ArrayList::new)));
    }

    private static boolean serve(List<GroupStatus> shards) {
        return shards.stream().allMatch(GroupsBackupRun::serves);
    }

    /** A restored group may have its id and a leader while all its replicas are still loading the state. */
    private static boolean serves(GroupStatus group) {
        boolean isLoading = group.spec().importHost().isPresent()
                && group.readyHosts().isEmpty()
                && group.problem().isEmpty();
        return group.clusterId().isPresent() && !isLoading;
    }

    private static String nameOf(List<GroupStatus> shards) {
        return shards.get(0).spec().name();
    }
}
