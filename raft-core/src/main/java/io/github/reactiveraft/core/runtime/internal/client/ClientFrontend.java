package io.github.reactiveraft.core.runtime.internal.client;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.CommandVersions;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.internal.Limit;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.Proposal;
import io.github.reactiveraft.api.model.RaftRequest.Forward;
import io.github.reactiveraft.api.model.RaftResponse;
import io.github.reactiveraft.api.model.Ticket;
import io.github.reactiveraft.api.session.CommandSession;
import io.github.reactiveraft.api.session.NamedCodec;
import io.github.reactiveraft.api.session.Pauses;
import io.github.reactiveraft.api.session.PayloadCodec;
import io.github.reactiveraft.api.session.Retries;
import io.github.reactiveraft.api.session.Submission;
import io.github.reactiveraft.api.session.UserCodeGuard;
import io.github.reactiveraft.api.session.VersionGate;
import io.github.reactiveraft.api.spi.BatchItem;
import io.github.reactiveraft.api.spi.BatchOutcome;
import io.github.reactiveraft.api.spi.RaftTransport;
import io.github.reactiveraft.core.runtime.internal.forwarding.ForwardedAnswers;
import io.github.reactiveraft.core.runtime.internal.forwarding.ForwardedBatch;
import io.github.reactiveraft.core.runtime.internal.forwarding.LeaderForwarding;
import io.github.reactiveraft.core.runtime.internal.group.BatchRoom;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.group.HeapAccount;
import io.github.reactiveraft.core.runtime.internal.loop.RaftLoop;
import io.github.reactiveraft.core.runtime.internal.loop.StatusPublisher;
import io.github.reactiveraft.core.runtime.internal.proposal.CommandAdmission;
import io.github.reactiveraft.core.runtime.internal.proposal.CommandBatches;
import io.github.reactiveraft.core.runtime.internal.proposal.CommandValidator;
import io.github.reactiveraft.core.runtime.internal.proposal.ProposalQueue;
import io.github.reactiveraft.core.runtime.internal.proposal.UrgentCommands;
import io.github.reactiveraft.core.runtime.internal.read.ClientReads;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * Takes the commands of the application, of clients in other processes, and of members that do not lead. Admits each
 * one here, once, within the limits of what may wait. Then this node proposes it or asks the leader. For any thread.
 */
public final class ClientFrontend<C, Q, R> {

    /** In heartbeat intervals; the first pause takes one. */
    private static final int LONGEST_PAUSE = 16;

    /** For a request that is part of another one, which is admitted and released as a whole. */
    static final Runnable NO_RELEASE = () -> {};

    private final RaftSettings settings;
    // Fields, so that a command does not create them anew.
    private final Supplier<Codec<C>> commandCodec;
    private final Supplier<Codec<R>> resultCodec;
    private final UnaryOperator<R> unshared;
    private final PayloadCodec payloads;
    private final CommandAdmission admission;
    private final CommandValidator<C> validator;
    private final LeaderLookup leaders;
    private final ProposalQueue<R> proposals;
    private final LeaderForwarding forwarding;
    private final Proposal opening;
    private final CommandSession session;
    private final Retries retries;
    private final VersionGate<C> versions;
    private final CommandBatches<C, R> batches;
    private final CommandBatches<C, R> forwardedBatches;
    private final HeapAccount heap;
    private final int maxAnswerBytes;
    private final ClientReads<Q, R> reads;
    private final WakeupTimer<C> wakeups;
    private final RequestObserver observer;
    private final AtomicLong ownForwardedIndex = new AtomicLong();

