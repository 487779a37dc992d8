package io.github.reactiveraft.core.runtime.internal.speed;

import static io.github.reactiveraft.core.runtime.internal.group.SpeedMeter.UNKNOWN;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.RaftResponse.Forwarded;
import io.github.reactiveraft.api.session.Fields;
import io.github.reactiveraft.api.spi.PeerReply;
import io.github.reactiveraft.core.protocol.Quorum;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.group.Slowness;
import io.github.reactiveraft.core.runtime.internal.peer.MessageType;
import io.github.reactiveraft.core.runtime.internal.peer.PeerClient;
import io.github.reactiveraft.core.runtime.internal.peer.PeerClients;
import io.github.reactiveraft.core.runtime.internal.speed.OpenQuestions.Question;
import java.time.Duration;
import java.util.Collection;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * The rounds of one leadership: once a second, the leader judges the figures that have come, and asks all members for
 * the next ones. The question carries the result, so each member can go on with it as the next leader.
 *
 * <p>If a round trip is long, the followers measure their own. Any link is slow under enough load, so before one is
 * blamed, the followers pad their pings to find how long they would take for the bytes that were ahead of the leader's
 * question. On the loop only.
 */
final class SpeedRounds {

    private static final Logger LOG = LoggerFactory.getLogger(SpeedRounds.class);

    private static final Duration ROUND = Duration.ofSeconds(1);

    /** On a very narrow link, a question may wait behind the data for many rounds. Its answer is what shows that. */
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(30);

    /** Under a steady load, pings are padded in one of so many rounds, which is fewer than the rules compare. */
    private static final int PADDED_ROUNDS = 4;

    /** Round trips that differ by less than this part count as equal. */
    private static final int STEADY_PART = 32;

    /** Fewer bytes delay no ping. */
    private static final int MIN_PADDING_BYTES = 1024;

    private final GroupContext group;
    private final Supplier<RaftView> views;
    private final PeerClients peers;
    private final LongFunction<Figures> ownFigures;
    private final Mono<?> write;
    private final SlownessRules rules = new SlownessRules();
    private final SortedMap<NodeId, Answer> answers = new TreeMap<>();
    private final SortedMap<NodeId, OpenQuestions> questions = new TreeMap<>();
    private final CatchingUp catchingUp = new CatchingUp();
    private Figures ownBefore = Figures.NONE;
    private long roundCount;

    private long paddedIn = Integer.MIN_VALUE;
    private Queue padded = Queue.NONE;
    private Queue formerPadded = Queue.NONE;

    /** What the leader had ahead of its questions when it asked for padded pings, and how long they took. */
    private record Queue(long bytes, long roundTrip) {
        static final Queue NONE = new Queue(0, UNKNOWN);
    }

    /** @param bytesAhead that the links to and from the member have carried while this answer was awaited */
    private record Answer(Figures figures, long roundTrip, long bytesAhead) {}

    /** @param ownFigures takes the leader's round trip */
    SpeedRounds(
            GroupContext group,
            Supplier<RaftView> views,
            PeerClients peers,
            LongFunction<Figures> ownFigures,
            Mono<?> write) {
        this.group = group;
        this.views = views;
        this.peers = peers;
        this.ownFigures = ownFigures;
        this.write = write;
    }

    /** Each question ends with its timeout, which limits how many rounds overlap. */
    Flux<?> run() {
        return Mono.delay(ROUND, group.loop())
                .repeat()
                .map(due -> judge())
                .startWith(false)
                .flatMap(needsWrite -> needsWrite ? Mono.when(askAll(), write()) : askAll(), Integer.MAX_VALUE);
    }

    private Mono<?> write() {
        return write.onErrorComplete(RaftException.class).take(SpeedCheck.TIMEOUT, group.loop());
    }

