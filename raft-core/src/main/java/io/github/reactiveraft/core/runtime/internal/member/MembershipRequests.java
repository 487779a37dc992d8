package io.github.reactiveraft.core.runtime.internal.member;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.CommandVersions;
import io.github.reactiveraft.api.MemberStep;
import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.PlannedStep;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.internal.FailureReason;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.Member;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.RaftRequest.Forward;
import io.github.reactiveraft.api.model.RaftResponse;
import io.github.reactiveraft.api.model.RaftResponse.Refused;
import io.github.reactiveraft.api.session.UnfinishedChange;
import io.github.reactiveraft.api.spi.PeerReply;
import io.github.reactiveraft.core.protocol.MembershipSteps;
import io.github.reactiveraft.core.runtime.internal.forwarding.ForwardedAnswers;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.loop.StatusPublisher;
import io.github.reactiveraft.core.runtime.internal.peer.MessageType;
import io.github.reactiveraft.core.runtime.internal.peer.PeerClient;
import io.github.reactiveraft.core.runtime.internal.peer.PeerClients;
import io.github.reactiveraft.core.runtime.internal.peer.compat.OlderPeers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.retry.Retry;

/** Reads and changes the membership for callers on this node: asks the leader, and tells the steps that it reports. */
public final class MembershipRequests {

    /** A report is asked for each time after so many heartbeat intervals. */
    private static final int REPORT_INTERVAL = 2;

    /** The leader answers with a report within so many election timeouts. */
    private static final int REPORT_TIMEOUTS = 3;

    private final GroupContext group;
    private final StatusPublisher publisher;
    private final PeerClients peers;
    private final MembershipRequestHandler own;
    private final Duration timeout;

    MembershipRequests(GroupContext group, StatusPublisher publisher, PeerClients peers, MembershipRequestHandler own) {
        this(group, publisher, peers, own, group.settings().sessions().requestTimeout());
    }

    private MembershipRequests(
            GroupContext group,
            StatusPublisher publisher,
            PeerClients peers,
            MembershipRequestHandler own,
            Duration timeout) {
        this.group = group;
        this.publisher = publisher;
        this.peers = peers;
        this.own = own;
        this.timeout = timeout;
    }

    /** The same without waiting, for clients that can ask another member. */
    public MembershipRequests once() {
        return new MembershipRequests(group, publisher, peers, own, Duration.ZERO);
    }

    /** The members as this node knows them, who need not be the present ones. */
    public static Members members(Membership membership) {
        return new MembershipReport(membership, Collections.emptySortedMap()).members();
    }

    public Mono<Members> current() {
        return report().map(MembershipReport::members);
    }

    /** What the change under way leads to; empty if there is none. */
    public Mono<Members> target() {
        return report().flatMap(now -> Mono.justOrEmpty(now.membership().target())
                .map(target -> new MembershipReport(target, now.percents()).members()));
    }

    /**
     * Asks the leader for a change, and emits its steps.
     *
     * @param onceAsked maps the failures from the moment at which the leader may have the request
     */
    public Flux<MemberStep> change(Members wanted, UnaryOperator<Throwable> onceAsked) {
        if (group.host().isShared()) {
            return Flux.error(this::placedByHosts);
        }
        return report().flatMapMany(before -> request(wanted, before)
                .concatWith(later())
                .startWith(before)
                .buffer(2, 1)
                .takeUntil(pair -> pair.size() == 2 && pair.get(1).isDone())
                .filter(pair -> pair.size() == 2)
                .concatMapIterable(pair -> steps(pair.get(0), pair.get(1), wanted))
                .onErrorMap(onceAsked));
    }

    /**
     * Sends the request for a change. A refusal of a repeated request is not definite: the first request may have had
     * its effect, and made the newer version that the repetition finds.
     */
    private Mono<MembershipReport> request(Members wanted, MembershipReport before) {
        Bytes request = MembershipRequestHandler.encode(wanted.version(), membership(wanted));
        Forward forward = new Forward(Forward.Kind.CHANGE_MEMBERS, request);
        AtomicInteger sentCount = new AtomicInteger();
        return ask(
                        own.change(request).doFirst(sentCount::incrementAndGet),
                        leader -> leader.call(forward, timeouts(MembershipRequestHandler.BEGIN_TIMEOUTS))
                                .doFirst(sentCount::incrementAndGet),
                        MembershipRequests::report)
                .onErrorMap(
                        failure -> sentCount.get() > 1
                                && wanted.version() == before.version()
                                && FailureReason.CONCURRENT_CHANGE.isReasonOf(failure),
                        failure -> replaced("read the members again"))
                .onErrorMap(failure -> sentCount.get() > 1, UnfinishedChange::markEvenRefusal);
    }

    private static RaftException replaced(String details) {
        return FailureReason.CONCURRENT_CHANGE.attachTo(
                new RaftException.Unavailable("Another change has replaced this one: " + details));
    }

    private RaftException placedByHosts() {
        return new RaftException.Rejected(
                "The hosts choose the members of group " + group.settings().group()
                        + ": use HostAdmin.moveGroup, or drain a host",
                null);
    }

    /** For the host of this node, which leads: begins a change, and does not wait for its end. */
    public Mono<Void> begin(Members wanted) {
        return publisher
                .untilEnded(own.change(MembershipRequestHandler.encode(0, membership(wanted)))
                        .flux())
                .then();
    }