    /** @param logTime supplies the log's time, if this node leads */
    public ClientFrontend(
            RaftLoop loop,
            StateMachine<C, Q, R> machine,
            GroupContext group,
            RaftTransport transport,
            StatusPublisher publisher,
            LongSupplier logTime,
            Mono<CommandVersions> commandVersions,
            RequestObserver observer) {
        this.observer = observer;
        this.versions = new VersionGate<>(machine, commandVersions);
        this.settings = group.settings();
        this.commandCodec = NamedCodec.commands(machine);
        this.resultCodec = NamedCodec.results(machine);
        this.unshared = result -> PayloadCodec.unshared(resultCodec, result);
        this.payloads = new PayloadCodec(settings.limits().entryBytes());
        this.validator = new CommandValidator<>(settings.node(), machine, payloads, loop);
        int urgentBytes =
                machine.leaderExecution().isPresent() ? UrgentCommands.EXECUTED_BYTES : UrgentCommands.SMALL_BYTES;
        this.admission = new CommandAdmission(group, this::refusal, validator::bypassesCommandQueues, urgentBytes);
        if (machine.leaderExecution().isEmpty()) {
            group.heap().countWaiting(admission.withoutReserve());
        }
        this.leaders = new LeaderLookup(settings, loop, publisher, this::refusal);
        this.proposals = new ProposalQueue<>(loop, settings.node(), settings.limits(), logTime);
        proposals.letPass(admission::mayGoFirst);
        this.batches = newBatches(group, validator::requireFitsAndValid, payloads);
        this.forwardedBatches = newBatches(group, validator::requireValid, PayloadCodec.OF_MEMBERS);
        this.forwarding = new LeaderForwarding(group, transport, publisher, loop::start);
        this.heap = group.heap();
        this.opening = Proposal.openSession(settings.sessions().timeout());
        Duration timeout = settings.sessions().requestTimeout();
        Duration pause = settings.timing().heartbeat();
        // The leader that is known after a loss has probably replaced the one that was asked, so it is tried at once.
        Supplier<Pauses> pauses =
                () -> new Pauses(pause, pause.multipliedBy(LONGEST_PAUSE), publisher.leaders(), true, group.loop());
        this.maxAnswerBytes = group.tuning().intOf(Limit.FORWARDED_ANSWER_BYTES);
        this.session = new CommandSession(Mono.defer(this::openOwnSession), pauses, timeout, group.loop());
        this.retries = new Retries(pauses, timeout, group.time()::nanos, leaders::isLeaderAwaited);
        this.reads = new ClientReads<>(
                loop, machine, group, leaders::leaderToAsk, publisher::status, forwarding, retries, this::refusal);
        this.wakeups = new WakeupTimer<>(group, loop::view, machine, logTime, this::proposeWakeup, reads.requests());
    }

    private CommandBatches<C, R> newBatches(GroupContext group, Function<Bytes, C> check, PayloadCodec limited) {
        return new CommandBatches<>(
                settings.limits().batchEntryCount(),
                admission,
                check,
                versions,
                () -> {
                    BatchRoom room = new BatchRoom(group.heap());
                    return result -> room.take(() -> limited.encodeDone(resultCodec, result));
                },
                proposals);
    }

    private RaftException refusal(RaftException reason) {
        observer.refused(reason);
        return reason;
    }

    /** Entries were applied, the last of which has this term; on the loop. */
    public void applied(long term) {
        validator.applied(term);
        wakeups.applied(term);
    }

    /** See {@link CommandValidator#switching}. */
    public void switching(boolean isSwitching) {
        validator.switching(isSwitching);
    }

    public ProposalQueue<R> proposals() {
        return proposals;
    }

    public ClientReads<Q, R> reads() {
        return reads;
    }

    public WakeupTimer<C> wakeups() {
        return wakeups;
    }

    /** Needs no session, as it may run twice, and no admission, as it must not wait for clients. */
    private Mono<Long> proposeWakeup(C command) {
        Bytes payload = payloads.encode(commandCodec, command);
        return versions.before(
                validator.requireDecodable(payload), proposals.append(Proposal.command(payload), NO_RELEASE));
    }

