package io.github.reactiveraft.core.runtime.internal.speed;

import static io.github.reactiveraft.core.runtime.internal.leadership.Figures.UNKNOWN;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.RaftResponse.Forwarded;
import io.github.reactiveraft.api.session.Fields;
import io.github.reactiveraft.api.spi.PeerReply;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.leadership.Figures;
import io.github.reactiveraft.core.runtime.internal.leadership.HandoverRule;
import io.github.reactiveraft.core.runtime.internal.leadership.Link;
import io.github.reactiveraft.core.runtime.internal.leadership.Slowness;
import io.github.reactiveraft.core.runtime.internal.leadership.SpeedTable;
import io.github.reactiveraft.core.runtime.internal.leadership.Succession;
import io.github.reactiveraft.core.runtime.internal.peer.MessageType;
import io.github.reactiveraft.core.runtime.internal.peer.PeerClient;
import io.github.reactiveraft.core.runtime.internal.peer.PeerClients;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * The rounds of one leadership: once a second, the leader puts the figures that have come into a table, and asks all
 * members for the next ones. While any figure is slow enough to matter, the question carries the table, and the members
 * also ping each other. On the loop only.
 */
final class SpeedRounds {

    static final Duration ROUND = Duration.ofSeconds(1);

    private static final Logger LOG = LoggerFactory.getLogger(SpeedRounds.class);

    /** Pings are padded in one of so many rounds, which is fewer than it takes to confirm a slowness. */
    private static final int PADDED_ROUNDS = 3;

    private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(5);

    private final GroupContext group;
    private final Supplier<RaftView> views;
    private final PeerClients peers;
    private final Succession succession;
    private final Pings pings;
    private final Supplier<Figures> ownFigures;
    private final SortedMap<NodeId, Figures> answers = new TreeMap<>();
    private final CatchingUp catchingUp = new CatchingUp();

    private int roundsUntilPadding;

    /**
     * The first line of a question.
     *
     * @param byteCount negative if the member need not ping the others; else the load for its padded pings, or 0
     * @param roundTrip between the leader and the member, if it need not ping
     */
    record Question(long byteCount, long roundTrip) {

        /** Encodes this as one line. Its second field is unused, but readers require it. */
        String encode() {
            return Fields.line(byteCount, false, roundTrip);
        }

        static Question decode(Fields in) {
            long byteCount = in.number();
            in.flag();
            return new Question(byteCount, in.number());
        }
    }

    SpeedRounds(
            GroupContext group,
            Supplier<RaftView> views,
            PeerClients peers,
            Succession succession,
            Pings pings,
            Supplier<Figures> ownFigures) {
        this.group = group;
        this.views = views;
        this.peers = peers;
        this.succession = succession;
        this.pings = pings;
        this.ownFigures = ownFigures;
    }

    /**
     * Runs the rounds. The questions' timeout limits how many rounds overlap.
     *
     * @param write appends an entry that changes nothing
     */
    Flux<?> run(Mono<?> write) {
        Mono<?> written = write.onErrorComplete(RaftException.class).take(WRITE_TIMEOUT, group.loop());
        return Mono.delay(ROUND, group.loop())
                .repeat()
                .map(due -> judge())
                .startWith(false)
                .flatMap(needsWrite -> needsWrite ? Mono.when(askAll(), written) : askAll(), Integer.MAX_VALUE);
    }

    /** Judges a round. Returns whether a disk is suspect, and nothing was written that would show how it is now. */
    private boolean judge() {
        Figures own = ownFigures.get();
        SortedMap<NodeId, Slowness> before = succession.slowMembers();
        Set<NodeId> excused = takeCatchingUp(own.links().keySet());
        excused.removeIf(member -> isReported(before, member));
        SpeedTable table = table(own, excused);
        SortedMap<NodeId, Slowness> after = new SlownessRules(
                        succession.speeds().after(table),
                        group.self(),
                        views.get().membership().voters(),
                        excused)
                .judge(before);
        succession.onRound(after.isEmpty() && isAllFast(table) ? SpeedTable.EMPTY : table, after);
        table.rows().keySet().forEach(member -> onJudged(member, isReported(before, member), after));
        return own.write() < 0
                && after.values().stream()
                        .anyMatch(slow -> slow.kind() == Slowness.Kind.DISK
                                && slow.evidence().isLikely());
    }

