package io.github.reactiveraft.core.host.internal;

import io.github.reactiveraft.api.Erasure;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.host.GroupId;
import io.github.reactiveraft.core.host.internal.catalog.Catalog;
import io.github.reactiveraft.core.host.internal.catalog.CatalogGroup;
import io.github.reactiveraft.core.runtime.IoLane;
import io.github.reactiveraft.core.storage.internal.journal.HostJournal;
import io.github.reactiveraft.core.storage.internal.journal.JournalErasure;
import io.github.reactiveraft.core.storage.internal.journal.JournalStorage;
import io.github.reactiveraft.core.storage.internal.journal.JournalStorage.GroupDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryIteratorException;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import reactor.core.publisher.Mono;

/**
 * Erases what a host has outside of the members that run on it: its journals, and the replicas that have left it. It
 * only waits until the usual rules have deleted those, and emits a sentence for whatever remains (ADR 0088). On the
 * host's loop.
 *
 * @param slots a live view of all replicas
 */
record HostErasure(
        HostParts parts, HostLoop loop, Collection<ReplicaSlot> slots, Supplier<Catalog> catalog, Adoption adoption) {

    /** In election timeouts: the longest wait for replicas to be deleted, and then for the journals. */
    static final int WAIT_TIMEOUTS = 30;

    private interface FileWork<T> {
        T call() throws IOException;
    }

    /** Returns a copy with further leftovers. */
    static Erasure extended(Erasure erasure, List<String> leftovers) {
        return Erasure.of(erasure.index(), both(erasure.leftovers(), leftovers))
                .withStoredResults(
                        erasure.sessionsWithResults(), erasure.resultsExpireAt().orElse(Instant.EPOCH));
    }

    /** The leftovers of all groups. Call it when the catalog has caught up: it awaits no replica that leaves later. */
    Mono<List<String>> ofFormerReplicas() {
        List<ReplicaSlot> former = slots.stream().filter(slot -> !isHeld(slot)).toList();
        Mono<List<ReplicaSlot>> remaining = Mono.fromSupplier(() -> former.stream()
                .filter(slot -> slots.contains(slot) && !isHeld(slot))
                .toList());
        return awaitUntil(
                        remaining,
                        left -> left.stream().noneMatch(slot -> catalog.get().hasHad(slot.id)))
                .zipWhen(left -> outsideOfReplicas(group -> true), (left, rest) -> both(describe(left), rest));
    }

    /** The leftovers of a group of which this host is no member. It awaits no replica, which may become one. */
    Mono<ErasureMessages.Answer> ofGroup(String name) {
        List<ReplicaSlot> present = slots.stream()
                .filter(slot -> slot.id.name().equals(name) && (slot.hasDirectory || !isHeld(slot)))
                .toList();
        return present.isEmpty()
                ? outsideOfReplicas(group -> group.isEmpty() || group.equals(name))
                        .map(leftovers -> new ErasureMessages.Answer(false, leftovers))
                : Mono.just(new ErasureMessages.Answer(true, describe(present)));
    }

    /** The directories whose owner is unknown, so that they may have the data of any group. */
    Mono<List<String>> directoriesWithoutOwner() {
        return strayDirectories(String::isEmpty);
    }

    private static List<String> describe(List<ReplicaSlot> slots) {
        return slots.stream()
                .map(slot -> "The directory " + slot.id + " has a replica that is no member, and is not deleted yet:"
                        + " see 'raft diagnose', and erase again later")
                .toList();
    }

    /** Erases the journals, and lists stray directories. It comes after the replicas, which may need a journal. */
    private Mono<List<String>> outsideOfReplicas(Predicate<String> isCovered) {
        List<String> ofNode = adoption.awaited().stream().toList();
        return Mono.justOrEmpty(parts.journal())
                .flatMap(this::eraseJournals)
                .defaultIfEmpty(List.of())
                .zipWhen(journals -> strayDirectories(isCovered), HostErasure::both)
                .map(leftovers -> both(ofNode, leftovers));
    }

    private static List<String> both(List<String> first, List<String> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    private boolean isHeld(ReplicaSlot slot) {
        CatalogGroup group = catalog.get().group(slot.id);
        return group != null && !group.isDeleted() && group.isHeldBy(parts.self());
    }

    /** Emits a sentence for each journal that stays. */
    private Mono<List<String>> eraseJournals(HostJournal journal) {
        JournalErasure erasure = journal.erasure();
        return onIo(() -> {
                    erasure.retire();
                    return erasure;
                })
                .then(awaitUntil(onIo(erasure::remaining), List::isEmpty));
    }

    /** Names the directories that belong to no replica, neither before nor after the listing. */
    private Mono<List<String>> strayDirectories(Predicate<String> isCovered) {
        Set<GroupId> before = ids();
        return onIo(() -> parts.storage() instanceof JournalStorage files
                        ? files.groupDirectories(before)
                        : List.<GroupDirectory>of())
                .map(listed -> listed.stream()
                        .filter(directory -> isCovered.test(directory.group())
                                && directory.id().filter(ids()::contains).isEmpty())
                        .map(directory -> directory.path()
                                + " is a directory that no replica runs on: delete it if nothing needs it")
                        .toList());
    }

    private Set<GroupId> ids() {
        return slots.stream().map(slot -> slot.id).collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** Emits the first value that is wanted, or the last one before the timeout. */
    <T> Mono<T> awaitUntil(Mono<T> look, Predicate<T> isWanted) {
        Mono<T> later = Mono.delay(parts.timing().heartbeat(), loop.scheduler()).then(look);
        return look.concatWith(later.repeat(parts.ticks(WAIT_TIMEOUTS)))
                .takeUntil(isWanted)
                .last();
    }

    /** Answers on the loop. No replica depends on this work, so a failure ends only the erasure. */
    private <T> Mono<T> onIo(FileWork<T> work) {
        return new IoLane(parts.io())
                .call(() -> {
                    try {
                        return work.call();
                    } catch (IOException | UncheckedIOException | DirectoryIteratorException failure) {
                        throw new RaftException.Rejected(parts.self() + " cannot erase: " + failure, failure);
                    }
                })
                .publishOn(loop.scheduler());
    }
}
