package io.github.reactiveraft.tables.internal.client;

import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.ReadMode;
import io.github.reactiveraft.api.internal.FailureReason;
import io.github.reactiveraft.tables.Command;
import io.github.reactiveraft.tables.Query;
import io.github.reactiveraft.tables.Refusal;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.tables.internal.json.InvalidValueException;
import io.github.reactiveraft.tables.internal.json.JsonType;
import io.github.reactiveraft.tables.internal.protocol.JsonMessage;
import io.github.reactiveraft.tables.internal.protocol.KeyOptions;
import io.github.reactiveraft.tables.internal.protocol.KeyedCommand;
import io.github.reactiveraft.tables.internal.protocol.Outcomes;
import io.github.reactiveraft.tables.internal.protocol.Signature;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.publisher.SynchronousSink;
import reactor.core.scheduler.Scheduler;
import reactor.util.retry.Retry;

/** Turns records into messages, and outcomes into results or errors. */
public final class Calls {

    /** Between attempts while the cluster is unavailable. */
    static final Duration PAUSE = Duration.ofMillis(200);

    final RaftClient<ServiceMessage, ServiceMessage, ServiceMessage> raft;
    final Scheduler timers;

    /** Ends the id of each delivery, because two shards may give an event the same time, index and number. */
    final String deliverySuffix;

    /** Records to which shard each command with a key goes. Null unless keys hold across several shards. */
    final @Nullable KeyTargets targets;

    final RunningEffects runningEffects;

    private final BusyCalls busy;

    /** For a service without shards. */
    public Calls(RaftClient<ServiceMessage, ServiceMessage, ServiceMessage> raft, Scheduler timers) {
        this(raft, timers, "", null);
    }

    private Calls(
            RaftClient<ServiceMessage, ServiceMessage, ServiceMessage> raft,
            Scheduler timers,
            String deliverySuffix,
            @Nullable KeyTargets targets) {
        this.deliverySuffix = deliverySuffix;
        this.targets = targets;
        this.raft = Objects.requireNonNull(raft, "raft");
        this.timers = Objects.requireNonNull(timers, "timers");
        this.runningEffects = RunningEffects.of(timers);
        this.busy = new BusyCalls(timers);
    }

    /** Creates one instance for each shard of a service, in the order of their groups. */
    public static List<Calls> ofShards(
            List<RaftClient<ServiceMessage, ServiceMessage, ServiceMessage>> groups,
            Scheduler timers,
            boolean keysHoldAcrossShards) {
        if (groups.size() == 1) {
            return List.of(new Calls(groups.get(0), timers));
        }
        List<Calls> shards = new ArrayList<>();
        KeyTargets targets = keysHoldAcrossShards ? new KeyTargets(shards) : null;
        groups.forEach(group -> shards.add(new Calls(group, timers, "-s" + shards.size(), targets)));
        return List.copyOf(shards);
    }

    /** Whether a key is also seen if a repetition of its request goes to another shard. */
    public boolean keysHoldEverywhere() {
        return deliverySuffix.isEmpty() || targets != null;
    }

    public <R> Mono<R> submit(Command<R> command) {
        return submit(command, null);
    }

    public <R> Mono<R> submit(Command<R> command, @Nullable String key) {
        return key == null ? submitAsIs(command, null, KeyOptions.NONE) : submit(command, key, KeyOptions.NONE);
    }

    public <R> Mono<R> submit(Command<R> command, String key, KeyOptions options) {
        return KeyedCalls.submit(key, options, runningEffects, all -> submitAsIs(command, key, all));
    }

    private <R> Mono<R> submitAsIs(Command<R> command, @Nullable String key, KeyOptions options) {
        ServiceMessage message;
        try {
            JsonMessage bare = Signature.message(command);
            message = key == null ? bare : new KeyedCommand(key, bare.bytes(), options).message();
        } catch (IllegalArgumentException invalid) {
            return Mono.error(rejected(invalid));
        }
        JsonType type = Signature.of(command.getClass()).result();
        AtomicReference<Mono<R>> withKey = new AtomicReference<>();
        EffectContext ofThread = EffectThreads.ofThisThread();
        Mono<ServiceMessage> sent = busy.command(command, send(message, new AtomicReference<>(raft.submit(message))));
        return sent.onErrorResume(
                        FailureReason.LONG_WAIT::isReasonOf, shed -> waitIfOfEffect(sent, shed, key, ofThread))
                .<R>handle((outcome, sink) -> emitResult(outcome, type, sink))
                .onErrorResume(failure -> key == null
                                && failure instanceof Refusal refusal
                                && refusal.reason(Refusal.QuotaExceeded.class).isPresent()
                        ? withReserve(command, refusal, withKey, ofThread)
                        : Mono.error(typed(failure)));
    }