    /**
     * Submits one command of the application. It is executed once, however often the result is subscribed to, and sent
     * again until its outcome is known.
     */
    public Mono<R> submit(C command) {
        if (versions.isKnownInForce(command)) {
            return submission(() -> command);
        }
        // It is encoded only after the wait for its version, when the caller may have modified it.
        AtomicReference<C> subscribed = new AtomicReference<>(command);
        Callable<Runnable> admit = () -> admit(payloads.encodeRequest(commandCodec, command));
        return UserCodeGuard.around(versions.before(command, submission(subscribed::get), admit)
                .doFirst(() -> subscribed.compareAndSet(command, PayloadCodec.unsharedRequest(commandCodec, command))));
    }

    private Runnable admit(Bytes payload) {
        return admission.admitCommand(payload);
    }

    private Mono<R> submission(Supplier<C> command) {
        return Submission.once(submission -> {
            Bytes payload = payloads.encodeRequest(commandCodec, command.get());
            admission.requireShortWait(payload);
            Runnable release = admit(payload);
            return retries.workUnless(
                    left -> settings.sessions().isExactlyOnce()
                            ? session.send(submission, ticket -> send(ticket, payload, submission::taken), left)
                            : Mono.defer(() -> send(null, payload, submission::taken)),
                    submission.withdrawal(),
                    release);
        });
    }

    /**
     * Makes one attempt to submit a command. Its time counts as queue time. The wait for a leader between attempts does
     * not, because that wait ends when the caller leaves.
     */
    private Mono<R> send(@Nullable Ticket ticket, Bytes payload, BooleanSupplier claim) {
        NodeId leader = leaders.leaderToAsk();
        if (leader == null) {
            validator.requireValid(payload);
            return observer.proposal(proposals.submit(proposal(ticket, payload), claim, admission.beginWait(payload)))
                    .map(unshared);
        }
        return Mono.using(
                        () -> admission.beginWait(payload),
                        endWait -> forward(leader, ticket, payload, claim),
                        Runnable::run)
                .map(this::ownResult);
    }

    /** Forwards a command. An urgent one passes those that wait for the link, as concurrent commands have no order. */
    private Mono<Bytes> forward(NodeId leader, @Nullable Ticket ticket, Bytes payload, BooleanSupplier claim) {
        return forwarding.isBlocked() && admission.mayGoFirst(payload)
                ? forwarding.sendAtOnce(leader, ticket, payload, claim)
                : forwarding.submit(leader, ticket, payload, claim);
    }

    private R ownResult(Bytes result) {
        ownForwardedIndex.accumulateAndGet(forwarding.acknowledgedIndex(), Math::max);
        return payloads.decodeDone(resultCodec, result);
    }

    /** A committed index that covers each command whose result the application has got from another member. */
    public long ownForwardedIndex() {
        return ownForwardedIndex.get();
    }

    /** A committed index that covers each command whose result this node has returned to anybody. */
    public long acknowledgedIndex() {
        return Math.max(proposals.lastApplied(), forwarding.acknowledgedIndex());
    }

    private static Proposal proposal(@Nullable Ticket ticket, Bytes payload) {
        return ticket == null ? Proposal.command(payload) : Proposal.command(ticket, payload);
    }

    /**
     * Submits one command of a client in another process: sent once, from here.
     *
     * @param ticket its number in the client's session, if it has one
     */
    public Mono<Bytes> submit(@Nullable Ticket ticket, Bytes payload) {
        payloads.checkSize(payload);
        NodeId leader = leaders.leaderToAsk();
        if (leader == null) {
            return propose(ticket, payload, payloads);
        }
        admission.requireShortWait(payload);
        return Mono.using(
                () -> admission.admit(ticket, payload),
                release -> forward(leader, ticket, payload, () -> true),
                Runnable::run);
    }

    /** Refuses a command that is too large for the heap, by its first bytes and its length. */
    public void requireRoom(byte[] start, int length) {
        validator.requireRoom(start, length);
    }

