package io.github.reactiveraft.transport.rsocket.internal.client;

import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.CommandVersions;
import io.github.reactiveraft.api.Erasure;
import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.session.MemberReport;
import io.github.reactiveraft.transport.rsocket.compat.OlderMembers;
import io.github.reactiveraft.transport.rsocket.internal.connection.Endpoint;
import io.github.reactiveraft.transport.rsocket.internal.connection.PeerLink;
import io.github.reactiveraft.transport.rsocket.internal.wire.ClientErrors;
import io.github.reactiveraft.transport.rsocket.internal.wire.ClientRequest;
import io.github.reactiveraft.transport.rsocket.internal.wire.ClientRequest.Operation;
import io.github.reactiveraft.transport.rsocket.internal.wire.MembersTextCodec;
import io.github.reactiveraft.transport.rsocket.internal.wire.WireFormat;
import io.rsocket.Payload;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Signal;

/** Sends an operator's requests, each once. Unlike other calls, they outlast a change of the leader. */
final class OperatorCalls {

    /** Chunks of a backup that a member sends ahead: 1 MiB. */
    private static final int BACKUP_DEMAND = 16;

    private static final Duration ADDRESS_TIMEOUT = Duration.ofSeconds(3);

    private final ClusterLinks links;
    private final PinnedRequests requests;
    private final String prefix;

    OperatorCalls(ClusterLinks links, PinnedRequests requests) {
        this.links = links;
        this.requests = requests;
        this.prefix = requests.prefix();
    }

    Mono<NodeId> transfer(@Nullable NodeId voter) {
        return ask(leader(), request(Operation.TRANSFER, voter), answer -> NodeId.of(MembersTextCodec.text(answer)));
    }

    Mono<List<MemberReport>> reports(@Nullable NodeId through) {
        return ask(
                locate(through, Operation.REPORT),
                ClientRequest.of(Operation.REPORT),
                answer -> MemberReport.decode(Codec.utf8().decode(answer.buffer())));
    }

    Mono<CommandVersions> commandVersions() {
        Mono<CommandVersions> told = ask(
                leader(),
                ClientRequest.of(Operation.VERSIONS),
                answer -> CommandVersions.parse(MembersTextCodec.text(answer)));
        return OlderMembers.orFirstVersion(told, prefix);
    }

    Mono<Long> snapshot(@Nullable NodeId member) {
        return ask(
                locate(member, Operation.SNAPSHOT),
                request(Operation.SNAPSHOT, member),
                answer -> answer.buffer().getLong());
    }

    Mono<Erasure> erase(NodeId member) {
        return ask(
                locate(member, Operation.ERASE),
                request(Operation.ERASE, member),
                answer -> OlderMembers.anyErasure(Codec.utf8().decode(answer.buffer())));
    }

    Flux<Bytes> backup(Operation operation, @Nullable NodeId member) {
        ClientRequest request = request(operation, member);
        return requests.pin().stream(locate(member, operation)
                .flatMapMany(target -> connection(target)
                        .flatMapMany(open -> open.socket()
                                .requestStream(requests.payload(request))
                                .map(OperatorCalls::data))
                        .switchOnFirst((header, all) -> header.hasValue() ? restOnDemand(header, all) : all)
                        .onErrorMap(failure -> failed(target, operation, failure))));
    }

    /** Requests a backup's data only when the subscriber asks for more than the header, as it may open many backups. */
    private static Flux<Bytes> restOnDemand(Signal<? extends Bytes> header, Flux<Bytes> all) {
        Mono<Bytes> demand = Mono.create(sink -> sink.onRequest(count -> sink.success()));
        return Flux.concat(Mono.justOrEmpty(header.get()), demand, all.skip(1).limitRate(BACKUP_DEMAND));
    }

    private static ClientRequest request(Operation operation, @Nullable NodeId node) {
        return ClientRequest.of(operation, MembersTextCodec.bytes(node == null ? "" : node.value()));
    }

    private <T> Mono<T> ask(Mono<Endpoint> member, ClientRequest request, Function<Bytes, T> reader) {
        Mono<T> answer = member.flatMap(target -> connection(target)
                .flatMap(open ->
                        open.socket().requestResponse(requests.payload(request)).map(OperatorCalls::data))
                .single()
                .map(reader)
                .onErrorMap(failure -> failed(target, request.operation(), failure)));
        return requests.pin().stream(answer.flux()).single();
    }

    private Mono<PeerLink.Open> connection(Endpoint target) {
        return links.connection(target).delayUntil(open -> links.silent().awaitFirstAnswer(target));
    }

    private Mono<Endpoint> leader() {
        return Mono.fromSupplier(() -> links.tracker().target().endpoint());
    }

    /** A leader that does not tell the members gets the request itself, and may refuse it. */
    private Mono<Endpoint> locate(@Nullable NodeId member, Operation operation) {
        if (member == null) {
            return leader();
        }
        return leader().flatMap(target -> links.reports(target, requests)
                .mapNotNull(LeaderTracker.LeaderReport::members)
                .next()
                .single()
                .map(members -> address(members, member, target))
                .timeout(ADDRESS_TIMEOUT, Mono.just(target), links.timers())
                .onErrorMap(failure -> failed(target, operation, failure)));
    }

    private static Endpoint address(Members members, NodeId member, Endpoint asked) {
        String address = members.addresses().get(member);
        if (!members.voters().contains(member) && !members.learners().contains(member)) {
            throw new RaftException.Rejected(member + " is no member: name one of " + members, null);
        }
        // A member may not know its own address. If it is another one, it says so.
        return address == null ? asked : Endpoint.toReach(address);
    }

    private static Bytes data(Payload payload) {
        try {
            return WireFormat.copyOf(payload.sliceData());
        } finally {
            payload.release();
        }
    }

    /** All of them can be repeated, so a missing answer is no different from a member that does not serve. */
    private RaftException failed(Endpoint target, Operation operation, Throwable failure) {
        RaftException known = requests.failure(target, failure);
        if (known instanceof RaftException.Rejected refused) {
            return ClientErrors.withAdvice(refused, prefix, operation);
        }
        if (known instanceof RaftException.Overloaded) {
            return known;
        }
        links.tracker().reportFailure(target);
        return known.isDefinitelyNotDone() ? known : new RaftException.Unavailable(String.valueOf(known.getMessage()));
    }
}
