package io.github.reactiveraft.api.host.internal;

import static io.github.reactiveraft.api.host.internal.CatalogCalls.LEADER_TIMEOUT;
import static io.github.reactiveraft.api.host.internal.CatalogCalls.count;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.host.GroupId;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.api.host.GroupStatus;
import io.github.reactiveraft.api.host.HostStatus;
import io.github.reactiveraft.api.host.Placement;
import io.github.reactiveraft.api.host.internal.compat.PlainSpecs;
import io.github.reactiveraft.api.internal.FailureReason;
import io.github.reactiveraft.api.session.UnfinishedChange;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.util.retry.Retry;

/** Creates, moves, replaces and deletes groups, and waits until the hosts have done so. */
final class GroupChanges {
    private static final int SWITCH_RETRIES = 10;

    private final CatalogCalls catalog;
    private final Scheduler timers;

    GroupChanges(CatalogCalls catalog, Scheduler timers) {
        this.catalog = catalog;
        this.timers = timers;
    }

    Mono<Void> create(GroupSpec spec) {
        // Hosts that have just started tell their kinds a moment later.
        Mono<Void> registered = catalog.untilNoneLeft(
                spec.name(),
                now -> now.groups().isEmpty() && !hasEnoughHosts(now, spec)
                        ? count(now.hosts().values(), host -> host.kinds().isEmpty() && !host.isDraining())
                        : 0);
        Mono<Void> submitted = registered.then(submitSpec("create", spec)
                .onErrorResume(RaftException.NewerVersion.class, held -> createPlain(spec, held)));
        return spec.importHost().isPresent()
                ? submitted.then(imported(spec))
                : Mono.firstWithSignal(submitted.then(serving(spec, now -> existing(now, spec))), served(spec));
    }

    private Mono<Void> serving(GroupSpec spec, Function<Placement, Collection<GroupStatus>> awaited) {
        return catalog.untilServing(
                        spec.name(),
                        now -> count(
                                awaited.apply(now), group -> group.clusterId().isEmpty()))
                .onErrorMap(UnfinishedChange::markEvenRefusal);
    }

    /** The shards of an import. Throws if a group that is no import has taken the name meanwhile. */
    private static Collection<GroupStatus> existingImports(Placement now, GroupSpec spec) {
        Collection<GroupStatus> shards = existing(now, spec);
        if (shards.stream().anyMatch(group -> group.spec().importHost().isEmpty())) {
            throw deletedMeanwhile(spec);
        }
        return shards;
    }

    private Mono<Void> imported(GroupSpec spec) {
        Mono<Void> serving = serving(spec, now -> existingImports(now, spec));
        return Mono.firstWithSignal(
                        serving.then(Mono.<String>empty()), new ImportWatch(catalog, timers, spec).refusal())
                .flatMap(reason -> withdraw(spec, reason))
                // Only a refused import counts as not done, because nothing of the group is left then.
                .onErrorMap(
                        failure -> !FailureReason.IMPORT_REFUSED.isReasonOf(failure),
                        UnfinishedChange::markEvenRefusal);
    }

    /** Deletes a refused import, unless a shard serves: that may have acknowledged commands. */
    private Mono<Void> withdraw(GroupSpec spec, String reason) {
        return catalog.read(spec.name()).flatMap(now -> {
            List<GroupStatus> shards = List.copyOf(existingImports(now, spec));
            long servingCount = count(shards, group -> group.clusterId().isPresent());
            if (servingCount == shards.size()) {
                return Mono.empty();
            }
            if (servingCount > 0) {
                return Mono.error(new RaftException.Unavailable(
                        reason + ". Then restart the group, which is kept because some of its shards serve"));
            }
            return delete(spec.name(), shards.stream().map(GroupStatus::id).toList())
                    .then(Mono.error(() -> FailureReason.IMPORT_REFUSED.attachTo(
                            new RaftException.Rejected(spec.name() + " is not restored. " + reason, null))));
        });
    }

    /** An application that creates its groups at each start must get through a rolling upgrade. */
    private Mono<Void> createPlain(GroupSpec spec, RaftException.NewerVersion held) {
        return catalog.read(spec.name())
                .flatMap(now -> PlainSpecs.dropsRoles(spec) && now.groups().isEmpty()
                        ? Mono.error(PlainSpecs.needsUpgrade(spec, held))
                        : catalog.submit("create", PlainSpecs.of(spec, replicaCount(now, spec))));
    }

    /** Completes when any host sees the groups serve, which they do without the catalog's leader. */
    private Mono<Void> served(GroupSpec spec) {
        return catalog.local(spec.name())
                .onErrorComplete(RaftException.class)
                .filter(now -> count(now.groups().values(), group -> serves(group, spec)) == spec.shards())
                .delaySubscription(LEADER_TIMEOUT, timers)
                .repeatWhenEmpty(attempts -> attempts)
                .then();
    }