    /**
     * Sends the command of an effect again until members admit it. Otherwise the whole effect would be repeated, with
     * what it has done outside. The worker's concurrency bounds this load.
     */
    private Mono<ServiceMessage> waitIfOfEffect(
            Mono<ServiceMessage> sent, Throwable shed, @Nullable String key, @Nullable EffectContext ofThread) {
        return Mono.deferContextual(context -> context.hasKey(EffectContext.class)
                        || ofThread != null
                        || (key != null && runningEffects.find(key) != null)
                ? sent.delaySubscription(PAUSE, timers)
                        .retryWhen(Retry.indefinitely().filter(FailureReason.LONG_WAIT::isReasonOf))
                : Mono.error(shed));
    }

    /**
     * Sends a consumer's command again that a full service has refused, with a key that lets it use the reserve.
     *
     * @param withKey is shared by all subscriptions, so that the command is still executed once
     */
    private <R> Mono<R> withReserve(
            Command<R> command, Refusal full, AtomicReference<Mono<R>> withKey, @Nullable EffectContext ofThread) {
        return Mono.deferContextual(context -> {
            withKey.compareAndSet(
                    null,
                    context.<EffectContext>getOrEmpty(EffectContext.class)
                            .or(() -> Optional.ofNullable(ofThread))
                            .flatMap(EffectContext::reserveKeys)
                            .map(keys -> submit(command, keys.get())
                                    .onErrorMap(RaftException.Rejected.class, stillFull -> full))
                            .orElse(Mono.error(full)));
            return Objects.requireNonNull(withKey.get());
        });
    }

    /**
     * A command that has met a migration, or whose writes were not installed, has changed nothing. It must be sent as a
     * new one, because its session remembers that outcome.
     *
     * @param latest is shared by all subscriptions, so that only one of them sends anew
     */
    private Mono<ServiceMessage> send(ServiceMessage message, AtomicReference<Mono<ServiceMessage>> latest) {
        return Mono.defer(() -> {
            Mono<ServiceMessage> attempt = Objects.requireNonNull(latest.get());
            return attempt.doOnNext(outcome -> {
                if (Outcomes.BUSY.equals(outcome)) {
                    latest.compareAndSet(attempt, raft.submit(message));
                }
            });
        });
    }

    public <R> Mono<R> read(Query<R> query, ReadMode mode) {
        return Mono.defer(() -> {
            try {
                return this.<R>read(query, Signature.of(query.getClass()).result(), mode);
            } catch (IllegalArgumentException invalid) {
                return Mono.error(rejected(invalid));
            }
        });
    }

    <R> Mono<R> read(Query<?> query, @Nullable JsonType type, ReadMode mode) {
        return busy.query(query, raft.read(Signature.message(query), mode))
                .handle((outcome, sink) -> emitAnswer(outcome, type, sink));
    }

    static <R> void emitResult(ServiceMessage outcome, @Nullable JsonType type, SynchronousSink<R> sink) {
        try {
            emit(outcome, type, sink);
        } catch (InvalidValueException unreadable) {
            sink.error(new RaftException.ResultLost(
                    "Done, but the result is unreadable: " + unreadable.getMessage(), unreadable));
        }
    }

    static <R> void emitAnswer(ServiceMessage outcome, @Nullable JsonType type, SynchronousSink<R> sink) {
        try {
            emit(outcome, type, sink);
        } catch (InvalidValueException unreadable) {
            sink.error(unreadable(unreadable));
        }
    }

    @SuppressWarnings("unchecked") // The type is the one that the record names.
    private static <R> void emit(ServiceMessage outcome, @Nullable JsonType type, SynchronousSink<R> sink) {
        Object result = Outcomes.open(outcome, type);
        if (result != null) {
            sink.next((R) result);
        }
    }

    static RaftException unreadable(InvalidValueException cause) {
        return new RaftException.Rejected(
                "The cluster's data does not fit the records of this client, which may be too old: "
                        + cause.getMessage(),
                cause);
    }

    static Throwable typed(Throwable failure) {
        FailureReason reason = FailureReason.of(failure);
        return failure.getClass() == RaftException.Rejected.class && Outcomes.isNotYet(reason)
                ? Outcomes.rejection(reason, String.valueOf(failure.getMessage()))
                : failure;
    }

    static RaftException rejected(IllegalArgumentException invalid) {
        return new RaftException.Rejected(String.valueOf(invalid.getMessage()), invalid);
    }

    /** Tries again without end while the failure says that the cluster may come back. */
    Retry whileUnavailable() {
        return Retry.fixedDelay(Long.MAX_VALUE, PAUSE).scheduler(timers).filter(Calls::isTemporary);
    }

    static boolean isTemporary(Throwable failure) {
        return failure instanceof RaftException.Unavailable
                || failure instanceof RaftException.NotLeader
                || failure instanceof RaftException.Overloaded;
    }
}