    /** Returns whether a disk is under suspicion, and nothing was written that would show how it is now. */
    private boolean judge() {
        roundCount++;
        questions.keySet().removeIf(member -> !views.get().membership().hasMember(member));
        if (majorityRoundTrip() != UNKNOWN && isNearMajority()) {
            peers.members().forEach(this::noteWait);
        }
        SortedMap<NodeId, Figures> figures = new TreeMap<>();
        SortedMap<NodeId, Long> caps = new TreeMap<>();
        for (PeerClient peer : peers.members()) {
            Answer answer = answers.get(peer.id());
            figures.put(peer.id(), answer == null ? Figures.NONE : answer.figures());
            if (answer != null && (isNearMajority() || roundCount - paddedIn <= PADDED_ROUNDS)) {
                caps.put(peer.id(), answer.roundTrip());
            }
        }
        // The followers' figures are of the round before, so the leader's must be too.
        Figures latest = ownFigures.apply(majorityRoundTrip());
        Figures own = ownBefore.withRoundTrip(latest.roundTrip());
        ownBefore = latest;
        figures.put(group.self(), own);
        SortedMap<NodeId, Slowness> before = group.probations().slowMembers();
        SortedMap<NodeId, Slowness> after = rules.judge(
                before,
                new SlownessRules.Round(
                        group.self(),
                        figures,
                        caps,
                        isNearMajority(),
                        queueGrowth(),
                        takeCatchingUp(),
                        views.get().membership().voters()));
        group.probations().slowMembers(after);
        figures.keySet().forEach(member -> onJudged(member, isFault(before, member), isFault(after, member)));
        return latest.write() < 0
                && after.values().stream().anyMatch(slow -> slow.kind() == Slowness.Kind.DISK && slow.isLikely());
    }

    /**
     * A follower's round trip is at least as long as a question has waited, unless the transport may have lost that.
     */
    private void noteWait(PeerClient peer) {
        OpenQuestions open = questions.get(peer.id());
        if (open != null && peer.isReliable() && !answers.containsKey(peer.id())) {
            open.waitingInQueue(group.speed().replicatedBytes(peer.id()))
                    .ifPresent(question -> noteAnswer(peer.id(), question, open.lastingFigures()));
        }
    }

    /**
     * The result of a padded ping comes with the answer after the next, or later if the links are full. More bytes that
     * take no longer are on their way, and form no queue.
     */
    private double queueGrowth() {
        Queue measured = roundCount - paddedIn < PADDED_ROUNDS ? formerPadded : padded;
        if (measured.bytes() == 0 || measured.roundTrip() <= 0) {
            return 1;
        }
        double ofBytes = (double) bytesAhead(answers.values()) / (double) measured.bytes();
        return Math.max(1, Math.min(ofBytes, (double) majorityRoundTrip() / (double) measured.roundTrip()));
    }

    private static long bytesAhead(Collection<Answer> answers) {
        return answers.stream().mapToLong(Answer::bytesAhead).max().orElse(0);
    }

    private boolean isNearMajority() {
        return majorityRoundTrip() <= floor();
    }

    private long floor() {
        return SlownessRules.leadersFloor(answers.values().stream().map(Answer::figures));
    }

    private Set<NodeId> takeCatchingUp() {
        SortedMap<NodeId, Long> replicated = new TreeMap<>();
        peers.members().forEach(peer -> replicated.put(peer.id(), group.speed().replicatedBytes(peer.id())));
        return catchingUp.next(replicated, answers.keySet());
    }

    private static boolean isFault(SortedMap<NodeId, Slowness> slow, NodeId member) {
        Slowness found = slow.get(member);
        return found != null && found.isConfirmed() && found.isFault();
    }

    private void onJudged(NodeId member, boolean wasSlow, boolean isSlow) {
        if (wasSlow && !isSlow) {
            group.probations().recovered(member);
        } else if (isSlow && !wasSlow) {
            group.probations()
                    .slowness(member)
                    .ifPresent(slow -> LOG.warn("node={} finds that {} {}", group.logName(), member, slow.predicate()));
        }
    }

    private boolean areAllNear() {
        long floor = floor();
        return answers.values().stream().allMatch(answer -> answer.roundTrip() <= floor);
    }

