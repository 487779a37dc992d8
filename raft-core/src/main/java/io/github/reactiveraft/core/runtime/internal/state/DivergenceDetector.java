package io.github.reactiveraft.core.runtime.internal.state;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftTiming;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.RaftRequest.GetDigest;
import io.github.reactiveraft.api.model.RaftResponse.Digest;
import io.github.reactiveraft.api.spi.PeerReply;
import io.github.reactiveraft.core.protocol.Quorum;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.internal.group.FailingTasks;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.peer.PeerClient;
import java.time.Duration;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.SynchronousSink;

/**
 * Finds out whether this node's state has diverged. Whenever it has taken a digest, it asks every peer for that of the
 * same index. If a majority of the members agrees on another one, its state is not what the log makes it, and the node
 * must not answer anybody any more. All nodes ask, so it is always the wrong one that finds out. Without a majority
 * nobody can tell who is right, and all go on. The node then reports the difference, and keeps asking while it lasts.
 */
public final class DivergenceDetector {

    /** How often a peer is asked that has no answer yet: it may be behind, or down for a moment. */
    private static final int ROUNDS = 16;

    /** How often a reported difference is checked while no later digest is taken. */
    private static final Duration RECHECK_PAUSE = Duration.ofSeconds(5);

    private static final Logger LOG = LoggerFactory.getLogger(DivergenceDetector.class);

    private final GroupContext group;
    private final Supplier<List<PeerClient>> peers;
    private final Supplier<RaftView> view;
    private final FailingTasks.Task agreeing;
    private final Consumer<Boolean> compared;
    private final LongConsumer agreed;
    private boolean hasWarned;

    public DivergenceDetector(GroupContext group, Supplier<List<PeerClient>> peers, Supplier<RaftView> view) {
        this(group, peers, view, isDifferent -> {}, index -> {});
    }

    /**
     * Creates a detector that reports the results of its comparisons.
     *
     * @param compared gets true when any member has another digest, and false when all members have the same
     * @param agreed gets the index at which all members agree, just before {@code compared} gets false
     */
    public DivergenceDetector(
            GroupContext group,
            Supplier<List<PeerClient>> peers,
            Supplier<RaftView> view,
            Consumer<Boolean> compared,
            LongConsumer agreed) {
        this.agreed = agreed;
        this.compared = compared;
        this.group = group;
        this.peers = peers;
        this.view = view;
        this.agreeing = group.failing().task();
    }

    /**
     * Compares this node's digests, several at a time. While too many are being compared, only the latest one waits.
     * Emits each difference that was logged; fails if this node has diverged.
     */
    public Flux<Tally> differences(Flux<Digest> taken) {
        return taken.onBackpressureLatest()
                .flatMap(this::compare, StateDigests.KEPT, 1)
                .publish(tallies -> tallies.handle(this::warn).mergeWith(followDispute(tallies)));
    }

    /** Keeps the problem up to date with the latest digest, and emits nothing. */
    private Mono<Tally> followDispute(Flux<Tally> tallies) {
        // A comparison that has waited for a peer may end after that of a later digest, which says more.
        return tallies.scan((latest, next) -> next.own().index() < latest.own().index() ? latest : next)
                .distinctUntilChanged()
                .switchMap(tally -> Mono.just(tally).expand(this::recheck))
                .doOnNext(this::updateProblem)
                .ignoreElements();
    }

    /** Asks all peers, for some election timeouts at most; fails as soon as this node is outvoted. */
    private Mono<Tally> compare(Digest own) {
        return Flux.fromIterable(peers.get())
                .flatMap(peer -> ask(peer, own.index()), Membership.MAX_MEMBERS)
                .scan(Tally.of(group.self(), own), DivergenceDetector::withReply)
                .doOnNext(this::report)
                .doOnNext(this::requireAgreement)
                .last();
    }

    /**
     * Asks the peers once more after a pause, if the tally is disputed, because an idle group takes no further digest.
     * The questions take no step of the core, so they do not wake the group. A peer keeps its digest until it tells
     * another, because a restart alone repairs nothing. Only the new answers can outvote this node.
     */
    private Mono<Tally> recheck(Tally former) {
        if (!isDisputed(former)) {
            return Mono.empty();
        }
        GetDigest question = new GetDigest(former.own().index());
        return Mono.delay(RECHECK_PAUSE, group.loop())
                .flatMapIterable(waited -> peers.get())
                .flatMap(peer -> peer.ask(question, group.timing().electionTimeoutMax()), Membership.MAX_MEMBERS)
                .filter(reply -> counts(reply, question.index()))
                .reduce(Tally.of(group.self(), former.own()), DivergenceDetector::withReply)
                .doOnNext(this::report)
                .doOnNext(this::requireAgreement)
                .map(fresh -> updated(former, fresh));
    }

