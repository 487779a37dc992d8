package io.github.reactiveraft.core.runtime.internal.forwarding;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftStatus;
import io.github.reactiveraft.api.RaftTiming;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.RaftRequest;
import io.github.reactiveraft.api.model.RaftRequest.Forward;
import io.github.reactiveraft.api.model.RaftRequest.Forward.Kind;
import io.github.reactiveraft.api.model.RaftResponse;
import io.github.reactiveraft.api.model.RaftResponse.Forwarded;
import io.github.reactiveraft.api.model.RaftResponse.Forwarded.Outcome;
import io.github.reactiveraft.api.model.Ticket;
import io.github.reactiveraft.api.session.OwnSession;
import io.github.reactiveraft.api.spi.BatchOutcome;
import io.github.reactiveraft.api.spi.PeerException;
import io.github.reactiveraft.api.spi.PeerReply;
import io.github.reactiveraft.api.spi.RaftTransport;
import io.github.reactiveraft.core.protocol.ClusterBindingState;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.loop.StatusPublisher;
import io.github.reactiveraft.core.runtime.internal.peer.MessageType;
import io.github.reactiveraft.core.runtime.internal.peer.PeerRetry;
import io.github.reactiveraft.core.runtime.internal.proposal.PendingTickets;
import io.github.reactiveraft.core.runtime.internal.proposal.UrgentCommands;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Forwards requests to the leader. Waits for its answer as long as this node believes in that leader, and can call it:
 * the election timer notices a leader that dies silently.
 */
public final class LeaderForwarding {

    private final GroupContext group;
    private final RaftTransport transport;
    private final StatusPublisher publisher;
    private final ForwardWindow window;
    private final UrgentCommands urgent = new UrgentCommands();
    private final AtomicLong acknowledgedIndex = new AtomicLong();

    /** Whether the leader of a term takes batches; null until one has been asked. */
    private volatile @Nullable BatchSupport batchSupport;

    private final AtomicBoolean isAskingForSupport = new AtomicBoolean();

    private record BatchSupport(long term, boolean isGiven) {}

    /** @param starter subscribes to a request that several commands share */
    public LeaderForwarding(
            GroupContext group,
            RaftTransport transport,
            StatusPublisher publisher,
            Function<Mono<?>, Disposable> starter) {
        this.group = group;
        this.transport = transport;
        this.publisher = publisher;
        this.window = new ForwardWindow(group, new ToLeader(), starter);
    }

    /**
     * Submits one command when the window has room, and returns the encoded result. {@link UrgentCommands} bypass the
     * window. But one whose ticket has a lag does so only if the window is full, because its client is likely to send
     * more.
     *
     * @param claim called right before the command is sent; false withdraws it, and the result is then empty
     */
    public Mono<Bytes> submit(NodeId leader, @Nullable Ticket ticket, Bytes payload, BooleanSupplier claim) {
        if (ticket == null) {
            return window.submit(leader, null, payload, claim);
        }
        return Mono.using(
                () -> urgent.enter(ticket, payload),
                isUrgent -> Mono.deferContextual(
                        context -> OwnSession.isMarked(context) || (isUrgent && (ticket.lag() == 0 || window.isFull()))
                                ? sendAtOnce(leader, ticket, payload, claim)
                                : window.submit(leader, ticket, payload, claim)),
                isUrgent -> urgent.leave(ticket.session()));
    }

    /** Whether a new command would wait until others have arrived or are answered. */
    public boolean isBlocked() {
        return !window.hasRoom();
    }

    /** Like {@link #submit}, but past all commands that wait. Call it when the result is about to be subscribed to. */
    public Mono<Bytes> sendAtOnce(NodeId leader, @Nullable Ticket ticket, Bytes payload, BooleanSupplier claim) {
        RaftException refusal = refusal(leader);
        if (refusal != null) {
            return Mono.error(refusal);
        }
        return claim.getAsBoolean() ? sendAlone(leader, ticket, payload, () -> true) : Mono.empty();
    }

