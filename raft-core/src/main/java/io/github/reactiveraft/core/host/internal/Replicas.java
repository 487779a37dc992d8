package io.github.reactiveraft.core.host.internal;

import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.api.StorageHealth;
import io.github.reactiveraft.api.host.GroupId;
import io.github.reactiveraft.api.host.LocalReplica;
import io.github.reactiveraft.api.session.Problem;
import io.github.reactiveraft.api.session.ProblemCode;
import io.github.reactiveraft.api.spi.StorageException;
import io.github.reactiveraft.core.host.internal.catalog.Catalog;
import io.github.reactiveraft.core.host.internal.catalog.CatalogGroup;
import io.github.reactiveraft.core.host.internal.plan.HostReport;
import io.github.reactiveraft.core.host.internal.plan.HostReport.Fault;
import io.github.reactiveraft.core.host.internal.plan.Placements;
import io.github.reactiveraft.core.host.internal.replica.HostBudgets;
import io.github.reactiveraft.core.host.internal.replica.HostHeaps;
import io.github.reactiveraft.core.host.internal.replica.HostedReplica;
import io.github.reactiveraft.core.host.internal.replica.SerialScheduler;
import io.github.reactiveraft.core.runtime.internal.group.HeapAccount;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * Starts, stops and deletes the replicas of this host until they match the catalog, a few at a time. On the host's
 * loop, except where it says otherwise.
 */
final class Replicas {
    private static final Logger LOG = LoggerFactory.getLogger(Replicas.class);
    private static final int MAX_STARTS = 16;
    private static final int MAX_CLOSES = 64;

    /** In election timeouts: the pause after a start or a deletion has failed. */
    private static final int RETRY_TIMEOUTS = 10;

    private static final int OVERDUE_TIMEOUTS = 10;

    private final HostParts parts;
    private final HostLoop loop;
    private final HostBudgets budgets;
    private final HostHeaps heaps;
    private final HostedReplica.Shared shared;
    private final SortedMap<String, ReplicaSlot> slots = new TreeMap<>();
    private final JournalCleanup journals;
    private final Imports imports;
    private final RunningReplicas running = new RunningReplicas();

    private final Map<String, HostedReplica> routes = new ConcurrentSkipListMap<>();
    private final Sinks.Many<LocalReplica> started = Sinks.many().multicast().directBestEffort();
    private final Sinks.Empty<Void> closed = Sinks.empty();

    /** Those that wait for their turn to be started or closed. */
    private final Deque<ReplicaSlot> waiting = new ArrayDeque<>();

    private volatile List<Problem> problems = List.of();
    private Catalog catalog = Catalog.EMPTY;
    private boolean isCurrent;
    private boolean isClosing;
    private boolean isRemoved;
    private int busyCount;

    Replicas(
            HostParts parts,
            HostLoop loop,
            HostBudgets budgets,
            HostHeaps heaps,
            HostedReplica.Shared shared,
            List<GroupId> onDisk) {
        this.parts = parts;
        this.loop = loop;
        this.budgets = budgets;
        this.heaps = heaps;
        this.shared = shared;
        this.journals = new JournalCleanup(parts, loop, slots.values());
        this.imports = new Imports(parts.self(), loop, heaps, slots);
        onDisk.forEach(this::found);
    }

    /** The group has a directory on this host. */
    void found(GroupId id) {
        ReplicaSlot slot = new ReplicaSlot(id);
        slot.hasDirectory = true;
        slots.put(id.toString(), slot);
    }

    RunningReplicas running() {
        return running;
    }

    /** A live view of all replicas, also those that do not run. */
    Collection<ReplicaSlot> slots() {
        return slots.values();
    }

    /** By the text of the group's id; from any thread. */
    @Nullable
    HostedReplica routed(String group) {
        return routes.get(group);
    }

    /** From any thread. */
    Collection<HostedReplica> allRouted() {
        return routes.values();
    }

