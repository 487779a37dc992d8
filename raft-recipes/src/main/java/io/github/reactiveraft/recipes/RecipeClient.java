package io.github.reactiveraft.recipes;

import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.ReadMode;
import io.github.reactiveraft.api.ReadToken;
import io.github.reactiveraft.recipes.MessageTypes.Command;
import io.github.reactiveraft.recipes.MessageTypes.Query;
import io.github.reactiveraft.recipes.MessageTypes.Refused;
import io.github.reactiveraft.recipes.internal.LogSanitizer;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.util.retry.Retry;
import reactor.util.retry.RetryBackoffSpec;

/** Sends the recipes' commands and queries, and gives their results the right type. For any thread. */
final class RecipeClient {

    private static final Logger LOG = LoggerFactory.getLogger(RecipeClient.class);
    private static final Duration FIRST_PAUSE = Duration.ofMillis(20);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(1);

    /** Lets a burst of events share one read. */
    private static final Duration READ_PAUSE = Duration.ofMillis(100);

    /** How long to use the older commands before asking again, because each question goes to all members. */
    private static final Duration VERSION_PAUSE = Duration.ofSeconds(5);

    private final RaftClient<RecipeMessage, RecipeMessage, RecipeMessage> client;
    private final Scheduler timers;
    private final Scheduler sessionTimers;
    private final Supplier<Scheduler> blocking;
    private final InFlightLimit window = new InFlightLimit();

    /** When the cluster last refused a command for its version. */
    private volatile SessionDeadline.@Nullable Moment foundOld;

    RecipeClient(
            RaftClient<RecipeMessage, RecipeMessage, RecipeMessage> client,
            Scheduler timers,
            Scheduler sessionTimers,
            Supplier<Scheduler> blocking) {
        this.blocking = blocking;
        this.client = client;
        this.timers = timers;
        this.sessionTimers = sessionTimers;
    }

    /** For waits after which the application's code runs. */
    Scheduler timers() {
        return timers;
    }

    /** For renewals and the end of sessions, which the application's code must not hold up. */
    Scheduler sessionTimers() {
        return sessionTimers;
    }

    Scheduler blockingScheduler() {
        return blocking.get();
    }

    /** Each subscription is a new command. */
    <R extends RecipeMessage> Mono<R> submit(Supplier<? extends Command<R>> command) {
        return call(() -> {
            Command<R> made = command.get();
            return window.inTurn(made.valueBytes(), client.submit(made));
        });
    }

    /** For what keeps a session: it goes before all requests that wait. */
    <R extends RecipeMessage> Mono<R> submitUrgent(Command<R> command) {
        return call(() -> window.outOfTurn(client.submit(command), sessionTimers));
    }

    /** Holds other requests back for as long as a renewal is late. */
    void yieldToRenewals(boolean isRenewalLate) {
        window.narrow(isRenewalLate);
    }

    /** Until the result is disposed, commands delay a renewal by about twice this time at most. */
    Disposable leaveRoomForRenewals(Duration allowed) {
        return window.keepQueueWithin(allowed, sessionTimers);
    }

    /** Emits when only a renewal can tell whether the commands that wait may be sent. */
    Flux<Boolean> probesDue() {
        return window.probesDue();
    }

    /** Uses a newer command if its version is in force, and otherwise one that does about the same. */
    <T> Mono<T> newerOrElse(Mono<T> newer, Mono<T> older) {
        return Mono.defer(() -> {
            SessionDeadline.Moment last = foundOld;
            return last != null && SessionDeadline.Moment.now(timers).nanosSince(last) < VERSION_PAUSE.toNanos()
                    ? older
                    : newer.onErrorResume(RaftException.NewerVersion.class, refused -> {
                        foundOld = SessionDeadline.Moment.now(timers);
                        return older;
                    });
        });
    }

    <R extends RecipeMessage> Mono<R> read(Supplier<? extends Query<R>> query) {
        return call(() -> window.readInTurn(client.read(query.get())));
    }

    private static <R extends RecipeMessage> Mono<R> call(Supplier<Mono<RecipeMessage>> request) {
        return UserCodeBoundary.around(Mono.defer(request).map(RecipeClient::<R>typed));
    }

    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"
    }) // The state machine returns what apply() or answer() did.
    private static <R extends RecipeMessage> R typed(RecipeMessage result) {
        if (result instanceof Refused refused) {
            throw RecipeState.refusal(LogSanitizer.printable(refused.reason()));
        }
        return (R) result;
    }

    /**
     * An index that includes all that was acknowledged before. That of the last command is not enough for a watch: a
     * member may have started from a later snapshot.
     */
    Mono<Long> currentIndex() {
        return read(MessageTypes.LastIndex::new)
                .map(last -> ReadToken.at(last.value()))
                .delayUntil(token -> client.read(new MessageTypes.LastIndex(), ReadMode.local(token)))
                .map(ReadToken::index);
    }

    Flux<ClusterId> clusterIds() {
        return client.clusterIds();
    }

    Flux<Change<RecipeMessage>> watchAfter(String topic, long index) {
        return client.watch(topic, index + 1);
    }

    /** A remote client's watch moves to another member or ends by itself, but a node's own would only be quiet. */
    <T> Flux<T> failWhenStale(Flux<T> watch) {
        return client.failWhenStale(watch);
    }

    /**
     * The answer to a query, now and after the events of a topic. A slow subscriber skips answers.
     *
     * @param recheck how often to read without an event, because the watched member may be cut off
     */
    <R extends RecipeMessage> Flux<R> follow(String topic, Query<R> query, Duration recheck) {
        return currentIndex()
                .flatMapMany(
                        index -> Flux.merge(Flux.interval(Duration.ZERO, recheck, timers), watchAfter(topic, index)))
                .onBackpressureLatest()
                .concatMap(cause -> read(() -> query)
                        .concatWith(Mono.delay(READ_PAUSE, timers).then(Mono.empty())))
                .retryWhen(throughOutages())
                .distinctUntilChanged()
                .onBackpressureLatest();
    }

    /** Tries again, with pauses, for as long as the cluster may come back. Only for what may be done twice. */
    RetryBackoffSpec throughOutages() {
        return Retry.backoff(Long.MAX_VALUE, FIRST_PAUSE)
                .maxBackoff(LONGEST_PAUSE)
                .jitter(0)
                .scheduler(timers)
                .transientErrors(true)
                .filter(RecipeClient::mayPass)
                .doBeforeRetry(signal -> LOG.debug(
                        "Trying again: {}",
                        LogSanitizer.printable(signal.failure().getMessage())));
    }

    static boolean mayPass(Throwable failure) {
        return failure instanceof RaftException.ForeignPosition
                || (failure instanceof RaftException
                        && !(failure instanceof RaftException.Rejected)
                        && !hasEnded(failure));
    }

    /** Whether the node or client under the recipes is gone. */
    static boolean hasEnded(Throwable failure) {
        return failure instanceof RaftException.Closed || failure instanceof RaftException.Fatal;
    }
}