    private Mono<Bytes> propose(@Nullable Ticket ticket, Bytes payload, PayloadCodec limited) {
        Proposal proposal = proposal(ticket, payload);
        Mono<R> submission = proposals.submit(
                proposal, () -> admission.admit(ticket, payload), admission.refusalForLongWait(payload));
        return versions.before(validator.requireValid(payload), observer.proposal(submission))
                .map(result -> limited.encodeDone(resultCodec, result));
    }

    /** Submits commands of a client in another process together. Empty if they have to go one by one instead. */
    public Mono<List<BatchOutcome>> submitBatch(List<BatchItem> commands) {
        return leaders.canProposeHere() ? batches.propose(commands) : Mono.empty();
    }

    /** Opens a session for a client in another process. */
    public Mono<Long> openSession() {
        NodeId leader = leaders.leaderToAsk();
        return leader == null
                ? proposals.openSession(opening, admission.admitOpening(opening.entryBytes()))
                : Mono.using(
                        () -> admission.admitOpening(opening.entryBytes()),
                        release -> forwarding.openSession(leader),
                        Runnable::run);
    }

    /** Commits an entry that the state machine does not see. It opens a session, which any leader does for a member. */
    public Mono<Long> emptyEntry() {
        return Mono.defer(() -> retries.work(left -> Mono.defer(this::openOwnSession), () -> {}, NO_RELEASE));
    }

    private Mono<Long> openOwnSession() {
        NodeId leader = leaders.leaderToAsk();
        return leader == null ? proposals.openSession(opening, NO_RELEASE) : forwarding.openSession(leader);
    }

    /** Answers what another member has forwarded; never forwards it again. */
    public Mono<RaftResponse> forwarded(Forward forward) {
        return Mono.defer(() -> {
                    leaders.requireLeading();
                    return switch (forward.kind()) {
                        case SUBMIT, SUBMIT_ONCE ->
                            propose(forward.ticket(), forward.payload(), PayloadCodec.OF_MEMBERS)
                                    .map(result -> ForwardedAnswers.done(result, proposals.lastApplied()));
                        case READ -> reads.answer(forward.payload()).map(ForwardedAnswers::done);
                        case READ_INDEX -> reads.readIndex(true).map(ForwardedAnswers::done);
                        case MEMBERS, CHANGE_MEMBERS ->
                            throw new IllegalStateException("Others answer " + forward.kind());
                        case OPEN_SESSION ->
                            proposals
                                    .openSession(opening, admission.admitOpening(opening.entryBytes()))
                                    .map(ForwardedAnswers::done);
                    };
                })
                .cast(RaftResponse.class)
                .onErrorResume(RaftException.class, refused -> Mono.just(ForwardedAnswers.failed(refused)));
    }

    /** Proposes the commands in another member's {@link ForwardedBatch}, and answers with their outcomes. */
    public Mono<RaftResponse> forwardedBatch(Bytes data) {
        return Mono.defer(() -> {
                    leaders.requireLeading();
                    List<BatchItem> commands = ForwardedBatch.decode(data);
                    return forwardedBatches.propose(commands).switchIfEmpty(Mono.defer(() -> oneByOne(commands)));
                })
                .<RaftResponse>map(outcomes -> ForwardedAnswers.done(
                        ForwardedBatch.encodeOutcomes(outcomes, maxAnswerBytes), proposals.lastApplied()))
                .onErrorResume(RaftException.class, refused -> Mono.just(ForwardedAnswers.failed(refused)));
    }

    private Mono<List<BatchOutcome>> oneByOne(List<BatchItem> commands) {
        return new BatchRoom(heap)
                .oneByOne(commands, command -> propose(command.ticket(), command.payload(), PayloadCodec.OF_MEMBERS));
    }

    /** Fails all requests, now and from now on. */
    public void close(RaftException cause) {
        retries.close(() -> StatusPublisher.ended(cause));
        session.close(cause);
        proposals.close(cause);
        reads.close(cause);
    }
}
