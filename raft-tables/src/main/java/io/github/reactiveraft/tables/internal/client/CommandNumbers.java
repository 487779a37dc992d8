package io.github.reactiveraft.tables.internal.client;

import static reactor.core.publisher.Sinks.EmitFailureHandler.FAIL_FAST;

import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.HandlerException;
import io.github.reactiveraft.tables.Refusal;
import io.github.reactiveraft.tables.internal.json.Hashes;
import io.github.reactiveraft.tables.internal.json.Json;
import io.github.reactiveraft.tables.internal.json.Scope;
import io.github.reactiveraft.tables.internal.json.TypeMapper;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.FluxSink;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * Numbers the commands of one request, so that each gets the same idempotency key when the request is repeated. Each
 * shard and each name has numbers of its own. For any thread.
 */
public final class CommandNumbers {

    private final Map<List<Object>, Sequence> sequences = new ConcurrentHashMap<>();

    /** After a reused key, a caller that tries again would reach a free number, so nothing more is sent. */
    private volatile @Nullable Refusal reused;

    private record Numbered(Command<?> command, String suffix) {}

    /** The name of a part within another part, or within the request if that is empty. */
    public static String nested(String outer, String name) {
        return "/"
                + Hashes.of(Json.concat(
                        Json.utf8(outer), TypeMapper.of(String.class).encode(name, Scope.LENIENT)));
    }

    /**
     * A UUID that depends only on a request's key, a name and a purpose. It has version 8, which is for custom UUIDs.
     *
     * @param name empty, or from {@link #nested}
     */
    public static UUID idOf(String key, String name, String purpose) {
        ByteBuffer hash = ByteBuffer.wrap(Hashes.sha256(
                Json.concat(TypeMapper.of(String.class).encode(key, Scope.LENIENT), Json.utf8(nested(name, purpose)))));
        return new UUID((hash.getLong() & ~0xF000L) | 0x8000L, (hash.getLong() >>> 2) | Long.MIN_VALUE);
    }

    /**
     * Gives a command the next number for its shard and name. If keys hold across shards, it also gets the next number
     * among all shards, under which its target is recorded first.
     *
     * @param key that of the request
     * @param name empty, or from {@link #nested}
     * @param send gets the end of the command's key
     */
    public <R> Mono<R> numbered(
            Command<R> command, Calls shard, String key, String name, Function<String, Mono<R>> send) {
        Sequence inShard = sequence(shard, name);
        KeyTargets targets = shard.targets;
        return targets == null
                ? inShard.numbered(command, send)
                : sequence(targets, name)
                        .numbered(
                                command,
                                place -> inShard.numbered(
                                        command,
                                        suffix -> targets.record(key + place, shard)
                                                .then(send.apply(suffix))));
    }

    /** Subscribes when the earlier calls have ended that share their numbers with this one. */
    public <R> Mono<R> inTurn(Calls shard, String name, Mono<R> call) {
        return sequence(Objects.requireNonNullElse(shard.targets, shard), name).inTurn(call);
    }

    private Sequence sequence(Object shards, String name) {
        return sequences.computeIfAbsent(List.of(shards, name), first -> new Sequence(name));
    }

    /** The commands with one name, for one shard or for all. */
    private final class Sequence {

        private final String name;

        /** Failed or cancelled. If the caller submits one of them again, it must not get a second key. */
        private final List<Numbered> unfinished = new ArrayList<>();

        /** Calls that were cancelled or have no outcome. Those in line behind one would get wrong numbers. */
        private final AtomicLong gapCount = new AtomicLong();

        private int count;
        private @Nullable FluxSink<Mono<?>> line;

        private Sequence(String name) {
            this.name = name;
        }

        /** Passes the end of the key to the function that sends the command. */
        <R> Mono<R> numbered(Command<R> command, Function<String, Mono<R>> send) {
            return DeferOnce.of(context -> {
                Numbered numbered = next(command);
                return tracked(numbered, send.apply(numbered.suffix()));
            });
        }

        /**
         * Subscribes when the earlier calls have ended. Say that two commands were sent together, and only number 2 was
         * executed. A repetition in the other order would execute it again, as number 1.
         */
        <R> Mono<R> inTurn(Mono<R> call) {
            // A further subscriber of a call that has had its turn shares its number and its outcome.
            AtomicBoolean hasHadTurn = new AtomicBoolean();
            Mono<R> inItsTurn = call.doFirst(() -> hasHadTurn.set(true))
                    .doOnError(
                            RaftException.class,
                            failure -> gapCount.addAndGet(failure.getClass() == RaftException.Rejected.class ? 0 : 1));
            return Mono.create(caller -> {
                long gapsBefore = gapCount.get();
                AtomicBoolean hasEnded = new AtomicBoolean();
                Sinks.Empty<Void> cancelled = Sinks.empty();
                caller.onCancel(() -> {
                    gapCount.addAndGet(hasEnded.get() ? 0 : 1);
                    cancelled.emitEmpty(FAIL_FAST);
                });
                Mono<R> turn = Mono.defer(
                                () -> gapCount.get() == gapsBefore || hasHadTurn.get()
                                        ? inItsTurn
                                        : Mono.error(
                                                new RaftException.Unavailable(
                                                        "The command was not sent, because one before it in the same request has no outcome: repeat the request")))
                        .doOnTerminate(() -> hasEnded.set(true))
                        .doOnSuccess(caller::success)
                        .doOnError(caller::error);
                line().next(Mono.firstWithSignal(cancelled.asMono(), turn)
                        .onErrorComplete()
                        .contextWrite(caller.contextView()));
            });
        }

        /** Bounded by the calls of one request. */
        private synchronized FluxSink<Mono<?>> line() {
            if (line == null) {
                Flux.<Mono<?>>create(sink -> line = sink)
                        .concatMap(call -> call)
                        .subscribe();
            }
            return Objects.requireNonNull(line);
        }

        private synchronized Numbered next(Command<?> command) {
            for (Numbered earlier : unfinished) {
                if (earlier.command().equals(command)) {
                    unfinished.remove(earlier);
                    return earlier;
                }
            }
            count++;
            return new Numbered(command, "/" + count + name);
        }

        private <R> Mono<R> tracked(Numbered numbered, Mono<R> sent) {
            AtomicBoolean hasOutcome = new AtomicBoolean();
            return Mono.defer(() -> {
                        mark(numbered, false);
                        Refusal earlier = reused;
                        return earlier == null ? sent : Mono.<R>error(earlier);
                    })
                    .doOnSuccess(result -> hasOutcome.set(true))
                    .doOnError(HandlerException.class, failed -> hasOutcome.set(true))
                    .doOnError(Refusal.class, refusal -> {
                        hasOutcome.set(
                                refusal.reason(Refusal.QuotaExceeded.class).isEmpty());
                        if (refusal.reason(Refusal.KeyReused.class).isPresent()) {
                            reused = refusal;
                        }
                    })
                    .doOnError(failure -> mark(numbered, !hasOutcome.get()))
                    .doOnCancel(() -> mark(numbered, !hasOutcome.get()));
        }

        private synchronized void mark(Numbered numbered, boolean isUnfinished) {
            unfinished.remove(numbered);
            if (isUnfinished) {
                unfinished.add(numbered);
            }
        }
    }
}