    private @Nullable RaftException refusal(NodeId leader) {
        RaftStatus status = publisher.status();
        return status.leader().equals(Optional.of(leader)) && !status.hasEnded()
                ? null
                : new RaftException.Unavailable(leader + " no longer leads, as far as " + group.self()
                        + " knows, and nothing was sent: try again in a moment");
    }

    private Mono<Bytes> sendAlone(NodeId leader, @Nullable Ticket ticket, Bytes payload, BooleanSupplier checkOverdue) {
        return ticket == null
                ? write(leader, answer(leader, new Forward(Kind.SUBMIT, payload)))
                : writeOnce(
                        leader,
                        new Forward(Kind.SUBMIT_ONCE, ticket, payload),
                        Mono.defer(() -> checkOverdue.getAsBoolean() ? isLost(leader, ticket, payload) : Mono.empty()));
    }

    /** The link of the window. */
    private final class ToLeader implements ForwardWindow.Link {

        @Override
        public boolean takesBatches() {
            BatchSupport known = batchSupport;
            return known != null
                    && known.isGiven()
                    && known.term() == publisher.status().term();
        }

        @Override
        public @Nullable RaftException refusal(NodeId leader) {
            return LeaderForwarding.this.refusal(leader);
        }

        @Override
        public Mono<?> ping(NodeId leader) {
            return call(leader, MessageType.PING.message().toRequest());
        }

        @Override
        public Mono<List<BatchOutcome>> send(List<ForwardedCommand> commands, BooleanSupplier checkOverdue) {
            ForwardedCommand first = commands.get(0);
            if (commands.size() > 1) {
                return sendTogether(first.leader(), commands);
            }
            Mono<List<BatchOutcome>> outcome = BatchOutcome.of(
                            sendAlone(first.leader(), first.ticket(), first.payload(), checkOverdue))
                    .map(List::of)
                    .contextWrite(first.context());
            return shouldAskForSupport(first) ? Mono.firstWithSignal(askForSupport(first.leader()), outcome) : outcome;
        }
    }

    /**
     * Whether the caller is to ask the leader now if it takes batches; true for one caller at a time. A batch is never
     * sent again, so only a transport that loses nothing is considered.
     */
    private boolean shouldAskForSupport(ForwardedCommand command) {
        BatchSupport known = batchSupport;
        return (known == null || known.term() != publisher.status().term())
                && command.isBatchable()
                && transport.carriesMessages()
                && PeerRetry.isReliable(transport, command.leader())
                && isAskingForSupport.compareAndSet(false, true);
    }

    /**
     * Asks the leader whether it takes batches, and notes the answer; the result never signals. Commands go alone until
     * then, because those of a refused batch would lose their place in the order.
     */
    private <T> Mono<T> askForSupport(NodeId leader) {
        long term = publisher.status().term();
        return call(leader, MessageType.SUBMIT_BATCH.message().toRequest())
                .ofType(Forwarded.class)
                .filter(answer -> answer.outcome() == Outcome.DONE || answer.outcome() == Outcome.REJECTED)
                .doOnNext(answer -> batchSupport = new BatchSupport(term, answer.outcome() == Outcome.DONE))
                .doFinally(signal -> isAskingForSupport.set(false))
                .onErrorComplete()
                .then(Mono.never());
    }

    private Mono<List<BatchOutcome>> sendTogether(NodeId leader, List<ForwardedCommand> commands) {
        long term = publisher.status().term();
        RaftRequest request = MessageType.SUBMIT_BATCH
                .message(ForwardedBatch.encode(commands))
                .toRequest();
        Mono<Bytes> answer = response(leader, request).map(response -> {
            if (!(response instanceof Forwarded taken) || taken.outcome() == Outcome.REJECTED) {
                // For example, the leader has a lower entryBytes than this node.
                batchSupport = new BatchSupport(term, false);
                throw new RaftException.Unavailable(leader + " has refused a batch of commands: " + response);
            }
            return ForwardedAnswers.result(leader, response);
        });
        BatchOutcome tooLarge = new BatchOutcome.Failed(BatchOutcome.TOO_LARGE);
        return write(leader, answer)
                .map(data -> ForwardedBatch.decodeOutcomes(leader, data, commands.size()))
                .onErrorReturn(RaftException.ResultLost.class, Collections.nCopies(commands.size(), tooLarge))
                .flatMap(outcomes -> !outcomes.contains(tooLarge)
                        ? Mono.just(outcomes)
                        : Flux.range(0, outcomes.size())
                                .flatMapSequential(i -> tooLarge.equals(outcomes.get(i))
                                        ? fetchResult(commands.get(i))
                                        : Mono.just(outcomes.get(i)))
                                .collectList());
    }