    private long majorityRoundTrip() {
        long negated = new Quorum(views.get().membership()).agreedIndex(voter -> {
            Answer answer = answers.get(voter);
            return voter.equals(group.self()) ? 0 : answer == null ? Long.MIN_VALUE : -answer.roundTrip();
        });
        return negated == Long.MIN_VALUE ? UNKNOWN : -negated;
    }

    private Mono<Void> askAll() {
        SortedMap<NodeId, Answer> last = new TreeMap<>(answers);
        boolean areAllNear = areAllNear();
        long paddingBytes = areAllNear ? UNKNOWN : padding(last.values());
        boolean sparesLeader = paddingBytes > 0 && !isNearMajority();
        answers.clear();
        return Flux.fromIterable(peers.members())
                .flatMap(peer -> {
                    Answer answer = last.get(peer.id());
                    return ask(
                            peer,
                            Fields.line(
                                    paddingBytes,
                                    sparesLeader,
                                    areAllNear && answer != null ? answer.roundTrip() : UNKNOWN));
                })
                .then();
    }

    private long padding(Collection<Answer> last) {
        boolean isInDoubt = group.probations().slowMembers().values().stream()
                .anyMatch(slow -> slow.kind() == Slowness.Kind.LINK && !slow.isConfirmed());
        long bytes = isDelaySteady() ? Math.min(padded.bytes(), bytesAhead(last)) : bytesAhead(last);
        // At the beginning of a burst, the last padding may stand for only a small part of the present queue.
        boolean isMeasured = roundCount - paddedIn < PADDED_ROUNDS && bytes <= 2 * padded.bytes();
        if (bytes < MIN_PADDING_BYTES || isMeasured || (isNearMajority() && !isInDoubt)) {
            return 0;
        }
        formerPadded = roundCount - paddedIn <= 2 * PADDED_ROUNDS ? padded : Queue.NONE;
        paddedIn = roundCount;
        padded = new Queue(bytes, majorityRoundTrip());
        return bytes;
    }

    /** Whether the leader's long round trip is that of the last padding, so that further bytes have formed no queue. */
    private boolean isDelaySteady() {
        return !isNearMajority()
                && roundCount - paddedIn <= PADDED_ROUNDS
                && Math.abs(majorityRoundTrip() - padded.roundTrip()) < padded.roundTrip() / STEADY_PART;
    }

    private Mono<?> ask(PeerClient peer, String fields) {
        Bytes question = SpeedMessage.encode(
                fields, group.probations(), group.probations().slowMembers());
        OpenQuestions open = questions.computeIfAbsent(peer.id(), first -> new OpenQuestions());
        Question sent = new Question(
                group.time().nanos(),
                group.speed().carriedBytes(peer.id()),
                group.speed().replicatedBytes(peer.id()));
        open.sent(sent);
        return peer.askBehindData(MessageType.SPEED.message(question), ANSWER_TIMEOUT)
                .filter(reply -> views.get().recognises(reply.from()))
                .map(PeerReply::response)
                .ofType(Forwarded.class)
                .map(answer -> read(peer.id(), answer))
                .doOnNext(open::answered)
                .doOnNext(figures -> noteAnswer(peer.id(), sent, figures))
                .doOnTerminate(() -> open.ended(sent));
    }

    private void noteAnswer(NodeId member, Question question, Figures figures) {
        long bytesAhead = group.speed().carriedBytes(member) - question.carriedBytes();
        answers.put(member, new Answer(figures, group.time().nanos() - question.sentAt(), bytesAhead));
    }

    /** A release that does not know the question refuses it, which still shows the round trip. */
    private Figures read(NodeId member, Forwarded answer) {
        if (answer.outcome() != Forwarded.Outcome.DONE) {
            return Figures.NONE;
        }
        try {
            SpeedMessage message = SpeedMessage.decode(answer.payload());
            message.tell(group.probations(), views.get().membership()::hasMember);
            return Figures.decode(message.first());
        } catch (IllegalArgumentException malformed) {
            LOG.debug("node={} cannot read the figures of {}", group.logName(), member, malformed);
            return Figures.NONE;
        }
    }
}
