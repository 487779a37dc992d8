package io.github.reactiveraft.api.host.internal;

import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.ReadMode;
import io.github.reactiveraft.api.ReadToken;
import io.github.reactiveraft.api.host.GroupStatus;
import io.github.reactiveraft.api.host.HostStatus;
import io.github.reactiveraft.api.host.Placement;
import io.github.reactiveraft.api.session.Fields;
import io.github.reactiveraft.api.session.MemberReport;
import io.github.reactiveraft.api.session.ProblemCode;
import io.github.reactiveraft.api.session.UnfinishedChange;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/** Sends commands and queries to the catalog, and follows the placement until a command has had its effect. */
final class CatalogCalls {
    static final Duration POLL_INTERVAL = Duration.ofMillis(200);
    static final Duration LEADER_TIMEOUT = Duration.ofSeconds(3);
    static final Duration PROGRESS_TIMEOUT = Duration.ofSeconds(30);

    private final Mono<RaftClient<String, String, String>> client;
    private final Scheduler timers;

    private record Remainder(long count, Set<String> importing) {}

    CatalogCalls(Mono<RaftClient<String, String, String>> client, Scheduler timers) {
        this.client = client;
        this.timers = timers;
    }

    Mono<Void> submit(Object... command) {
        return client.flatMap(catalog -> catalog.submit(Fields.line(command)))
                .filter(result -> !result.equals(CatalogCodecs.DONE))
                .flatMap(reason -> Mono.error(new RaftException.Rejected(reason, null)));
    }

    Mono<Placement> read(String name) {
        return client.flatMap(catalog -> catalog.read(CatalogCodecs.PLACEMENT + name))
                .map(PlacementReport::decode);
    }

    Mono<Placement> local(String name) {
        return client.flatMap(catalog -> catalog.read(CatalogCodecs.PLACEMENT + name, ReadMode.local(ReadToken.at(0))))
                .map(PlacementReport::decode);
    }

    Mono<List<MemberReport>> reports() {
        return client.flatMap(catalog -> MemberReport.from(catalog.admin(), null));
    }

    /** Like {@link #placementsUntil}, after a command that goes on if this fails. */
    Flux<Placement> progress(Predicate<Placement> isDone) {
        return placementsUntil(isDone).onErrorMap(UnfinishedChange::markEvenRefusal);
    }

    Flux<Placement> placementsUntil(Predicate<Placement> isDone) {
        return polls("").distinctUntilChanged().takeUntil(isDone);
    }

    /** Like {@link #untilNoneLeft}, after a command that goes on if this fails. */
    Mono<Void> await(String name, ToLongFunction<Placement> left) {
        return untilNoneLeft(name, left).onErrorMap(UnfinishedChange::markEvenRefusal);
    }

    /** Completes when nothing is left. If that number stays the same for too long, fails with the problems. */
    Mono<Void> untilNoneLeft(String name, ToLongFunction<Placement> left) {
        return whileItProceeds(name, countdown(name, left));
    }

    /** Like {@link #untilNoneLeft}, for groups that are to serve. Copying an imported state is progress too. */
    Mono<Void> untilServing(String name, ToLongFunction<Placement> left) {
        CopyWatch copies = new CopyWatch(reports(), timers);
        return whileItProceeds(
                name,
                polls(name)
                        .map(now -> new Remainder(left.applyAsLong(now), importing(now)))
                        .distinctUntilChanged()
                        .takeUntil(rest -> rest.count() == 0)
                        .switchMap(rest -> rest.count() == 0 || rest.importing().isEmpty()
                                ? Mono.just(rest)
                                : copies.progressOf(rest.importing())
                                        .map(any -> rest)
                                        .startWith(rest)));
    }

    /**
     * Like {@link #untilServing}, but only bytes count as progress, so a state machine that hangs ends the wait. Those
     * of other groups count only for an import, which may be waiting for its turn.
     */
    Mono<Void> whileBytesFlow(String name, ToLongFunction<Placement> left) {
        Flux<SnapshotCopy> advances = new CopyWatch(reports(), timers).advances();
        return whileItProceeds(
                name,
                polls(name)
                        .distinctUntilChanged(now -> new Remainder(left.applyAsLong(now), importing(now)))
                        .takeUntil(now -> left.applyAsLong(now) == 0)
                        .switchMap(now -> left.applyAsLong(now) == 0
                                ? Mono.just(now)
                                : advances.filter(copy -> !importing(now).isEmpty()
                                                || now.groups().containsKey(copy.group()))
                                        .map(any -> now)
                                        .startWith(now)));
    }

    private Flux<Long> countdown(String name, ToLongFunction<Placement> left) {
        return polls(name).map(left::applyAsLong).distinctUntilChanged().takeUntil(count -> count == 0);
    }

    private static Set<String> importing(Placement now) {
        return now.groups().values().stream()
                .filter(group ->
                        group.clusterId().isEmpty() && group.spec().importHost().isPresent())
                .map(group -> group.id().name())
                .collect(Collectors.toSet());
    }

    private Mono<Void> whileItProceeds(String name, Flux<?> steps) {
        Mono<Boolean> stalled = read("").flatMap(now -> Mono.error(new RaftException.Unavailable("No progress for "
                + PROGRESS_TIMEOUT.toSeconds() + " s; repeat the call to wait longer"
                + obstacles(now, name).limit(5).map(problem -> ". " + problem).collect(Collectors.joining()))));
        return steps.map(step -> true)
                .timeout(PROGRESS_TIMEOUT, stalled, timers)
                .then();
    }

    /** The problems of all hosts, and of the groups of this name. */
    private static Stream<String> obstacles(Placement now, String name) {
        Stream<String> ofGroups = now.groups().values().stream()
                .filter(group -> group.spec().name().equals(name))
                .flatMap(group -> group.problem().map(problem -> obstacle(now, group, problem)).stream());
        return Stream.concat(now.hosts().values().stream().flatMap(host -> host.problem().stream()), ofGroups);
    }

    /** Describes a group's problem. "Being created" is no explanation if all hosts that the group waits for are up. */
    private static String obstacle(Placement now, GroupStatus group, String problem) {
        boolean isOnlyCreating = now instanceof PlacementReport report
                && report.found().stream()
                        .filter(found -> group.id().name().equals(found.group()))
                        .findFirst()
                        .filter(found -> found.code() == ProblemCode.CREATING)
                        .isPresent();
        boolean areUp = now.hosts().values().stream()
                .filter(host ->
                        group.targetHosts().isEmpty() || group.targetHosts().contains(host.id()))
                .allMatch(HostStatus::isUp);
        return isOnlyCreating && areUp
                ? "Group " + group.id().name() + " does not serve yet, although its hosts are up: check the network"
                        + " between them, and see 'raft hosts' and their logs"
                : problem;
    }

    /** Once it has had an answer, it outlasts a time without a leader. */
    private Flux<Placement> polls(String name) {
        return read(name)
                .concatWith(read(name)
                        .onErrorComplete(RaftException.Unavailable.class)
                        .delaySubscription(POLL_INTERVAL, timers)
                        .repeat());
    }

    static <T> long count(Collection<T> all, Predicate<T> condition) {
        return all.stream().filter(condition).count();
    }
}
