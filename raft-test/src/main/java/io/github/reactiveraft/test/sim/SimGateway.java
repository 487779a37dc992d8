package io.github.reactiveraft.test.sim;

import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.Codecs;
import io.github.reactiveraft.api.CommandVersions;
import io.github.reactiveraft.api.Diagnosis;
import io.github.reactiveraft.api.Erasure;
import io.github.reactiveraft.api.LeaderChange;
import io.github.reactiveraft.api.MemberStatus;
import io.github.reactiveraft.api.MemberStep;
import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.PlannedStep;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.ReadMode;
import io.github.reactiveraft.api.ReadToken;
import io.github.reactiveraft.api.WatchPosition;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.Ticket;
import io.github.reactiveraft.api.session.ClientBounds;
import io.github.reactiveraft.api.session.ClusterPin;
import io.github.reactiveraft.api.session.GatewayClient;
import io.github.reactiveraft.api.session.MemberReport;
import io.github.reactiveraft.api.session.OwnSession;
import io.github.reactiveraft.api.session.TakeUntil;
import io.github.reactiveraft.api.spi.BatchItem;
import io.github.reactiveraft.api.spi.ClientGateway;
import io.github.reactiveraft.api.spi.TopicEvent;
import io.github.reactiveraft.test.sim.ClientCall.Question;
import io.github.reactiveraft.test.sim.check.Fingerprint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Scheduler;
import reactor.util.function.Tuple2;
import reactor.util.function.Tuples;

/**
 * The cluster as a client in another process sees it, over the simulated network instead of sockets. The client asks
 * one member for as long as it answers, and then the next one. Now and then it picks another member for no reason, like
 * a client that was restarted. Signals come on the simulation's thread.
 */
final class SimGateway implements ClientGateway, MemberReport.Source {

    /** An unanswered question is given up after this time; a command only if it is no longer under way. */
    private static final Duration SILENCE = Duration.ofSeconds(3);

    /** How long a command waits at most for an earlier watch to reach its member, which may be down. */
    private static final Duration LONGEST_HOLD = Duration.ofMillis(100);

    private final SimClientLinks links;
    private final ClusterPin pin;
    private final Scheduler world;

    /** The watches without a start index that have not reached a member yet. */
    private final List<Mono<Void>> watchesUnderWay = new ArrayList<>();

    private int readCount;
    private @Nullable SimBatch commands;
    private @Nullable SimBatch reads;

    /** Makes one call, and fails with a {@link TimeoutException} when it gives up. */
    private interface Calling<T> {
        Mono<T> call(NodeId node, Question<T> question);
    }

    private SimGateway(SimClientLinks links, ClusterPin pin, Scheduler world) {
        this.links = links;
        this.pin = pin;
        this.world = world;
    }

    /** A production client that knows these nodes. */
    static <C, Q, R> RaftClient<C, Q, R> client(
            Codecs<C, Q, R> codecs, SimNetwork network, NodeId client, List<NodeId> members, ClientBounds bounds) {
        Scheduler world = network.simulation().scheduler();
        return client(codecs, new SimClientLinks(network, client, members, ""), world, bounds);
    }

    static <C, Q, R> RaftClient<C, Q, R> client(
            Codecs<C, Q, R> codecs, SimClientLinks links, Scheduler world, ClientBounds bounds) {
        return new GatewayClient<>(
                codecs, links.binding(), pin -> new SimGateway(links, pin, world), bounds, world, Mono.empty());
    }

    @Override
    public Mono<Long> openSession() {
        return command("session", Bytes.empty(), ClientGateway::openSession);
    }

    @Override
    public Mono<Bytes> submit(@Nullable Ticket ticket, Bytes command) {
        String what = "submit " + ticket + " " + Fingerprint.of(command.buffer());
        return afterWatches(Mono.deferContextual(context -> {
            SimBatch batch = ticket == null || OwnSession.isMarked(context)
                    ? null
                    : batchFor(commands, ticket.sequence(), all -> execute(what, command, all));
            if (batch == null) {
                return execute(what, command, gateway -> gateway.submit(ticket, command));
            }
            commands = batch;
            return batch.add(new BatchItem(ticket, command));
        }));
    }

    /** Holds a command back until earlier watches have arrived, as it cannot overtake them on a real connection. */
    private Mono<Bytes> afterWatches(Mono<Bytes> command) {
        return Mono.defer(() -> watchesUnderWay.isEmpty()
                ? command
                : Mono.when(List.copyOf(watchesUnderWay))
                        .timeout(LONGEST_HOLD, Mono.empty(), world)
                        .publishOn(world)
                        .then(command));
    }

    /** Sends commands, and notes the acknowledged index that comes with their answer. */
    private <T> Mono<T> execute(String what, Bytes payload, Function<ClientGateway, Mono<T>> asking) {
        long before = pin.acknowledgedIndex();
        AtomicLong index = new AtomicLong();
        return command(
                        what,
                        payload,
                        gateway -> asking.apply(gateway).doOnNext(done -> index.set(gateway.acknowledgedIndex())))
                .doOnNext(done -> pin.acknowledged(before, index.get()));
    }