    private static boolean serves(GroupStatus group, GroupSpec spec) {
        return group.spec().kind().equals(spec.kind())
                && group.spec().shards() == spec.shards()
                && group.clusterId().isPresent()
                && group.leader().leader().isPresent();
    }

    private static boolean hasEnoughHosts(Placement now, GroupSpec spec) {
        return spec.hosts().isEmpty()
                && spec.learners().isEmpty()
                && spec.preferredLeaders().isEmpty()
                && spec.preferredZone().isEmpty()
                && count(now.hosts().values(), host -> host.kinds().contains(spec.kind())) >= spec.replicas();
    }

    /** The command names the id, so that it cannot hit a later group of that name, however late it arrives. */
    Mono<Void> delete(String name) {
        return Mono.defer(() -> catalog.read(GroupSpec.requireName("group", name)))
                .map(now -> now.groups().values().stream().map(GroupStatus::id).toList())
                .filter(ids -> !ids.isEmpty())
                .flatMap(ids -> delete(name, ids));
    }

    private Mono<Void> delete(String name, List<GroupId> ids) {
        return catalog.submit("delete", ids.get(0))
                .then(catalog.await(name, now -> count(now.groups().values(), group -> ids.contains(group.id()))));
    }

    Flux<Placement> move(GroupSpec spec) {
        // The two flags tell the catalog that this client sees a group's roles, and its preferred zone.
        return submitSpec("update", spec, true, true)
                .onErrorMap(RaftException.NewerVersion.class, held -> PlainSpecs.needsUpgrade(spec, held))
                .thenMany(
                        catalog.progress(now -> existing(now, spec).stream().allMatch(group -> isInPlace(now, group))));
    }

    private static boolean isInPlace(Placement now, GroupStatus group) {
        return group.hosts().equals(group.targetHosts())
                && group.hosts().size() == replicaCount(now, group.spec())
                && group.spec().learners().stream()
                        .allMatch(host -> group.readyLearners().contains(host) || isDown(now, host))
                && group.spec().learners().containsAll(group.readyLearners())
                && group.hosts().containsAll(PlacementReport.requiredVoters(group))
                && group.hosts().containsAll(group.spec().hosts());
    }

    private static boolean isDown(Placement now, NodeId host) {
        HostStatus status = now.hosts().get(host);
        return status == null || !status.isUp();
    }

    Mono<Void> unsafeReplace(String group, NodeId importHost) {
        return catalog.read("").flatMap(before -> {
            GroupStatus old = before.groups().get(group);
            if (old == null
                    || (old.clusterId().isPresent() && old.leader().leader().isPresent())) {
                throw new RaftException.Rejected(
                        old == null
                                ? "There is no group " + group + ": name a single group or shard"
                                : "The group " + group + " has a leader, so it is not replaced",
                        null);
            }
            return catalog.submit("replace", old.id(), importHost)
                    .then(serving(
                            old.spec(),
                            now -> existing(now, old.spec()).stream()
                                    .filter(each -> each.id().name().equals(group))
                                    .toList()));
        });
    }

    /** A new cluster switches its command version only when all hosts answer, and one may still be starting. */
    private Mono<Void> submitSpec(Object... command) {
        return catalog.submit(command)
                .retryWhen(Retry.fixedDelay(SWITCH_RETRIES, Duration.ofSeconds(1))
                        .scheduler(timers)
                        .filter(failure -> failure instanceof RaftException.NewerVersion
                                && !FailureReason.MEMBER_TOO_OLD.isReasonOf(failure))
                        .onRetryExhaustedThrow((spec, last) -> last.failure()));
    }

    /** As the catalog counts them. */
    private static int replicaCount(Placement now, GroupSpec spec) {
        long hostCount = count(
                now.hosts().values(),
                host -> !host.isDraining()
                        && !host.kinds().isEmpty()
                        && !spec.learners().contains(host.id()));
        return spec.isUpTo() ? (int) Math.max(1, Math.min(spec.replicas(), hostCount)) : spec.replicas();
    }

    private static Collection<GroupStatus> existing(Placement now, GroupSpec spec) {
        List<GroupStatus> groups = now.groups().values().stream()
                .filter(group -> group.spec().name().equals(spec.name()))
                .toList();
        if (groups.size() != spec.shards()) {
            throw deletedMeanwhile(spec);
        }
        return groups;
    }

    private static RaftException deletedMeanwhile(GroupSpec spec) {
        return FailureReason.CONCURRENT_CHANGE.attachTo(
                new RaftException.Rejected("The group " + spec.name() + " was deleted meanwhile", null));
    }
}
