package io.github.reactiveraft.tables.internal.client;

import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.ReadMode;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.tables.internal.json.TypeMapper;
import io.github.reactiveraft.tables.internal.protocol.BuiltIn;
import io.github.reactiveraft.tables.internal.protocol.Outcomes;
import io.github.reactiveraft.tables.internal.protocol.Signature;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/**
 * Backs up the shards of a service as of one moment. Each shard holds its commands until all have captured their state,
 * and then goes on while that is saved.
 */
public final class ShardBackup {

    private static final Duration POLL = Duration.ofMillis(10);

    private static final Duration BUSY_PAUSE = Duration.ofSeconds(1);

    private final Calls calls;
    private final Mono<Long> saving;

    // The indexes of the hold, of the backup and of the release; 0 if there is none.
    private volatile long heldAt;
    private volatile long savedAt;
    private volatile long releasedAt;

    private ShardBackup(Calls calls, Mono<Long> saving) {
        this.calls = calls;
        this.saving = saving;
    }

    /**
     * One attempt. It emits false if the backups are not of one moment, because a hold has ended too early.
     *
     * @param save takes the backup of a shard, by its number, and emits the last index in that
     * @param holdsUntilSaved otherwise, a snapshot that a member takes for another reason can end the hold too early
     */
    public static Mono<Boolean> attempt(
            List<RaftClient<ServiceMessage, ServiceMessage, ServiceMessage>> clients,
            IntFunction<Mono<Long>> save,
            boolean holdsUntilSaved,
            Scheduler timers) {
        return Mono.defer(() -> {
            List<ShardBackup> shards = IntStream.range(0, clients.size())
                    .mapToObj(shard ->
                            new ShardBackup(new Calls(clients.get(shard), timers), Mono.defer(() -> save.apply(shard))))
                    .toList();
            Mono<Void> released = all(shards, ShardBackup::release).cache();
            Mono<Boolean> areHeld = all(shards, ShardBackup::hold)
                    .then(Mono.fromSupplier(() -> shards.stream().allMatch(shard -> shard.heldAt > 0)));
            Mono<Void> saved = all(shards, ShardBackup::save).cache();
            Mono<Void> captured =
                    holdsUntilSaved ? saved : Mono.firstWithSignal(all(shards, ShardBackup::captured), saved);
            // Reads show that all shards serve, so that one without a leader does not make the others wait.
            return all(shards, shard -> shard.capturedIndex().then())
                    .then(Mono.usingWhen(
                            Mono.just(shards),
                            any -> areHeld.delayUntil(held -> held ? captured : Mono.empty()),
                            any -> released))
                    .flatMap(held ->
                            held ? saved : Mono.delay(BUSY_PAUSE, timers).then())
                    .then(Mono.fromSupplier(() -> shards.stream().allMatch(ShardBackup::isWithinHold)));
        });
    }

    /** Lets each end, so that no hold or file is left in an unknown state, and then gives the first failure. */
    private static Mono<Void> all(List<ShardBackup> shards, Function<ShardBackup, Mono<Void>> step) {
        return Flux.fromIterable(shards)
                .flatMap(
                        shard -> step.apply(shard).then(Mono.<Throwable>empty()).onErrorResume(Mono::just),
                        shards.size())
                .reduce((first, later) -> first)
                .flatMap(Mono::error);
    }

    /** A shard that is migrating, or held for another backup, must not keep the others waiting. */
    private Mono<Void> hold() {
        return calls.raft
                .submit(Signature.message(new BuiltIn.Hold()))
                .filter(outcome -> !Outcomes.BUSY.equals(outcome))
                .mapNotNull(outcome -> (Long) Outcomes.open(outcome, TypeMapper.of(Long.class)))
                .doOnNext(index -> heldAt = index)
                .then();
    }

    private Mono<Void> save() {
        return saving.doOnNext(index -> savedAt = index).then();
    }

    private Mono<Long> capturedIndex() {
        return calls.read(new BuiltIn.GetCaptured(), ReadMode.LINEARIZABLE);
    }

    /** This only shortens the hold. What counts is the index of the backup. */
    private Mono<Void> captured() {
        return capturedIndex()
                .onErrorComplete(RaftException.class)
                .filter(index -> index >= heldAt)
                .repeatWhenEmpty(early -> early.delayElements(POLL, calls.timers))
                .then();
    }

    /** If this fails, the hold ends by itself, and the backup does not count. */
    private Mono<Void> release() {
        return heldAt == 0
                ? Mono.empty()
                : calls.submit(new BuiltIn.Release(heldAt))
                        .doOnNext(index -> releasedAt = index)
                        .onErrorComplete(RaftException.class)
                        .then();
    }

    private boolean isWithinHold() {
        return heldAt <= savedAt && savedAt < releasedAt;
    }
}