    @Override
    public Mono<Bytes> read(Bytes query, ReadMode mode) {
        Mono<Bytes> answer = mode instanceof ReadMode.Local local
                ? localRead(query, local.token())
                : Mono.defer(() -> linearizableRead(query));
        return answer.onErrorMap(RaftException.class, SimGateway::ofQuestion);
    }

    private Mono<Bytes> linearizableRead(Bytes query) {
        SimBatch batch = batchFor(reads, ++readCount, all -> read("read", query, all));
        if (batch == null) {
            return read("read", query, gateway -> gateway.read(query, ReadMode.LINEARIZABLE));
        }
        reads = batch;
        return batch.add(new BatchItem(null, query));
    }

    /**
     * The batch for a request; null if it goes alone. A node has separate code for batches, so both ways are used: a
     * request joins the last batch if that is still open, and otherwise every second request starts one. On a narrow
     * link no request joins, because its bytes would take no bandwidth.
     */
    private @Nullable SimBatch batchFor(
            @Nullable SimBatch last,
            long number,
            Function<Function<ClientGateway, Mono<SimBatch.Answer>>, Mono<SimBatch.Answer>> network) {
        if (last != null && last.isOpen() && !links.isNarrow()) {
            return last;
        }
        return number % 2 == 0 ? new SimBatch(network) : null;
    }

    /** The token travels as a number, and comes back as another. */
    private Mono<Bytes> localRead(Bytes query, ReadToken token) {
        return Mono.defer(() -> {
            links.bind(token);
            long least = token.index();
            return read("local read from " + least, query, gateway -> {
                        ReadToken there = ReadToken.at(least);
                        return gateway.read(query, ReadMode.local(there)).map(data -> Tuples.of(data, there.index()));
                    })
                    .doOnNext(read -> token.advance(read.getT2()))
                    .map(Tuple2::getT1);
        });
    }

    @Override
    public Flux<Change<Bytes>> watch() {
        return Flux.defer(() -> {
            Function<ClientGateway, Flux<Change<Bytes>>> watch = links.watchFromNow();
            Sinks.Empty<Void> arrival = Sinks.empty();
            Mono<Void> arrived = arrival.asMono();
            watchesUnderWay.add(arrived);
            Runnable release = () -> {
                watchesUnderWay.remove(arrived);
                arrival.tryEmitEmpty();
            };
            return links.started()
                    .thenMany(Flux.defer(() -> listen(
                            "watch",
                            links.chooseRunning(),
                            gateway -> watch.apply(gateway).doFirst(release))))
                    .doFinally(end -> release.run());
        });
    }

    @Override
    public Flux<Change<Bytes>> watch(long fromIndex) {
        return listen("watch from " + fromIndex, gateway -> gateway.watch(fromIndex));
    }

    @Override
    public Flux<Change<Bytes>> watch(WatchPosition position) {
        return listen("watch behind " + position, gateway -> gateway.watch(position));
    }

    @Override
    public Flux<TopicEvent<Bytes>> watch(String topic, WatchPosition position) {
        return listen("watch " + topic + " behind " + position, gateway -> gateway.watch(topic, position));
    }

    @Override
    public Flux<LeaderChange> leaders() {
        return listen("leaders", ClientGateway::leaders);
    }

    @Override
    public Mono<CommandVersions> commandVersions() {
        return query("versions", ClientGateway::commandVersions);
    }

    @Override
    public Mono<List<MemberReport>> reports(@Nullable NodeId through) {
        // The timeout is doubled, because the member that is asked may itself wait a whole timeout for the others.
        return ask("report", through, within(SILENCE.multipliedBy(2)), gateway -> MemberReport.from(gateway, null))
                .onErrorMap(RaftException.class, SimGateway::ofQuestion);
    }

    @Override
    public Mono<Members> members() {
        return query("members", ClientGateway::members);
    }

    /** The end of the steps travels as a message, too. */
    @Override
    public Flux<MemberStep> members(Members wanted) {
        return finite("change members to " + wanted, null, gateway -> gateway.members(wanted));
    }

    @Override
    public Flux<PlannedStep> plan(Members wanted) {
        return query("plan " + wanted, gateway -> gateway.plan(wanted).collectList())
                .flatMapIterable(steps -> steps);
    }

    @Override
    public Mono<List<MemberStatus>> cluster() {
        return inquire("cluster", ClientGateway::cluster);
    }

    @Override
    public Mono<Diagnosis> diagnose() {
        return inquire("diagnose", ClientGateway::diagnose);
    }

    @Override
    public Mono<NodeId> transferLeadership(@Nullable NodeId voter) {
        return query("transfer to " + voter, gateway -> gateway.transferLeadership(voter));
    }

    @Override
    public Mono<Long> snapshot(@Nullable NodeId member) {
        return finite("snapshot", member, gateway -> gateway.snapshot(member).flux())
                .single();
    }

    @Override
    public Flux<Bytes> backup(@Nullable NodeId member) {
        return finite("backup", member, gateway -> gateway.backup(member));
    }

    @Override
    public Flux<Bytes> unsafeLocalBackup(NodeId member) {
        return finite("local backup", member, gateway -> gateway.unsafeLocalBackup(member));
    }