    /** Those of the last {@link #report} that no running node knows; from any thread. */
    List<Problem> problems() {
        return problems;
    }

    Flux<LocalReplica> started() {
        return started.asFlux()
                .onBackpressureBuffer()
                .mergeWith(Flux.defer(() -> Flux.fromIterable(List.copyOf(running.all()))));
    }

    /** A host that was removed gets no news from the catalog, so it runs no replicas. */
    void removed(boolean now) {
        isRemoved = now;
    }

    boolean isStarting() {
        return busyCount > 0;
    }

    /** @param current false for the copy from before the start: a group that it calls new may have data by now */
    void reconcile(Catalog latest, boolean current) {
        catalog = latest;
        isCurrent = current;
        for (CatalogGroup group : latest.groups().values()) {
            if (current && !group.isDeleted() && group.isHeldBy(parts.self())) {
                slots.computeIfAbsent(group.id().toString(), name -> new ReplicaSlot(group.id()));
            }
        }
        imports.check(latest);
        waiting.clear();
        waiting.addAll(slots.values());
        proceed();
        if (!isStarting() && !isClosing) {
            journals.proceed(catalog, isCurrent);
        }
    }

    private void proceed() {
        while (busyCount < (isClosing ? MAX_CLOSES : MAX_STARTS) && !waiting.isEmpty()) {
            ReplicaSlot slot = waiting.remove();
            if (!slot.isBusy && slot.equals(slots.get(slot.id.toString()))) {
                advance(slot);
            }
        }
        if (isClosing && running.all().isEmpty() && slots.values().stream().noneMatch(slot -> slot.isBusy)) {
            started.tryEmitComplete();
            closed.tryEmitEmpty();
        }
    }

    private void advance(ReplicaSlot slot) {
        CatalogGroup group = catalog.group(slot.id);
        if (group != null && group.restartedAt() != slot.restartedAt) {
            slot.restartedAt = group.restartedAt();
            slot.retryAt = 0;
            slot.closedWith = null;
            slot.forgetRefusal();
        }
        ReplicaSlot.Goal goal = isClosing ? ReplicaSlot.Goal.STOP : slot.goal(catalog, isCurrent, parts.self());
        goal = (isRemoved || !slot.refusal.isEmpty()) && goal == ReplicaSlot.Goal.RUN ? ReplicaSlot.Goal.STOP : goal;
        HostedReplica replica = slot.replica;
        boolean isDue = loop.tick() >= slot.retryAt;
        if (replica != null) {
            if (goal != ReplicaSlot.Goal.RUN) {
                work(slot, replica.node().close());
            }
        } else if (goal == ReplicaSlot.Goal.DELETE && (isDue || !slot.hasTriedDeletion)) {
            slot.hasTriedDeletion = true;
            work(slot, delete(slot));
        } else if (goal == ReplicaSlot.Goal.RUN && group != null && isDue && (isCurrent || group.isServing())) {
            if (!imports.mustWait(group)) {
                work(slot, start(slot, group));
            }
        } else if (group != null && slot.closedWith != null && ReplicaSlot.hasOtherLog(slot.closedWith, group)) {
            fail(
                    slot,
                    "its directory " + slot.id
                            + " has another log than the group. If it was recovered or restored on purpose, move it to import/"
                            + slot.id.name()
                            + " and replace the group; otherwise move it out of the host's directory, and restart the group",
                    Long.MAX_VALUE);
        }
    }

