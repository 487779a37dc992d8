package io.github.reactiveraft.api.session;

import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.Codecs;
import io.github.reactiveraft.api.CommandVersions;
import io.github.reactiveraft.api.Diagnosis;
import io.github.reactiveraft.api.LeaderChange;
import io.github.reactiveraft.api.MemberStatus;
import io.github.reactiveraft.api.MemberStep;
import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.PlannedStep;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.ReadMode;
import io.github.reactiveraft.api.WatchPosition;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.spi.ClientGateway;
import io.github.reactiveraft.api.spi.TopicEvent;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Signal;
import reactor.core.publisher.Sinks;
import reactor.core.publisher.Sinks.EmitFailureHandler;
import reactor.core.scheduler.Scheduler;

/**
 * A client in a process that is not a member. It repeats a request, after longer and longer pauses, until the outcome
 * is known or its patience ends. Works with any {@link ClientGateway}; signals come on the threads of that or of the
 * timers.
 *
 * @param <C> commands
 * @param <Q> queries
 * @param <R> results, answers and change events
 */
public final class GatewayClient<C, Q, R> implements RaftClient<C, Q, R> {

    private static final Duration FIRST_PAUSE = Duration.ofMillis(10);
    /** After the loss of a leader, members are not asked for its successor before an election can be over. */
    private static final Duration ELECTION_PAUSE = Duration.ofMillis(100);

    private static final Duration LAST_PAUSE = Duration.ofSeconds(1);

    // Fields, so that a command does not create them anew.
    private final Supplier<Codec<C>> commandCodec;
    private final Supplier<Codec<Q>> queryCodec;
    private final Supplier<Codec<R>> resultCodec;
    private final ClientGateway cluster;
    private final CommandSession session;
    private final Retries retries;
    private final VersionGate<C> versions;
    private final Admission admission;
    private final PayloadCodec payloads;
    private final Duration patience;
    private final Scheduler timers;
    private final Sinks.Empty<Void> closing = Sinks.empty();
    private final Mono<Void> close;

    /**
     * @param codecs called on any thread
     * @param cluster sends each request once, to one member; and to another one after a failure. If no answer comes, a
     *     command fails with {@link RaftException.OutcomeUnknown}, everything else with
     *     {@link RaftException.Unavailable}
     * @param timers measures pauses
     * @param ways closes the connections to the members, with all their requests; subscribed to once at most
     */
    public GatewayClient(
            Codecs<C, Q, R> codecs, ClientGateway cluster, ClientBounds bounds, Scheduler timers, Mono<Void> ways) {
        this.commandCodec = codecs::commandCodec;
        this.queryCodec = codecs::queryCodec;
        this.resultCodec = codecs::resultCodec;
        this.cluster = cluster;
        this.patience = bounds.patience();
        this.timers = timers;
        this.session = new CommandSession(cluster.openSession(), () -> pauses(electionPause()), patience, timers);
        this.retries = new Retries(
                () -> pauses(FIRST_PAUSE), patience, () -> timers.now(TimeUnit.NANOSECONDS), GatewayClient::mayPass);
        this.versions = new VersionGate<>(codecs, Mono.defer(this::commandVersions));
        this.payloads = new PayloadCodec(bounds.entryBytes());
        this.admission = new Admission("this client", bounds.maxCount(), bounds.maxBytes());
        this.close = Mono.defer(() -> closeAll(ways)).cache();
    }

    /** Shorter for a client with little patience, which could not ask again otherwise. */
    private Duration electionPause() {
        Duration share = patience.dividedBy(4);
        return share.compareTo(ELECTION_PAUSE) < 0 ? share : ELECTION_PAUSE;
    }

    private Pauses pauses(Duration first) {
        return new Pauses(first, LAST_PAUSE, cluster.leaders(), false, timers);
    }

    private static boolean mayPass(Throwable failure) {
        return failure instanceof RaftException.Unavailable || failure instanceof RaftException.Overloaded;
    }