    /** Takes the steps of a leader whose new members are all ready. Fails if the leader would refuse the change. */
    public Flux<PlannedStep> plan(Members wanted) {
        if (group.host().isShared()) {
            return Flux.error(this::placedByHosts);
        }
        Mono<Bytes> checked = Mono.defer(() -> {
            Bytes request = MembershipRequestHandler.encode(wanted.version(), membership(wanted));
            return ask(
                    own.check(request),
                    leader -> leader.send(
                            MessageType.CHECK_CHANGE.message(request),
                            timeouts(MembershipRequestHandler.BEGIN_TIMEOUTS)),
                    // A leader that does not know this message cannot check a change without making it.
                    (leader, response) ->
                            OlderPeers.isUnknown(response) ? Bytes.empty() : ForwardedAnswers.result(leader, response));
        });
        return checked.then(report()).flatMapIterable(now -> {
            List<PlannedStep> steps = new ArrayList<>();
            Membership next = MembershipSteps.next(now.membership().towards(membership(wanted)), ready -> true);
            while (next != null && !next.equals(now.membership())) {
                steps.add(new PlannedStep(next.towards(null).toString(), survivable(next)));
                next = MembershipSteps.next(next, ready -> true);
            }
            return steps;
        });
    }

    private static int survivable(Membership membership) {
        int ofNew = (membership.voters().size() - 1) / 2;
        return membership.isJoint() ? Math.min(ofNew, (membership.outgoing().size() - 1) / 2) : ofNew;
    }

    private Flux<MembershipReport> later() {
        Duration interval = group.timing().heartbeat().multipliedBy(REPORT_INTERVAL);
        return Mono.delay(interval, group.loop()).then(report()).repeat().as(publisher::untilEnded);
    }

    private static Iterable<MemberStep> steps(MembershipReport before, MembershipReport now, Members wanted) {
        Members members = now.members();
        // Addresses do not count, because the leader changes them by itself.
        if (now.isDone()
                && !(members.hasSameNames(wanted) && members.preferred().equals(wanted.preferred()))) {
            throw replaced("the members are " + members);
        }
        return now.since(before);
    }

    private static Membership membership(Members wanted) {
        SortedMap<NodeId, Member> members = new TreeMap<>();
        wanted.voters().forEach(node -> members.put(node, Member.UNKNOWN));
        wanted.learners().forEach(node -> members.put(node, Member.UNKNOWN));
        wanted.addresses().forEach((node, address) -> members.put(node, new Member(address, 0)));
        members.replaceAll((node, member) ->
                new Member(member.address(), 0, wanted.preferred().contains(node)));
        return new Membership(wanted.voters(), members);
    }

    private Mono<MembershipReport> report() {
        return ask(
                own.report(),
                leader -> leader.send(MessageType.MEMBERS_REPORT.message(), timeouts(REPORT_TIMEOUTS)),
                MembershipRequests::report);
    }

    /** The command versions, after the leader has switched if it can. */
    public Mono<CommandVersions> commandVersions() {
        return ask(
                own.versionsInForce(),
                leader -> leader.send(MessageType.VERSIONS_IN_FORCE.message(), timeouts(REPORT_TIMEOUTS)),
                (leader, response) ->
                        response instanceof Refused refused && refused.reason() == Refused.Reason.MALFORMED
                                // A leader that does not know the question has version 1.
                                ? CommandVersions.parse("1 " + leader + "=1")
                                : CommandVersions.parse(Codec.utf8()
                                        .decode(ForwardedAnswers.result(leader, response)
                                                .buffer())));
    }

    private static MembershipReport report(NodeId leader, RaftResponse response) {
        return MembershipReport.decode(ForwardedAnswers.result(leader, response));
    }

    private Duration timeouts(int count) {
        return group.timing().electionTimeoutMax().multipliedBy(count);
    }

    /** All requests can be repeated without harm, so a missing answer is no different from a missing leader. */
    private <T> Mono<T> ask(
            Mono<Bytes> here,
            Function<PeerClient, Mono<PeerReply>> elsewhere,
            BiFunction<NodeId, RaftResponse, T> decoder) {
        Duration pause = group.timing().heartbeat();
        long attempts = timeout.isZero() ? 0 : Math.max(1, timeout.dividedBy(pause));

        return Mono.defer(() -> {
                    NodeId leader = publisher
                            .status()
                            .leader()
                            .orElseThrow(() -> new RaftException.Unavailable(
                                    group.self() + " knows no leader, who alone changes the members"));
                    Mono<RaftResponse> answer = leader.equals(group.self())
                            ? ForwardedAnswers.answer(here)
                            : elsewhere.apply(peers.client(leader)).map(PeerReply::response);
                    return answer.map(response -> decoder.apply(leader, response));
                })
                .onErrorMap(
                        failure -> !(failure instanceof RaftException),
                        failure -> new RaftException.Unavailable("The leader does not answer: "
                                + (failure instanceof TimeoutException ? "no answer in time" : failure.getMessage())))
                .retryWhen(Retry.fixedDelay(attempts, pause)
                        .scheduler(group.loop())
                        .filter(failure -> failure instanceof RaftException.Unavailable
                                || failure instanceof RaftException.NotLeader)
                        .onRetryExhaustedThrow((spec, last) -> last.failure()))
                .flux()
                .as(publisher::untilEnded)
                .single();
    }
}
