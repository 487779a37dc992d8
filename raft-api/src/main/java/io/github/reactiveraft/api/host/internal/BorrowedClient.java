package io.github.reactiveraft.api.host.internal;

import io.github.reactiveraft.api.Change;
import io.github.reactiveraft.api.ClusterId;
import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.Codecs;
import io.github.reactiveraft.api.LeaderChange;
import io.github.reactiveraft.api.RaftAdmin;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.ReadMode;
import io.github.reactiveraft.api.WatchPosition;
import io.github.reactiveraft.api.session.CloseHooks;
import io.github.reactiveraft.api.session.CommandWindow;
import io.github.reactiveraft.api.session.NamedCodec;
import io.github.reactiveraft.api.session.PayloadCodec;
import io.github.reactiveraft.api.session.SharedSchedulers;
import io.github.reactiveraft.api.session.TakeUntil;
import io.github.reactiveraft.api.session.UserCodeGuard;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import org.reactivestreams.Publisher;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * Calls a node or client that belongs to somebody else, so closing this ends only its own watches and later calls.
 * Where the caller's codec is not the owner's, values pass through both, as they would over a network.
 */
final class BorrowedClient<C, Q, R> implements RaftClient<C, Q, R> {

    private static final PayloadCodec PAYLOADS = PayloadCodec.OF_MEMBERS;

    private final RaftClient<Object, Object, Object> owner;
    private final Codecs<Object, Object, Object> owners;
    private final Codecs<C, Q, R> callers;
    private final Sinks.Empty<Void> closing = Sinks.empty();
    private final AtomicBoolean isClosed = new AtomicBoolean();
    private final CloseHooks closeHooks = new CloseHooks(SharedSchedulers.timers());

    BorrowedClient(
            RaftClient<Object, Object, Object> owner, Codecs<Object, Object, Object> owners, Codecs<C, Q, R> callers) {
        this.owner = owner;
        this.owners = owners;
        this.callers = callers;
    }

    @Override
    public Mono<R> submit(C command) {
        return call(
                command, NamedCodec.commands(callers), NamedCodec.commands(owners), owner::submit, this::commandResult);
    }

    @Override
    public Flux<R> submitAll(Publisher<? extends C> commands) {
        return CommandWindow.submitAll(commands, callers, RaftClient.super::submitAll);
    }

    @Override
    public Mono<R> read(Q query, ReadMode mode) {
        return call(
                query,
                NamedCodec.queries(callers),
                NamedCodec.queries(owners),
                own -> owner.read(own, mode),
                this::result);
    }

    /**
     * Not deferred, because the owner's {@code Mono} stands for one command however often it is subscribed to. For the
     * same reason, a call that was made before the close goes on: "closed" would say that it was not executed.
     */
    private <T> Mono<R> call(
            T request,
            Supplier<Codec<T>> from,
            Supplier<Codec<Object>> to,
            Function<Object, Mono<Object>> send,
            Function<Object, R> receive) {
        if (isClosed.get()) {
            return Mono.error(closed());
        }
        Object own;
        try {
            own = from.get().equals(to.get()) ? request : PAYLOADS.decode(to, PAYLOADS.encodeRequest(from, request));
        } catch (RaftException.Rejected unfit) {
            return Mono.error(unfit);
        }
        return UserCodeGuard.around(send.apply(own).map(receive));
    }

    private R commandResult(Object own) {
        try {
            return result(own);
        } catch (RaftException.Rejected unfit) {
            throw new RaftException.ResultLost("Done, but the result is unreadable", unfit);
        }
    }

    @SuppressWarnings("unchecked") // The same codec has the same type.
    private R result(Object own) {
        return callers.resultCodec().equals(owners.resultCodec())
                ? (R) own
                : PAYLOADS.decodeResult(NamedCodec.results(callers), PAYLOADS.encode(NamedCodec.results(owners), own));
    }

    @Override
    public Flux<Change<R>> watch() {
        return changes(owner.watch());
    }

    @Override
    public Flux<Change<R>> watch(long fromIndex) {
        return changes(owner.watch(fromIndex));
    }

    @Override
    public Flux<Change<R>> watch(WatchPosition position) {
        return changes(owner.watch(position));
    }

    @Override
    public Flux<Change<R>> watch(String topic, WatchPosition position) {
        return changes(owner.watch(topic, position));
    }

    private Flux<Change<R>> changes(Flux<Change<Object>> own) {
        return untilClosed(own.map(change -> new Change<>(change.index(), result(change.value()), change.position())));
    }

    @Override
    public <T> Flux<T> failWhenStale(Flux<T> watch) {
        return owner.failWhenStale(watch);
    }

    @Override
    public Flux<LeaderChange> leaders() {
        return untilClosed(owner.leaders());
    }

    @Override
    public Flux<ClusterId> clusterIds() {
        return untilClosed(owner.clusterIds());
    }

    private <T> Flux<T> untilClosed(Flux<T> signals) {
        return UserCodeGuard.around(
                TakeUntil.other(signals, closing.asMono().then(Mono.error(BorrowedClient::closed))));
    }

    @Override
    public RaftAdmin admin() {
        return owner.admin();
    }

    @Override
    public Disposable delayCloseFor(Supplier<Mono<Void>> lastStep) {
        return Disposables.composite(closeHooks.add(lastStep), owner.delayCloseFor(lastStep));
    }

    @Override
    public Mono<Void> close() {
        return closeHooks.before(Mono.fromRunnable(() -> {
            if (!isClosed.getAndSet(true)) {
                closing.emitEmpty(Sinks.EmitFailureHandler.FAIL_FAST);
            }
        }));
    }

    private static RaftException closed() {
        return new RaftException.Closed("This client is closed: make another one");
    }
}