    @Override
    public Flux<R> submitAll(Publisher<? extends C> commands) {
        return UserCodeGuard.around(RaftClient.super.submitAll(UserCodeGuard.from(commands)));
    }

    @Override
    public Mono<R> submit(C command) {
        return versions.before(command, submission(command));
    }

    private Mono<R> submission(C command) {
        return Submission.once(submission -> {
            Bytes payload = payloads.encode(commandCodec, command);
            admit(payload);
            Attempt<R> attempt = ticket -> submission.taken()
                    ? cluster.submit(ticket, payload).map(result -> payloads.decodeDone(resultCodec, result))
                    : Mono.empty();
            return retries.work(
                    left -> session.send(attempt, left),
                    submission::refused,
                    () -> admission.release(payload.length()));
        });
    }

    private void admit(Bytes payload) {
        RaftException overloaded = admission.admit(payload.length());
        if (overloaded != null) {
            throw overloaded;
        }
    }

    @Override
    public Mono<R> read(Q query, ReadMode mode) {
        return UserCodeGuard.around(Mono.defer(() -> {
            Bytes payload = payloads.encode(queryCodec, query);
            admit(payload);
            Mono<R> once = Mono.defer(() -> cluster.read(payload, mode))
                    .map(answer -> payloads.decodeResult(resultCodec, answer));
            return retries.work(left -> once, () -> {}, () -> admission.release(payload.length()));
        }));
    }

    /** Fails when the watched member is lost, because it may have applied changes that were never sent. */
    @Override
    public Flux<Change<R>> watch() {
        return decoded(Flux.defer(() -> new WatchProgress(cluster, cluster.watch(), null).remaining()));
    }

    /** Continues with another member when one is lost. */
    @Override
    public Flux<Change<R>> watch(long fromIndex) {
        if (fromIndex < 1) {
            return Flux.error(new IllegalArgumentException("A watch begins at index 1 or later, not at " + fromIndex));
        }
        return decoded(continued(cluster.watch(fromIndex), null));
    }

    /** Continues with another member when one is lost. */
    @Override
    public Flux<Change<R>> watch(WatchPosition position) {
        return decoded(continued(Flux.empty(), position));
    }

    /** Continues with another member when one is lost, after the latest change or bookmark. */
    @Override
    public Flux<Change<R>> watch(String topic, WatchPosition position) {
        return decoded(Flux.defer(() -> {
            AtomicReference<WatchPosition> last = new AtomicReference<>(position);
            return Flux.defer(() -> cluster.watch(Topics.checked(topic), Objects.requireNonNull(last.get())))
                    .doOnNext(event -> last.set(event.position()))
                    .retryWhen(retries.whileItMayPass())
                    .mapNotNull(TopicEvent::change);
        }));
    }

    private Flux<Change<Bytes>> continued(Flux<Change<Bytes>> beginning, @Nullable WatchPosition last) {
        return Flux.defer(
                () -> new WatchProgress(cluster, beginning, last).remaining().retryWhen(retries.whileItMayPass()));
    }

    private Flux<Change<R>> decoded(Flux<Change<Bytes>> changes) {
        return UserCodeGuard.around(untilClosed(changes)
                .map(change -> new Change<>(
                        change.index(), payloads.decodeResult(resultCodec, change.value()), change.position())));
    }

    @Override
    public Flux<LeaderChange> leaders() {
        return UserCodeGuard.around(untilClosed(cluster.leaders().distinctUntilChanged()));
    }

    @Override
    public Mono<CommandVersions> commandVersions() {
        return UserCodeGuard.around(asked(cluster.commandVersions()));
    }

    @Override
    public Mono<Members> members() {
        return UserCodeGuard.around(asked(cluster.members()));
    }

    /** Continues with another member when one is lost. */
    @Override
    public Flux<MemberStep> members(Members wanted) {
        return UserCodeGuard.around(untilClosed(asked(cluster.members())
                .flatMapMany(now ->
                        new FollowedChange(cluster, now, wanted).remaining().retryWhen(retries.whileItMayPass()))));
    }

