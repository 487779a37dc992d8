package io.github.reactiveraft.api.session;

import io.github.reactiveraft.api.CommandVersions;
import io.github.reactiveraft.api.Diagnosis;
import io.github.reactiveraft.api.Erasure;
import io.github.reactiveraft.api.MemberStatus;
import io.github.reactiveraft.api.MemberStep;
import io.github.reactiveraft.api.Members;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.PlannedStep;
import io.github.reactiveraft.api.RaftAdmin;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.spi.ClientGateway;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Signal;

/** The operators' calls of a {@link GatewayClient}. */
final class GatewayAdmin implements RaftAdmin, MemberReport.Source {

    private final Supplier<GatewayClient.Attachment<?>> attachment;
    private final Retries retries;
    private final Mono<Void> closed;

    /** @param closed fails when the client is closed */
    GatewayAdmin(Supplier<GatewayClient.Attachment<?>> attachment, Retries retries, Mono<Void> closed) {
        this.attachment = attachment;
        this.retries = retries;
        this.closed = closed;
    }

    @Override
    public Mono<CommandVersions> commandVersions() {
        return UserCodeGuard.around(asked(cluster -> cluster.commandVersions()));
    }

    @Override
    public Mono<Members> members() {
        return UserCodeGuard.around(asked(cluster -> cluster.members()));
    }

    /** Continues with another member when one is lost. */
    @Override
    public Flux<MemberStep> changeMembers(Members wanted) {
        return UserCodeGuard.around(Flux.defer(() -> {
            GatewayClient.Attachment<?> to = attachment.get();
            AtomicBoolean isAsked = new AtomicBoolean();
            // When the pin has ended, the client itself refuses, although the former cluster may have taken the change.
            return TakeUntil.other(change(to, wanted, () -> isAsked.set(true)), closed)
                    .onErrorMap(
                            failure -> isAsked.get(),
                            failure -> to.pin().end() == null
                                    ? UnfinishedChange.mark(failure)
                                    : UnfinishedChange.markEvenRefusal(failure));
        }));
    }

    private Flux<MemberStep> change(GatewayClient.Attachment<?> to, Members wanted, Runnable beforeRequest) {
        Flux<MemberStep> steps = asked(any -> to.gateway().members())
                .doOnNext(now -> beforeRequest.run())
                .flatMapMany(now -> new TrackedMembershipChange(to.gateway(), now, wanted)
                        .remaining()
                        .retryWhen(retries.whileItMayPass()));
        return to.pin().within(steps, end -> Mono.just(new RaftException.Rejected(end.message(), null)));
    }

    @Override
    public Flux<PlannedStep> planChange(Members wanted) {
        return UserCodeGuard.around(
                asked(cluster -> cluster.plan(wanted).collectList()).flatMapIterable(steps -> steps));
    }

    @Override
    public Mono<List<MemberStatus>> memberStatuses() {
        return UserCodeGuard.around(asked(cluster -> cluster.cluster()));
    }

    @Override
    public Mono<Diagnosis> diagnose() {
        return UserCodeGuard.around(asked(cluster -> cluster.diagnose()));
    }

    @Override
    public Mono<NodeId> transferLeadership() {
        return UserCodeGuard.around(asked(cluster -> cluster.transferLeadership(null)));
    }

    @Override
    public Mono<NodeId> transferLeadership(NodeId voter) {
        return UserCodeGuard.around(asked(cluster -> cluster.transferLeadership(voter)));
    }

    @Override
    public Mono<Long> takeSnapshot() {
        return UserCodeGuard.around(asked(cluster -> cluster.snapshot(null)));
    }

    @Override
    public Mono<Long> takeSnapshot(NodeId member) {
        return UserCodeGuard.around(asked(cluster -> cluster.snapshot(member)));
    }

    @Override
    public Flux<ByteBuffer> takeBackup() {
        return oneFile(Flux.defer(() -> attachment.get().gateway().backup(null)));
    }

    @Override
    public Flux<ByteBuffer> takeBackup(NodeId member) {
        return oneFile(Flux.defer(() -> attachment.get().gateway().backup(member)));
    }

    @Override
    public Flux<ByteBuffer> unsafeLocalBackup(NodeId member) {
        return oneFile(Flux.defer(() -> attachment.get().gateway().unsafeLocalBackup(member)));
    }

    @Override
    public Mono<Erasure> erase(NodeId member) {
        return UserCodeGuard.around(asked(cluster -> cluster.erase(member)));
    }

    /** Asks again only until the first chunk has come: another attempt would send another file. */
    private Flux<ByteBuffer> oneFile(Flux<Bytes> once) {
        Flux<Bytes> chunks = once.switchOnFirst(
                        (first, all) -> first.hasValue() ? all.materialize() : all.map(Signal::next))
                .retryWhen(retries.withinTimeoutOfFirstFailure())
                .dematerialize();
        return UserCodeGuard.around(TakeUntil.other(chunks, closed).map(Bytes::buffer));
    }

    /** For questions, which can be asked again at any member. */
    private <T> Mono<T> asked(Function<ClientGateway, Mono<T>> question) {
        Mono<T> once = Mono.defer(() -> question.apply(attachment.get().gateway()));
        return Mono.defer(() -> retries.work(left -> once, () -> {}, () -> {}));
    }

    @Override
    public Mono<List<MemberReport>> reports(@Nullable NodeId through) {
        return UserCodeGuard.around(asked(cluster -> MemberReport.from(cluster, through)));
    }
}