    /** Work that is overdue may never end, so it gives up its turn. */
    private void work(ReplicaSlot slot, Mono<?> work) {
        slot.isBusy = true;
        busyCount++;
        Mono<Void> done = work.then()
                .publishOn(loop.scheduler())
                .doOnError(failure -> {
                    fail(
                            slot,
                            Objects.requireNonNullElse(failure.getMessage(), failure.toString()),
                            loop.tick() + parts.ticks(RETRY_TIMEOUTS));
                    slot.lacksSpace = failure.getCause() instanceof StorageException storage
                            && storage.reason() == StorageException.Reason.FULL;
                })
                .onErrorComplete()
                .doOnTerminate(() -> {
                    slot.isBusy = false;
                    waiting.add(slot);
                })
                .cache();
        Mono<Void> overdue = Mono.fromRunnable(
                () -> slot.problem =
                        "its replica takes long to start or to stop: if that lasts, look for its state machine in a thread dump");
        loop.spawn(done.timeout(
                        parts.timing().electionTimeoutMax().multipliedBy(OVERDUE_TIMEOUTS), overdue, loop.scheduler())
                .doOnTerminate(() -> {
                    busyCount--;
                    proceed();
                })
                .then(done)
                .doOnTerminate(this::proceed));
    }

    private void fail(ReplicaSlot slot, String problem, long retryAt) {
        if (!problem.equals(slot.problem)) {
            LOG.error(
                    "node={} group={} does not run, while the other groups go on: {}",
                    parts.self(),
                    slot.id.name(),
                    problem);
        }
        slot.problem = problem;
        slot.lacksSpace = false;
        slot.retryAt = retryAt;
    }

    private Mono<?> start(ReplicaSlot slot, CatalogGroup group) {
        slot.closedWith = null;
        slot.hasStopped = false;
        slot.loadedAt = Long.MAX_VALUE;
        HostedReplica replica = new HostedReplica(
                group,
                SerialScheduler.loop(parts.turns(), parts.loops(), parts.time()),
                parts.transport(),
                budgets,
                shared,
                parts.levels(),
                parts.timing(),
                parts.observers().apply(slot.id));
        if (!slot.hasDirectory) {
            replica.arrivesWith(heaps.sizeOf(slot.id.number()), heaps.isNeeded(group));
        }
        boolean bootstraps = group.isBootstrapping() && group.target().contains(parts.self());
        boolean isSource =
                group.clusterId().isEmpty() && group.spec().importHost().equals(Optional.of(parts.self()));
        RaftSettings settings =
                parts.settingsOf(slot.id.name(), bootstraps ? group.target() : Collections.emptySortedSet());
        return (isSource ? parts.onIo(() -> parts.storage().importGroup(slot.id)) : Mono.empty())
                .then(parts.starter().apply(replica, settings))
                .doOnError(failure -> replica.heap().close())
                .publishOn(loop.scheduler())
                .doOnNext(node -> {
                    replica.started(node);
                    slot.replica = replica;
                    slot.hasDirectory = true;
                    // While it started, the replica may have been refused together with another shard.
                    slot.problem = slot.refusal;
                    imports.started(replica);
                    running.add(replica);
                    routes.put(slot.id.toString(), replica);
                    loop.watch(node.terminated()
                            .materialize()
                            .publishOn(loop.scheduler())
                            .doOnNext(end -> ended(slot, replica, end.getThrowable())));
                    started.tryEmitNext(replica);
                });
    }

    /** A replica that had to stop may have diverged, so it waits for an operator, and its files stay. */
    private void ended(ReplicaSlot slot, HostedReplica replica, @Nullable Throwable failure) {
        slot.replica = null;
        running.remove(replica);
        routes.remove(slot.id.toString());
        slot.hasStopped = failure != null;
        if (failure == null) {
            slot.closedWith = replica.view();
        } else {
            fail(slot, String.valueOf(failure.getMessage()), Long.MAX_VALUE);
        }
        waiting.add(slot);
        proceed();
    }

    private Mono<Void> delete(ReplicaSlot slot) {
        return parts.onIo(() -> parts.storage().delete(slot.id))
                .publishOn(loop.scheduler())
                .then(Mono.fromRunnable(() -> {
                    slots.remove(slot.id.toString());
                    LOG.info(
                            "node={} group={} was deleted or has moved, so its directory is deleted",
                            parts.self(),
                            slot.id.name());
                }));
    }

