package io.github.reactiveraft.core.runtime.internal.admin;

import static reactor.core.publisher.Sinks.EmitFailureHandler.FAIL_FAST;

import io.github.reactiveraft.api.BlockingStateMachine;
import io.github.reactiveraft.api.Erasure;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.internal.ServiceMarker;
import io.github.reactiveraft.api.internal.compat.UnmarkedServices;
import io.github.reactiveraft.api.model.SnapshotMeta;
import io.github.reactiveraft.api.session.UserCodeGuard;
import io.github.reactiveraft.core.internal.files.ErasableLog;
import io.github.reactiveraft.core.replicated.Replica;
import io.github.reactiveraft.core.runtime.StorageFailures;
import io.github.reactiveraft.core.runtime.internal.files.FileStore;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.group.GroupStorage;
import io.github.reactiveraft.core.runtime.internal.loop.DrainLoop;
import io.github.reactiveraft.core.runtime.internal.state.SnapshotRequests;
import io.github.reactiveraft.core.runtime.internal.watch.WatchRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * Erases removed data from this member's files and watches, one erasure at a time. Callers that arrive during one share
 * the next, because more may have been removed since it began. See {@code docs/internals/storage.md}.
 */
public final class Erasures {

    private static final Logger LOG = LoggerFactory.getLogger(Erasures.class);

    /** In election timeouts: the longest wait for the leader, or for old files. */
    private static final int WAIT_TIMEOUTS = 30;

    /** The longest wait for watchers to take the changes that are about to be dropped. */
    private static final Duration WATCHER_WAIT = Duration.ofSeconds(5);

    private final GroupContext group;
    private final GroupStorage storage;
    private final SnapshotRequests snapshots;
    private final StateMachine<?, ?, ?> machine;
    private final Replica<?, ?> replica;
    private final WatchRegistry<?> watches;
    private final Mono<?> emptyEntry;
    private final Mono<Void> caughtUp;
    private final Duration longestWait;
    private final DrainLoop drain = new DrainLoop();

    /** What the callers of the next erasure wait for. On the loop only. */
    private Sinks.@Nullable One<Erasure> next;

    /**
     * @param emptyEntry commits an entry that the state machine does not see
     * @param caughtUp completes once this replica has everything that was acknowledged before the subscription
     */
    public Erasures(
            GroupStorage storage,
            SnapshotRequests snapshots,
            StateMachine<?, ?, ?> machine,
            Replica<?, ?> replica,
            WatchRegistry<?> watches,
            Mono<?> emptyEntry,
            Mono<Void> caughtUp) {
        this.group = snapshots.group();
        this.storage = storage;
        this.snapshots = snapshots;
        this.machine = machine;
        this.replica = replica;
        this.watches = watches;
        this.emptyEntry = emptyEntry;
        this.caughtUp = caughtUp;
        this.longestWait = group.timing().electionTimeoutMax().multipliedBy(WAIT_TIMEOUTS);
    }

    /** The result of an erasure that begins after the subscription; from any thread. Answers on the loop. */
    Mono<Erasure> request() {
        return Mono.defer(() -> {
                    Sinks.One<Erasure> result = next == null ? Sinks.one() : next;
                    next = result;
                    drain.wake();
                    return result.asMono();
                })
                .subscribeOn(group.loop());
    }

    /** Emits each result on the loop. Fails only if the log's storage has failed. */
    public Flux<Erasure> run() {
        return drain.rounds(this::round);
    }

    private Mono<Erasure> round() {
        Sinks.One<Erasure> result = next;
        if (result == null) {
            return Mono.empty();
        }
        next = null;
        return storage.onIo(() ->
                        storage.log() instanceof ErasableLog log ? log.erasure() : Optional.<ErasableLog.Steps>empty())
                .flatMap(steps -> steps.map(this::countAndErase)
                        .orElseGet(() -> Mono.error(
                                rejected("its storage does not support that: re-add it with an empty one", null))))
                .onErrorMap(StorageFailures::isPassing, full -> rejected(full.getMessage(), full))
                .publishOn(group.loop())
                .doOnNext(done -> {
                    LOG.info("node={} has erased removed data: {}", group.logName(), done);
                    result.emitValue(done, FAIL_FAST);
                })
                .doOnError(RaftException.class, failure -> result.emitError(failure, FAIL_FAST))
                .onErrorComplete(RaftException.class);
    }

    /** Counts first: what the state drops during the erasure may be in the new files. */
    private Mono<Erasure> countAndErase(ErasableLog.Steps steps) {
        return withLeader(caughtUp)
                .subscribeOn(group.loop())
                .then(look(this::figures))
                .flatMap(figures ->
                        erase(steps).map(done -> figures.map(done::withFigures).orElse(done)));
    }

    /** Empty if the state machine fails to tell them. Only in a service do all figures have a known meaning. */
    private Optional<SortedMap<String, Long>> figures() {
        try {
            SortedMap<String, Long> all = replica.figures();
            boolean isService = replica.execution()
                    .filter(one -> one instanceof ServiceMarker || UnmarkedServices.isService(all))
                    .isPresent();
            return Optional.of(isService ? all : all.subMap("copies ", "copies!"));
        } catch (Throwable thrown) {
            LOG.warn(
                    "node={} has no figures for its erasure: check its state machine's figures()",
                    group.logName(),
                    thrown);
            return Optional.empty();
        }
    }