    @Override
    public Flux<PlannedStep> plan(Members wanted) {
        return UserCodeGuard.around(asked(cluster.plan(wanted).collectList()).flatMapIterable(steps -> steps));
    }

    @Override
    public Mono<List<MemberStatus>> cluster() {
        return UserCodeGuard.around(asked(cluster.cluster()));
    }

    @Override
    public Mono<Diagnosis> diagnose() {
        return UserCodeGuard.around(asked(cluster.diagnose()));
    }

    @Override
    public Mono<NodeId> transferLeadership() {
        return UserCodeGuard.around(asked(cluster.transferLeadership(null)));
    }

    @Override
    public Mono<NodeId> transferLeadership(NodeId voter) {
        return UserCodeGuard.around(asked(cluster.transferLeadership(voter)));
    }

    @Override
    public Mono<Long> snapshot() {
        return UserCodeGuard.around(asked(cluster.snapshot(null)));
    }

    @Override
    public Mono<Long> snapshot(NodeId member) {
        return UserCodeGuard.around(asked(cluster.snapshot(member)));
    }

    @Override
    public Flux<ByteBuffer> backup() {
        return oneFile(cluster.backup(null));
    }

    @Override
    public Flux<ByteBuffer> backup(NodeId member) {
        return oneFile(cluster.backup(member));
    }

    /** Asks again only until the first piece has come: another attempt would send another file. */
    private Flux<ByteBuffer> oneFile(Flux<Bytes> once) {
        Flux<Bytes> pieces = once.switchOnFirst(
                        (first, all) -> first.hasValue() ? all.materialize() : all.map(Signal::next))
                .retryWhen(retries.whileItMayPass())
                .dematerialize();
        return UserCodeGuard.around(untilClosed(pieces).map(Bytes::buffer));
    }

    /** For questions, which can be asked again at any member. */
    private <T> Mono<T> asked(Mono<T> once) {
        return Mono.defer(() -> retries.work(left -> once, () -> {}, () -> {}));
    }

    private <T> Flux<T> untilClosed(Flux<T> signals) {
        return signals.takeUntilOther(closing.asMono().then(Mono.error(GatewayClient::closedError)));
    }

    private static RaftException closedError() {
        return new RaftException.Closed("This client is closed: make another one");
    }

    /**
     * Requests under way fail with {@link RaftException.Closed}, or {@link RaftException.OutcomeUnknown} for a command
     * that was sent.
     */
    @Override
    public Mono<Void> close() {
        return UserCodeGuard.around(close);
    }

    private Mono<Void> closeAll(Mono<Void> ways) {
        session.close(closedError());
        retries.close(GatewayClient::closedError);
        closing.emitEmpty(EmitFailureHandler.FAIL_FAST);
        return ways;
    }

    /** The progress of a watch, which may have to continue on another member. Used by one thread at a time. */
    private static final class WatchProgress {

        private final Flux<Change<Bytes>> beginning;
        private final ClientGateway cluster;
        private @Nullable WatchPosition last;

        /**
         * @param beginning to watch until the first change has come
         * @param last the position before that, if known
         */
        WatchProgress(ClientGateway cluster, Flux<Change<Bytes>> beginning, @Nullable WatchPosition last) {
            this.cluster = cluster;
            this.beginning = beginning;
            this.last = last;
        }

        /** The changes after the latest one. */
        Flux<Change<Bytes>> remaining() {
            return Flux.defer(() -> last == null ? beginning : cluster.watch(last))
                    .map(this::withPosition);
        }

        /** Members of earlier releases do not number the changes of a command, so they are counted here. */
        private Change<Bytes> withPosition(Change<Bytes> change) {
            WatchPosition before = last;
            WatchPosition position = change.position();
            if (!position.isOfKnownLog()) {
                int count = before != null && before.index() == change.index() ? before.count() : 0;
                position = new WatchPosition(change.index(), count + 1, 0, 0, 0);
            }
            last = position;
            return new Change<>(change.index(), change.value(), position);
        }
    }
}