    @Override
    public Mono<Erasure> erase(NodeId member) {
        return finite("erase", member, gateway -> gateway.erase(member).flux()).single();
    }

    /** A stream that completes, from one member or from any. */
    private <T> Flux<T> finite(String what, @Nullable NodeId member, Function<ClientGateway, Flux<T>> source) {
        return listen(
                        what,
                        member,
                        gateway -> source.apply(gateway).map(Optional::of).concatWith(Mono.just(Optional.empty())))
                .takeWhile(Optional::isPresent)
                .map(Optional::orElseThrow);
    }

    private <T> Mono<T> query(String what, Function<ClientGateway, Mono<T>> asking) {
        return ask(what, asking).onErrorMap(RaftException.class, SimGateway::ofQuestion);
    }

    /** Asks a member if one answers, and else a node that is none. */
    private <T> Mono<T> inquire(String what, Function<ClientGateway, Mono<T>> asking) {
        Mono<T> informed = links.binding()
                .bestInformed()
                .flatMap(best -> ask(NodeId.of(best.address()), what, within(SILENCE), asking));
        return pin.call(informed)
                .switchIfEmpty(ask(what, asking))
                .onErrorMap(RaftException.class, SimGateway::ofQuestion);
    }

    private <T> Mono<T> ask(String what, Function<ClientGateway, Mono<T>> asking) {
        return ask(what, null, within(SILENCE), asking);
    }

    /** Sends a command and waits while it is under way, as a real client does while its connection lives. */
    private <T> Mono<T> command(String what, Bytes payload, Function<ClientGateway, Mono<T>> asking) {
        return ask(what, null, (node, question) -> patiently(node, question.carrying(payload)), asking);
    }

    /** Sends a query. On a narrow link, it waits while the call is under way, which may rightly exceed the timeout. */
    private <T> Mono<T> read(String what, Bytes query, Function<ClientGateway, Mono<T>> asking) {
        Calling<T> calling = (node, question) -> links.isNarrow()
                ? patiently(node, question.carrying(query))
                : links.call(node, question.carrying(query)).timeout(SILENCE, world);
        return ask(what, null, calling, asking);
    }

    private <T> Mono<T> patiently(NodeId node, Question<T> question) {
        return links.callPatiently(node, question, SILENCE, world);
    }

    private <T> Calling<T> within(Duration timeout) {
        return (node, question) -> links.call(node, question).timeout(timeout, world);
    }

    private <T> Mono<T> ask(
            String what, @Nullable NodeId member, Calling<T> calling, Function<ClientGateway, Mono<T>> asking) {
        return pin.call(Mono.defer(() -> {
            NodeId chosen = member != null && links.knows(member) ? member : links.choose();
            ClusterId id = pin.id();
            return ask(
                    chosen,
                    what,
                    calling,
                    gateway -> Mono.defer(() -> asking.apply(links.admitted(chosen, gateway, id))));
        }));
    }

    /** Asks one node once. If no answer comes, the outcome is unknown. */
    private <T> Mono<T> ask(NodeId chosen, String what, Calling<T> calling, Function<ClientGateway, Mono<T>> asking) {
        return calling.call(chosen, new Question<>(what, true, server -> asking.apply(links.gateway(server))))
                .onErrorMap(
                        TimeoutException.class,
                        silence -> new RaftException.OutcomeUnknown(chosen + " did not answer", null))
                .doOnNext(answer -> {
                    if (answer instanceof SimBatch.Answer batch) {
                        batch.failures().forEach(failure -> links.passOver(chosen, failure));
                    }
                })
                .doOnError(failure -> links.passOver(chosen, failure));
    }

    /** What one member tells, until a message is lost: a connection has no gaps. */
    private <T> Flux<T> listen(String what, Function<ClientGateway, Flux<T>> source) {
        return listen(what, null, source);
    }

    private <T> Flux<T> listen(String what, @Nullable NodeId member, Function<ClientGateway, Flux<T>> source) {
        Flux<T> told = Flux.defer(() -> {
            NodeId chosen = member != null && links.knows(member) ? member : links.choose();
            ClusterId id = pin.id();
            SimLink there = links.linkTo(chosen);
            ClientSubscription<T> subscription = new ClientSubscription<>(
                    server -> Flux.defer(() -> source.apply(links.admitted(chosen, links.gateway(server), id))));
            return links.call(chosen, new Question<>(what, false, subscription::next))
                    .repeat()
                    .transform(elements -> TakeUntil.other(elements, links.deadConnection(chosen)))
                    .doFinally(end -> there.carry(subscription::leave, 0, there.latency()))
                    .doOnError(failure -> links.passOver(chosen, failure));
        });
        return pin.stream(told).onErrorMap(RaftException.class, SimGateway::ofQuestion);
    }

    /** What only asks has changed nothing, whether or not it was received. */
    private static RaftException ofQuestion(RaftException failure) {
        return failure instanceof RaftException.OutcomeUnknown
                ? new RaftException.Unavailable("No answer: " + failure.getMessage())
                : failure;
    }
}