    /**
     * Repeats a command to get the result that its batch has left out. The command may have been executed, so a refusal
     * of the repetition becomes an unknown outcome.
     */
    private Mono<BatchOutcome> fetchResult(ForwardedCommand command) {
        return BatchOutcome.of(sendAlone(command.leader(), command.ticket(), command.payload(), () -> true)
                .onErrorMap(
                        failure -> failure instanceof RaftException known && known.isDefinitelyNotDone(),
                        failure -> new RaftException.OutcomeUnknown(
                                "The result could not be fetched: " + failure.getMessage(), failure)));
    }

    /**
     * Whether a command has to be sent again. Asks the leader if the ticket is pending, in a request that travels
     * behind the command. Emits true if the command is hardly larger than that question, or if the question fails, as
     * it does with a leader of an earlier release.
     */
    private Mono<Boolean> isLost(NodeId leader, Ticket ticket, Bytes payload) {
        return transport.carriesMessages() && payload.length() > UrgentCommands.SMALL_BYTES
                ? call(leader, PendingTickets.question(ticket).toRequest())
                        .map(response -> !PendingTickets.isYes(response))
                        .onErrorReturn(PeerException.class, true)
                : Mono.just(true);
    }

    /** The highest index that a leader has sent with the result of a command; from any thread. */
    public long acknowledgedIndex() {
        return acknowledgedIndex.get();
    }

    /** Opens a session, and returns its number. */
    public Mono<Long> openSession(NodeId leader) {
        return writeOnce(leader, new Forward(Kind.OPEN_SESSION, Bytes.empty()), Mono.just(true))
                .map(answer -> number(leader, answer));
    }

    /**
     * Sends a request that takes effect once. After a repetition, a refusal is not definite: a copy may have succeeded.
     */
    private Mono<Bytes> writeOnce(NodeId leader, Forward request, Mono<Boolean> mayBeLost) {
        return Mono.defer(() -> {
            if (PeerRetry.isReliable(transport, leader)) {
                return write(leader, answer(leader, request));
            }
            AtomicInteger attemptCount = new AtomicInteger();
            Mono<Bytes> question = Mono.defer(() -> {
                attemptCount.incrementAndGet();
                return answer(leader, request);
            });
            return write(leader, PeerRetry.askAgainIfLost(group, question, mayBeLost))
                    .onErrorMap(
                            failure -> attemptCount.get() > 1 && !(failure instanceof RaftException.ResultLost),
                            failure -> new RaftException.OutcomeUnknown(
                                    "Asked for several times; " + failure.getMessage(), failure));
        });
    }

    private Mono<Bytes> write(NodeId leader, Mono<Bytes> answer) {
        return Mono.firstWithSignal(answer, abandoned(leader))
                .onErrorMap(
                        LeaderForwarding::isNoAnswer,
                        failure -> failure instanceof PeerException unsent && !unsent.isMaybeDelivered()
                                ? unreachable(leader, failure)
                                : new RaftException.OutcomeUnknown("No answer from the leader, " + leader, failure));
    }

    public Mono<Long> readIndex(NodeId leader) {
        return read(leader, new Forward(Kind.READ_INDEX, Bytes.empty())).map(answer -> number(leader, answer));
    }

    /** Answers one query from the leader's state. */
    public Mono<Bytes> read(NodeId leader, Bytes payload) {
        return read(leader, new Forward(Kind.READ, payload));
    }