    HostReport report(boolean isSettled, StorageHealth catalogDisk) {
        imports.hostIsSettled(isSettled);
        Optional<Fault> ofDisk = Stream.concat(
                        Stream.of(catalogDisk),
                        running.all().stream()
                                .filter(replica -> !replica.idle().isIdle())
                                .map(replica -> replica.node().status().storage()))
                .filter(disk -> !disk.isWritable())
                .findFirst()
                .map(disk -> Fault.ofDisk(
                        "Host " + parts.self() + " gets no replicas while its disk is full or has stalled. Now ",
                        disk));
        SortedMap<Long, HostReport.Replica> reports = new TreeMap<>();
        List<GroupId> unknown = new ArrayList<>();
        List<Problem> ofSlots = new ArrayList<>();
        for (ReplicaSlot slot : slots.values()) {
            if (slot.replica == null && isCurrent && !catalog.hasHad(slot.id)) {
                unknown.add(slot.id);
            } else {
                HostReport.Replica report = slot.report();
                reports.put(slot.id.number(), report);
                report.problem().flatMap(fault -> unknownToNode(slot, fault)).ifPresent(ofSlots::add);
            }
        }
        List<Problem> ofHost = ofHost(unknown);
        problems = Stream.concat(ofHost.stream(), ofSlots.stream()).toList();
        return new HostReport(
                isCurrent ? catalog.version() : 0,
                isSettled && isCurrent && !isClosing,
                ofDisk.isEmpty(),
                reports,
                ofDisk.or(() -> ofHost.stream().findFirst().map(first -> new Fault(first.code(), first.sentence()))));
    }

    private List<Problem> ofHost(List<GroupId> unknown) {
        List<Problem> found = new ArrayList<>();
        String host = "Host " + parts.self();
        if (!unknown.isEmpty()) {
            found.add(
                    parts.problem(
                            ProblemCode.UNKNOWN_DIRECTORIES,
                            null,
                            host + " has " + unknown.size()
                                    + " directories of groups that the catalog never had, such as " + unknown.get(0)
                                    + ". They are left as they are: check that the host has the right directory, or move them out of it and restart the host"));
        }
        if (heaps.isFull()) {
            found.add(parts.problem(
                    ProblemCode.HEAP_FULL,
                    null,
                    host
                            + " refuses commands that add data, because its groups have filled its memory budget: remove data, add hosts, "
                            + HeapAccount.REMEDY));
        }
        if (parts.settings().members().size() == 1 && catalog.hosts().size() > 1) {
            found.add(
                    parts.problem(
                            ProblemCode.ONLY_INITIAL_HOST,
                            null,
                            host
                                    + " is the only initial host, so with an empty directory it would bootstrap a second cluster: set it to join"));
        }
        if (!journals.problem().isEmpty()) {
            found.add(parts.problem(ProblemCode.JOURNAL_KEPT, null, journals.problem()));
        }
        return found;
    }

    private Optional<Problem> unknownToNode(ReplicaSlot slot, Fault fault) {
        return switch (fault.code()) {
            case PROCESS_STALLED, MOVE_REFUSED, IMPORT_REFUSED ->
                Optional.of(parts.problem(fault.code(), slot.id.name(), fault.text()));
            case STOPPED, START_FAILED ->
                Optional.of(
                        parts.problem(
                                fault.code(),
                                slot.id.name(),
                                Placements.ofReplica(catalog.group(slot.id), parts.self(), fault.text())
                                        + (slot.lacksSpace
                                                ? ". The host then tries again by itself"
                                                : ". This is about one replica, not the whole host: see docs/operate/hosts.md")));
            default -> Optional.empty();
        };
    }

    /** Completes when all replicas have ended. */
    Mono<Void> close() {
        isClosing = true;
        reconcile(catalog, isCurrent);
        return closed.asMono();
    }
}
