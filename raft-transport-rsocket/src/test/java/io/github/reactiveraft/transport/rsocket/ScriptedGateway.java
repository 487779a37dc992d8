package io.github.reactiveraft.transport.rsocket;

import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.ClusterIdentity;
import io.github.reactiveraft.api.Diagnosis;
import io.github.reactiveraft.api.LeaderChange;
import io.github.reactiveraft.api.MemberStatus;
import io.github.reactiveraft.api.MemberStep;
import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.PlannedStep;
import io.github.reactiveraft.api.ReadMode;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.RaftRequest;
import io.github.reactiveraft.api.model.RaftResponse;
import io.github.reactiveraft.api.model.Sender;
import io.github.reactiveraft.api.model.Ticket;
import io.github.reactiveraft.api.spi.ClientGateway;
import io.github.reactiveraft.api.spi.RequestHandler;
import io.github.reactiveraft.transport.rsocket.internal.wire.MembersTextCodecTest;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** A client gateway that answers as the test says, and records its requests. */
public final class ScriptedGateway implements ClientGateway, RequestHandler {

    public final List<@Nullable Ticket> tickets = new CopyOnWriteArrayList<>();
    public final Sinks.Many<LeaderChange> leaders = Sinks.many().replay().latest();
    final Sinks.Many<Change<Bytes>> changes = Sinks.many().multicast().directBestEffort();
    public final List<Long> watched = new CopyOnWriteArrayList<>();
    public final AtomicInteger readCount = new AtomicInteger();
    final Sinks.Many<Members> known = Sinks.many().replay().latest();
    public final Sinks.Many<ClusterId> ids = Sinks.many().replay().latest();
    final List<Members> wanted = new CopyOnWriteArrayList<>();
    public volatile Diagnosis diagnosis = MembersTextCodecTest.DIAGNOSIS;
    public volatile @Nullable ClusterIdentity identity;
    public volatile Runnable beforeDiagnosis = () -> {};
    public volatile Mono<?> diagnosisDelay = Mono.empty();
    public final AtomicLong acknowledged = new AtomicLong();
    private final long session;
    private volatile Function<Bytes, Mono<Bytes>> read = Mono::just;
    private volatile LongFunction<Flux<Change<Bytes>>> watch = from -> Flux.never();
    private volatile BiFunction<@Nullable Ticket, Bytes, Mono<Bytes>> submit = (ticket, command) -> Mono.just(command);

    private volatile Members members = Members.of("n1");
    private volatile Function<Members, Flux<MemberStep>> changing = asked -> Flux.empty();

    /** @param session the number of all sessions */
    public ScriptedGateway(long session) {
        this.session = session;
    }

    public ScriptedGateway submitting(BiFunction<@Nullable Ticket, Bytes, Mono<Bytes>> script) {
        submit = script;
        return this;
    }

    public ScriptedGateway reading(Function<Bytes, Mono<Bytes>> script) {
        read = script;
        return this;
    }

    public void bootstrap(ClusterId id, String leader) {
        ids.tryEmitNext(id).orThrow();
        leads(1, leader);
    }

    public void leads(long term, String leader) {
        leaders.tryEmitNext(new LeaderChange(term, Optional.of(NodeId.of(leader))));
    }

    @Override
    public Mono<RaftResponse> handle(Sender from, RaftRequest request) {
        return Peers.echo(from, request);
    }

    @Override
    public ClientGateway clients() {
        return this;
    }

    @Override
    public Mono<Long> openSession() {
        return Mono.just(session);
    }

    @Override
    public Mono<Bytes> submit(@Nullable Ticket ticket, Bytes command) {
        tickets.add(ticket);
        return submit.apply(ticket, command);
    }

    @Override
    public long acknowledgedIndex() {
        return acknowledged.get();
    }

    /** Answers with the query, from a state two indexes ahead of the token. */
    @Override
    public Mono<Bytes> read(Bytes query, ReadMode mode) {
        if (mode instanceof ReadMode.Local local) {
            local.token().advance(local.token().index() + 2);
        }
        readCount.incrementAndGet();
        return read.apply(query);
    }

    @Override
    public Flux<Change<Bytes>> watch() {
        return changes.asFlux().mergeWith(watch.apply(-1));
    }

    @Override
    public Flux<Change<Bytes>> watch(long fromIndex) {
        watched.add(fromIndex);
        return watch.apply(fromIndex);
    }

    public ScriptedGateway watching(LongFunction<Flux<Change<Bytes>>> script) {
        watch = script;
        return this;
    }

    @Override
    public Flux<LeaderChange> leaders() {
        return leaders.asFlux();
    }

    /** Takes other members, and tells the steps. */
    ScriptedGateway changing(Members now, Function<Members, Flux<MemberStep>> script) {
        members = now;
        changing = script;
        return this;
    }

    @Override
    public Mono<Members> members() {
        return Mono.fromSupplier(() -> members);
    }

    @Override
    public Flux<MemberStep> members(Members asked) {
        wanted.add(asked);
        return changing.apply(asked);
    }

    @Override
    public Flux<PlannedStep> plan(Members asked) {
        return Flux.just(new PlannedStep(asked.toString(), 1), new PlannedStep("[n1] and [n2]", 0));
    }

    @Override
    public Mono<List<MemberStatus>> cluster() {
        return Mono.just(MembersTextCodecTest.STATUSES);
    }

    @Override
    public Mono<Diagnosis> diagnose() {
        beforeDiagnosis.run();
        return diagnosisDelay.thenReturn(diagnosis);
    }

    @Override
    public Flux<Members> knownMembers() {
        return known.asFlux();
    }

    @Override
    public Flux<ClusterId> clusterIds() {
        return ids.asFlux();
    }

    @Override
    public Optional<ClusterIdentity> clusterIdentity() {
        return Optional.ofNullable(identity);
    }
}