    /** Sends a request that only reads. It changes nothing, so a failure never leaves the outcome unknown. */
    private Mono<Bytes> read(NodeId leader, Forward request) {
        // A query is repeated only if it may be lost, because it may take long, and the leader runs each repetition.
        boolean isReliable = PeerRetry.isReliable(transport, leader);
        Mono<Bytes> asked = request.kind() == Kind.READ && !isReliable
                ? PeerRetry.askAgainIfLost(group, answer(leader, request), Mono.just(true))
                : PeerRetry.askAgain(group, isReliable, answer(leader, request));
        return Mono.firstWithSignal(asked, abandoned(leader))
                .onErrorMap(
                        failure -> isNoAnswer(failure) || failure instanceof RaftException.OutcomeUnknown,
                        failure -> unreachable(leader, failure));
    }

    private static long number(NodeId leader, Bytes answer) {
        if (answer.length() != Long.BYTES) {
            throw new RaftException.Unavailable(
                    leader + " answers with " + answer.length() + " bytes where a number was asked for");
        }
        return answer.buffer().getLong();
    }

    private Mono<Bytes> answer(NodeId leader, Forward request) {
        return response(leader, request).map(response -> ForwardedAnswers.result(leader, response));
    }

    private Mono<RaftResponse> response(NodeId leader, RaftRequest request) {
        RaftTiming timing = group.timing();
        return send(leader, request, timing.electionTimeoutMax().dividedBy(timing.heartbeat()))
                .doOnNext(response -> acknowledgedIndex.accumulateAndGet(indexOf(response), Math::max));
    }

    /** The committed index that a leader has sent with a result; 0 if the answer has none. */
    private static long indexOf(RaftResponse response) {
        if (!(response instanceof Forwarded answer)
                || answer.outcome() != Outcome.DONE
                || answer.message().isEmpty()) {
            return 0;
        }
        try {
            return Long.parseLong(answer.message());
        } catch (NumberFormatException otherText) {
            return 0;
        }
    }

    /**
     * Sends a request, and again if the leader refuses it for lack of a handshake, which changes nothing. That happens
     * while a cluster gets its id: a follower then knows its leader before the next heartbeats bring the handshake.
     */
    private Mono<RaftResponse> send(NodeId leader, RaftRequest request, long repeatsLeft) {
        return call(leader, request)
                .flatMap(response -> repeatsLeft > 0 && ClusterBindingState.asksForHandshake(response)
                        ? Mono.delay(group.timing().heartbeat(), group.loop())
                                .then(send(leader, request, repeatsLeft - 1))
                        : Mono.just(response));
    }

    private Mono<RaftResponse> call(NodeId leader, RaftRequest request) {
        return Mono.defer(() -> group.oneWay().cannotCall(leader)
                        ? Mono.<PeerReply>error(noConnection(false))
                        : transport.peer(leader).call(request))
                .map(PeerReply::response)
                .doOnNext(response -> {
                    if (response instanceof Forwarded) {
                        group.oneWay().noteAnswer(leader);
                    }
                });
    }

    /**
     * Fails when this node no longer believes in the leader, cannot call it any more, or stops. The leader may go on.
     */
    private Mono<Bytes> abandoned(NodeId leader) {
        return publisher
                .leaders()
                .onErrorComplete()
                // The change may be older than this request, so look at the present status.
                .filter(change -> !publisher.status().leader().equals(Optional.of(leader)))
                .next()
                .<Bytes>then(Mono.error(() -> new RaftException.OutcomeUnknown(
                        leader + " no longer leads, as far as " + group.self() + " knows, and has not answered", null)))
                .or(Flux.interval(group.timing().electionTimeoutMin(), group.loop())
                        .any(tick -> group.oneWay().cannotCall(leader))
                        .then(Mono.error(() -> noConnection(true))));
    }

    private PeerException noConnection(boolean isMaybeDelivered) {
        return new PeerException(group.self() + " hears it, but cannot connect to it", isMaybeDelivered, null);
    }

    private static boolean isNoAnswer(Throwable failure) {
        return !(failure instanceof RaftException);
    }

    private static RaftException unreachable(NodeId leader, Throwable failure) {
        return new RaftException.Unavailable("The leader, " + leader + ", cannot be reached: " + failure.getMessage());
    }
}