    private static Tally withReply(Tally tally, PeerReply reply) {
        return tally.with(reply.from().node(), ((Digest) reply.response()).value());
    }

    private Tally updated(Tally former, Tally fresh) {
        SortedMap<NodeId, Long> values = new TreeMap<>(former.values());
        values.keySet().retainAll(view.get().membership().members().keySet());
        values.putAll(fresh.values());
        return new Tally(group.self(), former.own(), values);
    }

    /**
     * Asks a heartbeat later, when followers know what is committed, and then again until an answer counts or the peer
     * is removed.
     */
    private Mono<PeerReply> ask(PeerClient peer, long index) {
        RaftTiming timing = group.timing();
        return Flux.interval(timing.heartbeat(), timing.electionTimeoutMax(), group.loop())
                .onBackpressureDrop()
                .take(ROUNDS)
                .takeWhile(round -> view.get().membership().hasMember(peer.id()))
                .concatMap(round -> peer.ask(new GetDigest(index), timing.electionTimeoutMax()), 1)
                .filter(reply -> counts(reply, index))
                .next();
    }

    /** Ignores a member that lost its disk, and digests of another index. */
    private boolean counts(PeerReply reply, long index) {
        return view.get().recognises(reply.from())
                && reply.response() instanceof Digest digest
                && digest.isKnown()
                && digest.index() == index;
    }

    private void report(Tally tally) {
        if (!tally.isUnanimous()) {
            compared.accept(true);
        } else if (tally.values()
                .keySet()
                .containsAll(view.get().membership().members().keySet())) {
            agreed.accept(tally.own().index());
            compared.accept(false);
        }
    }

    private void requireAgreement(Tally tally) {
        if (tally.isOutvoted(new Quorum(view.get().membership()))) {
            throw new DivergedException(
                    "its state after index "
                            + tally.own().index() + " is not that of the majority, by digests " + tally.describe()
                            + ". The log is the same, so its state machine is not deterministic (a clock, random numbers, the"
                            + " order of a hash collection, or two releases that differ), or its memory is faulty. It does"
                            + " not start again with this data: find the cause, and repair it as docs/operate/divergence.md describes");
        }
    }

    private boolean isDisputed(Tally tally) {
        return !tally.isUnanimous() && !tally.isConfirmed(new Quorum(view.get().membership()));
    }

    private void updateProblem(Tally tally) {
        if (!isDisputed(tally)) {
            agreeing.succeeded();
        } else {
            agreeing.failed(
                    "has another state than other members after index "
                            + tally.own().index() + ", by digests " + tally.describe()
                            + ", and no majority agrees, so some answers are wrong: see docs/operate/divergence.md",
                    null);
        }
    }

    /** Logs a difference once, for as long as it lasts. */
    private void warn(Tally tally, SynchronousSink<Tally> warned) {
        boolean isNews = !tally.isUnanimous() && !hasWarned;
        hasWarned = !tally.isUnanimous();
        if (isNews) {
            LOG.warn(
                    "node={} index={} replicas have different states, by digests {}: their state machine is not deterministic;"
                            + " this node goes on, for the majority has what it has, or there is none",
                    group.logName(),
                    tally.own().index(),
                    tally.describe());
            warned.next(tally);
        }
    }

    /** This node is outvoted. */
    public static final class DivergedException extends IllegalStateException {

        private static final long serialVersionUID = 1L;

        DivergedException(String message) {
            super(message);
        }
    }

    /**
     * The digests right behind one entry, as far as they are known; immutable.
     *
     * @param own the digest of this node
     * @param values the digests of all members, this node's included
     */
    public record Tally(NodeId self, Digest own, SortedMap<NodeId, Long> values) {

        public Tally {
            values = Collections.unmodifiableSortedMap(new TreeMap<>(values));
        }

        static Tally of(NodeId self, Digest own) {
            return new Tally(self, own, new TreeMap<>()).with(self, own.value());
        }

        Tally with(NodeId member, long value) {
            SortedMap<NodeId, Long> more = new TreeMap<>(values);
            more.put(member, value);
            return new Tally(self, own, more);
        }

        /** Whether a majority of all members, not only of those that answered, agrees on another digest than ours. */
        boolean isOutvoted(Quorum quorum) {
            return values.values().stream()
                    .filter(value -> value != own.value())
                    .anyMatch(value -> quorum.isReached(member -> value.equals(values.get(member))));
        }

        boolean isConfirmed(Quorum quorum) {
            return quorum.isReached(member -> Objects.equals(values.get(member), own.value()));
        }

        boolean isUnanimous() {
            return values.values().stream().allMatch(value -> value == own.value());
        }

        String describe() {
            return values.entrySet().stream()
                    .map(entry -> entry.getKey() + "=" + HexFormat.of().toHexDigits(entry.getValue()))
                    .collect(Collectors.joining(", "));
        }
    }
}