    private Mono<Erasure> erase(ErasableLog.Steps steps) {
        return storage.onIo(steps::tryMoveOn)
                .repeat()
                .filter(Optional::isPresent)
                .next()
                .publishOn(group.loop())
                .doOnNext(firstIndex -> snapshots.taker().dropUpTo(firstIndex.orElseThrow() - 1))
                .flatMap(moved -> replaceFiles(steps, openCount()))
                .publishOn(group.loop())
                .flatMap(this::dropChanges)
                .flatMap(group.host()::completeErasure);
    }

    /**
     * Erases the store, takes two snapshots, and sweeps. The second snapshot lets the usual rules delete everything
     * before the first, and leaves the usual two snapshots.
     */
    private Mono<Erasure> replaceFiles(ErasableLog.Steps steps, long openCount) {
        return eraseStore(openCount)
                .flatMap(ofStore -> newEntry()
                        // The results are counted before the snapshots, which keep those that sessions drop later.
                        .then(look(replica::storedResults))
                        .flatMap(results -> snapshots
                                .ofPresentState()
                                .zipWhen(first -> newEntry().then(snapshots.ofPresentState()))
                                .delayUntil(both -> requireSameStore(openCount))
                                .flatMap(both -> sweep(steps, both.getT1().index())
                                        .map(left -> result(both.getT2(), ofStore, left, results)))));
    }

    private static Erasure result(
            SnapshotMeta newest, List<String> ofStore, ErasableLog.Leftovers files, Replica.StoredResults results) {
        List<String> leftovers = Stream.of(ofStore, files.passing(), files.lasting())
                .flatMap(List::stream)
                .toList();
        return Erasure.of(newest.index(), leftovers).withStoredResults(results.sessionCount(), results.expireAt());
    }

    /**
     * Waits briefly for watchers, then drops the changes up to the erasure's index, which later commands leave fixed.
     */
    private Mono<Erasure> dropChanges(Erasure erasure) {
        return Mono.delay(group.timing().heartbeat(), group.loop())
                .repeat()
                .startWith(0L)
                .takeWhile(look -> watches.isAwaitedUpTo(erasure.index()))
                .take(WATCHER_WAIT, group.loop())
                .then(Mono.fromRunnable(() -> watches.dropUpTo(erasure.index())))
                .thenReturn(erasure);
    }

    private long openCount() {
        return group.files().store().map(FileStore::openCount).orElse(0L);
    }

    /** Has the state machine erase removed data from its own files, and emits what is left, on the loop. */
    private Mono<List<String>> eraseStore(long openCount) {
        if (!(machine instanceof BlockingStateMachine<?, ?, ?> store)) {
            return Mono.just(List.of());
        }
        return look(() -> beginErasure(store))
                .flatMap(erased -> erased)
                .thenReturn(List.<String>of())
                .publishOn(group.loop())
                .onErrorReturn(
                        UnsupportedOperationException.class,
                        List.of("The files of the state machine may have removed data: let it implement"
                                + " eraseRemoved()"))
                .doOnError(group.files()::inspect)
                .onErrorMap(
                        failure -> !(failure instanceof RaftException),
                        failure -> openCount() == openCount ? rejected(failure.getMessage(), failure) : restored());
    }

    private static Mono<Void> beginErasure(BlockingStateMachine<?, ?, ?> store) {
        try {
            return UserCodeGuard.from(store.eraseRemoved()).then();
        } catch (Throwable thrown) {
            // Otherwise flatMap would rethrow a fatal error, such as a LinkageError, and the erasure would never end.
            return Mono.<Void>error(thrown).hide();
        }
    }

    /** Reads the state. Fails while a snapshot replaces the state, which cannot be read then. */
    private <T> Mono<T> look(Supplier<T> reader) {
        return Mono.defer(() -> group.threads().look(reader))
                .onErrorMap(IllegalStateException.class, unreadable -> restored());
    }

    /**
     * Commits and applies an empty entry. An idle cluster may have a snapshot of its last index already, so each
     * snapshot needs a new entry. The entry also ends the sessions that have timed out, which drops their results.
     */
    private Mono<Void> newEntry() {
        return withLeader(emptyEntry.then(caughtUp));
    }

    /**
     * Fails if the leader's files have replaced the store since {@code openCount}, because they may have what was just
     * erased. It catches up first, which waits for such a restore.
     */
    private Mono<Void> requireSameStore(long openCount) {
        return withLeader(caughtUp)
                .then(Mono.defer(() -> openCount() == openCount ? Mono.empty() : Mono.error(restored())));
    }

    private Mono<Void> withLeader(Mono<Void> work) {
        return work.timeout(longestWait, group.loop())
                .onErrorMap(
                        failure -> failure instanceof RaftException || failure instanceof TimeoutException,
                        failure -> new RaftException.Unavailable(
                                group.self() + " has lost its leader, or is far behind it: erase again later"));
    }

    /** Repeats the sweep until only lasting leftovers remain, or the wait is over. Answers on the loop. */
    private Mono<ErasableLog.Leftovers> sweep(ErasableLog.Steps steps, long snapshotIndex) {
        Duration pause = group.timing().heartbeat();
        Mono<ErasableLog.Leftovers> once = storage.onIo(() -> steps.sweep(snapshotIndex));
        return once.concatWith(Mono.delay(pause, group.loop()).then(once).repeat(longestWait.dividedBy(pause)))
                .takeUntil(left -> left.passing().isEmpty())
                .last()
                .publishOn(group.loop());
    }

    private RaftException restored() {
        return new RaftException.Unavailable(
                group.self() + " has received a snapshot from the leader meanwhile: erase again");
    }

    private RaftException rejected(@Nullable String why, @Nullable Throwable cause) {
        return new RaftException.Rejected(group.self() + " cannot erase: " + why, cause);
    }
}
