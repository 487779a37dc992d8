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
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import reactor.core.publisher.Mono;

/**
 * Erases what a host has outside of its running replicas: its journals, and the replicas that have left it. It only
 * waits until the usual rules have deleted those, and names all directories that remain (ADR 0088). On the host's loop.
 *
 * @param slots a live view of all replicas
 * @param catalog has everything that was committed before the erasure
 */
record HostErasure(HostParts parts, HostLoop loop, Collection<ReplicaSlot> slots, Supplier<Catalog> catalog) {

    /** In election timeouts: the longest wait for replicas to be deleted, and then for the journals. */
    private static final int WAIT_TIMEOUTS = 30;

    private interface FileWork<T> {
        T call() throws IOException;
    }

    /** Adds the host's part to the erasure of its replica of the catalog. */
    Mono<Erasure> complete(Erasure ofCatalog) {
        return awaitUntil(Mono.fromSupplier(() -> slots.stream().anyMatch(this::isChanging)), isChanging -> !isChanging)
                .then(Mono.justOrEmpty(parts.journal()).flatMap(this::eraseJournals))
                .defaultIfEmpty(List.of())
                .zipWhen(journals -> directories(), ofCatalog::withHost);
    }

    /** Whether the replica is being started, or is about to be deleted. */
    private boolean isChanging(ReplicaSlot slot) {
        return slot.isBusy || (!isHeld(slot) && catalog.get().hasHad(slot.id));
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

    /** A directory that a replica has had at either end of the listing is no stray one. */
    private Mono<Map<String, List<String>>> directories() {
        Set<GroupId> before = ids();
        return onIo(() -> parts.storage() instanceof JournalStorage files
                        ? files.groupDirectories()
                        : List.<GroupDirectory>of())
                .map(listed -> describe(listed, before));
    }

    private Map<String, List<String>> describe(List<GroupDirectory> listed, Set<GroupId> before) {
        Set<GroupId> now = ids();
        Map<String, List<String>> groups = new TreeMap<>();
        for (ReplicaSlot slot : slots) {
            if (!slot.hasDirectory && listed.stream().noneMatch(one -> one.id().equals(Optional.of(slot.id)))) {
                continue;
            }
            List<String> sentences = groups.computeIfAbsent(slot.id.name(), name -> new ArrayList<>());
            if (slot.replica == null || !isHeld(slot)) {
                sentences.add("The directory " + slot.id + " has a replica that does not run, or is not deleted yet:"
                        + " see 'raft diagnose', and erase again later");
            }
        }
        for (GroupDirectory directory : listed) {
            if (directory
                    .id()
                    .filter(id -> before.contains(id) || now.contains(id))
                    .isEmpty()) {
                groups.computeIfAbsent(directory.group(), name -> new ArrayList<>())
                        .add(directory.path()
                                + " is a directory that no replica runs on: delete it if nothing needs it");
            }
        }
        return groups;
    }

    private Set<GroupId> ids() {
        return slots.stream().map(slot -> slot.id).collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** Emits the first value that is wanted, or the last one before the timeout. */
    private <T> Mono<T> awaitUntil(Mono<T> look, Predicate<T> isWanted) {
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