    private SpeedTable table(Figures own, Set<NodeId> excused) {
        answers.keySet().retainAll(own.links().keySet());
        SortedMap<NodeId, Figures> rows = new TreeMap<>();
        rows.put(group.self(), own);
        for (PeerClient peer : peers.members()) {
            Figures told = answers.getOrDefault(peer.id(), Figures.NONE);
            rows.put(peer.id(), excused.contains(peer.id()) ? told.withoutWrites() : told);
        }
        return new SpeedTable(rows);
    }

    private static boolean isAllFast(SpeedTable table) {
        return table.rows().values().stream()
                .allMatch(row -> !row.hasFullLink()
                        && row.write() <= HandoverRule.FLOOR
                        && row.pauses() / 2 <= HandoverRule.FLOOR
                        && row.links().values().stream().allMatch(link -> link.roundTrip() <= HandoverRule.FLOOR));
    }

    private Set<NodeId> takeCatchingUp(Set<NodeId> answering) {
        SortedMap<NodeId, Long> replicated = new TreeMap<>();
        peers.members().forEach(peer -> replicated.put(peer.id(), group.speed().replicatedBytes(peer.id())));
        return catchingUp.next(replicated, answering);
    }

    private static boolean isReported(SortedMap<NodeId, Slowness> slow, NodeId member) {
        Slowness found = slow.get(member);
        return found != null && found.evidence().isConfirmed() && found.isFault();
    }

    private void onJudged(NodeId member, boolean wasSlow, SortedMap<NodeId, Slowness> after) {
        if (wasSlow && !isReported(after, member)) {
            succession.probations().onRecovered(member);
        } else if (!wasSlow && isReported(after, member)) {
            String description = Objects.requireNonNull(after.get(member)).describe();
            LOG.warn("node={} finds that {} {}", group.logName(), member, description);
        }
    }

    private Mono<Void> askAll() {
        long byteCount = takePadding(succession.speeds().worst());
        SortedMap<NodeId, Link> links = pings.links();
        return Flux.fromIterable(peers.members())
                .flatMap(
                        peer -> {
                            Link link = byteCount < 0 ? links.get(peer.id()) : null;
                            return ask(peer, new Question(byteCount, link == null ? UNKNOWN : link.roundTrip()));
                        },
                        Membership.MAX_MEMBERS)
                .then();
    }

    private long takePadding(SpeedTable recent) {
        long byteCount = recent.rows().values().stream()
                .mapToLong(Figures::bytesAhead)
                .max()
                .orElse(UNKNOWN);
        if (--roundsUntilPadding > 0 || byteCount < Link.KIB) {
            roundsUntilPadding = Math.max(0, roundsUntilPadding);
            return Math.min(0, byteCount);
        }
        roundsUntilPadding = PADDED_ROUNDS;
        return byteCount;
    }

    private Mono<?> ask(PeerClient peer, Question question) {
        Bytes payload = SpeedMessage.question(question.encode(), succession).encode();
        return pings.ask(peer, MessageType.SPEED.message(payload))
                .filter(reply -> views.get().recognises(reply.from()))
                .map(PeerReply::response)
                .ofType(Forwarded.class)
                .doOnNext(answer -> answers.put(peer.id(), read(peer.id(), answer)));
    }

    /** The figures in an answer. A refusal by a release without this question has none, but shows the round trip. */
    private Figures read(NodeId member, Forwarded answer) {
        if (answer.outcome() != Forwarded.Outcome.DONE) {
            return Figures.NONE;
        }
        try {
            SpeedMessage message = SpeedMessage.decode(answer.payload());
            message.tell(succession.probations(), views.get().membership()::hasMember);
            return Figures.decode(message.first());
        } catch (IllegalArgumentException malformed) {
            LOG.debug("node={} cannot read the figures of {}", group.logName(), member, malformed);
            return Figures.NONE;
        }
    }
}
