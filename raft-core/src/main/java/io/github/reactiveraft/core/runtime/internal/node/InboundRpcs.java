package io.github.reactiveraft.core.runtime.internal.node;

import io.github.reactiveraft.api.RaftStatus;
import io.github.reactiveraft.api.StorageHealth;
import io.github.reactiveraft.api.internal.Limit;
import io.github.reactiveraft.api.internal.compat.ReleasedTexts;
import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.PeerMessage;
import io.github.reactiveraft.api.model.RaftRequest;
import io.github.reactiveraft.api.model.RaftRequest.AppendEntries;
import io.github.reactiveraft.api.model.RaftRequest.GetStatus;
import io.github.reactiveraft.api.model.RaftRequest.InstallSnapshot;
import io.github.reactiveraft.api.model.RaftRequest.PreVote;
import io.github.reactiveraft.api.model.RaftRequest.RequestVote;
import io.github.reactiveraft.api.model.RaftRequest.TimeoutNow;
import io.github.reactiveraft.api.model.RaftResponse;
import io.github.reactiveraft.api.model.RaftResponse.Appended;
import io.github.reactiveraft.api.model.RaftResponse.Refused;
import io.github.reactiveraft.api.model.Sender;
import io.github.reactiveraft.api.session.UserCodeGuard;
import io.github.reactiveraft.api.spi.ClientGateway;
import io.github.reactiveraft.api.spi.RequestHandler;
import io.github.reactiveraft.core.protocol.Effect.Reply;
import io.github.reactiveraft.core.protocol.Event;
import io.github.reactiveraft.core.protocol.Event.PeerIntroduced;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.internal.loop.RaftLoop;
import io.github.reactiveraft.core.runtime.internal.loop.StatusPublisher;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.publisher.MonoSink;

/**
 * Handles requests from the transport. A request for the core becomes an event, and is answered with the core's reply,
 * which may have to wait for the disk.
 */
public final class InboundRpcs implements RequestHandler {

    private final RaftLoop loop;
    private final int maxWaiting;
    private final StatusPublisher publisher;

    private final BiConsumer<PreVote, Boolean> preVotes;
    private final BooleanSupplier isBehind;
    private final IntPredicate admitsBytes;
    private final RequestHandler others;
    private final SortedMap<Long, MonoSink<RaftResponse>> waiting = new TreeMap<>();
    private final AtomicInteger waitingCount = new AtomicInteger();
    private long lastRpcId;
    private @Nullable Refused closed;

    /**
     * @param preVotes is told, on the loop, whether the core has granted a pre-vote
     * @param isBehind whether this node could not serve clients, and so declines the leadership
     * @param others handles the requests that are not for the core
     */
    InboundRpcs(
            RaftLoop loop,
            StatusPublisher publisher,
            BiConsumer<PreVote, Boolean> preVotes,
            BooleanSupplier isBehind,
            IntPredicate admitsBytes,
            RequestHandler others) {
        this.admitsBytes = admitsBytes;
        this.isBehind = isBehind;

        this.preVotes = preVotes;
        this.loop = loop;
        this.maxWaiting = loop.tuning().intOf(Limit.WAITING_PEER_REQUESTS);
        this.publisher = publisher;

        this.others = others;
    }

    @Override
    public Mono<RaftResponse> handle(Sender from, RaftRequest request) {
        return UserCodeGuard.around(answer(from, request));
    }

    @Override
    public Mono<RaftResponse> receive(Sender from, PeerMessage message) {
        return UserCodeGuard.around(others.receive(from, message));
    }

    @Override
    public void gone(Sender from) {
        others.gone(from);
    }

    @Override
    public ClientGateway clients() {
        return others.clients();
    }

    private Mono<RaftResponse> answer(Sender from, RaftRequest request) {
        if (request instanceof GetStatus) {
            return status(from);
        }

        if (request instanceof AppendEntries append) {
            return append(from, append);
        }
        if (request instanceof PreVote preVote) {
            return step(rpcId -> new Event.PreVoteReceived(rpcId, from, preVote))
                    .doOnNext(response -> {
                        if (response instanceof RaftResponse.PreVoteReply reply) {
                            preVotes.accept(preVote, reply.isGranted());
                        }
                    });
        }
        if (request instanceof RequestVote vote) {
            return step(rpcId -> new Event.VoteReceived(rpcId, from, vote));
        }
        if (request instanceof TimeoutNow asked) {
            return isBehind.getAsBoolean()
                    ? Mono.just(new RaftResponse.Standing(publisher.status().term(), false))
                    : step(rpcId -> new Event.TimeoutNowReceived(rpcId, from, asked));
        }
        if (request instanceof InstallSnapshot install) {
            return step(rpcId -> new Event.InstallReceived(rpcId, from, install));
        }
        return others.handle(from, request);
    }

    /** A node's first status request makes it known to the core, if it is the member that it claims to be. */
    private Mono<RaftResponse> status(Sender from) {
        return Mono.defer(() -> {
            RaftView view = loop.view();
            Refused refusal = view.refusal(from);
            // With an id, another directory may have been admitted by entries that this node does not have yet.
            if (refusal != null
                    && (refusal.reason() == Refused.Reason.SUPERSEDED
                            || !view.binding().hasId())) {
                return Mono.just(refusal);
            }
            Mono<RaftResponse> answer = Mono.fromSupplier(() -> toResponse(loop.view(), publisher.status()));
            Mono<RaftResponse> refusedOrEmpty = enter(sink -> {
                waitingCount.decrementAndGet();
                loop.step(new PeerIntroduced(from));
                sink.success();
            });
            return view.hasMet(from) ? answer : refusedOrEmpty.switchIfEmpty(answer);
        });
    }

    /** Sends the core's answer; on the loop only. */
    public void reply(Reply reply) {
        MonoSink<RaftResponse> sink = waiting.remove(reply.rpcId());
        if (sink != null) {
            waitingCount.decrementAndGet();
            sink.success(reply.response());
        }
    }

    /** Refuses the requests that wait and all later ones; on the loop only. */
    void close() {
        Refused refused = new Refused(Refused.Reason.NOT_RUNNING, "The node is stopping");
        closed = refused;
        waiting.values().forEach(sink -> sink.success(refused));
        waitingCount.addAndGet(-waiting.size());
        waiting.clear();
    }

    /** While the disk is full or has stalled, entries would only pile up, so the request is handled as a heartbeat. */
    private Mono<RaftResponse> append(Sender from, AppendEntries append) {
        StorageHealth storage = publisher.status().storage();
        if (append.entries().isEmpty()
                || (storage.isWritable() && admitsBytes.test(append.entries().byteCount()))) {
            return step(rpcId -> new Event.AppendReceived(rpcId, from, append));
        }
        Refused refusal = new Refused(
                Refused.Reason.OVERLOADED,
                storage.isWritable() ? "its state machine is far behind" : ReleasedTexts.DISK_REFUSAL + storage);
        AppendEntries heartbeat = new AppendEntries(
                append.term(), append.leader(), append.previous(), append.commitIndex(), EntryBatch.empty());
        return step(rpcId -> new Event.AppendReceived(rpcId, from, heartbeat))
                .map(response -> response instanceof Appended ? refusal : response);
    }

    private Mono<RaftResponse> step(LongFunction<Event> event) {
        return enter(sink -> {
            long rpcId = ++lastRpcId;
            waiting.put(rpcId, sink);
            loop.step(event.apply(rpcId));
        });
    }

    /** Runs the work on the loop, unless too many requests wait for it or the node has stopped by then. */
    private Mono<RaftResponse> enter(Consumer<MonoSink<RaftResponse>> work) {
        return Mono.create(sink -> {
            if (waitingCount.incrementAndGet() > maxWaiting) {
                waitingCount.decrementAndGet();
                sink.success(new Refused(Refused.Reason.OVERLOADED, maxWaiting + " requests are waiting"));
                return;
            }
            loop.execute(() -> {
                Refused refused = closed;
                if (refused != null) {
                    waitingCount.decrementAndGet();
                    sink.success(refused);
                } else {
                    work.accept(sink);
                }
            });
        });
    }

    /** Takes lastIndex from the latest step, not from the status, so that it covers every entry that was ever sent. */
    private static RaftResponse toResponse(RaftView view, RaftStatus status) {
        return new RaftResponse.Status(
                view.role(),
                view.term(),
                view.leader(),
                view.log().lastIndex(),
                view.commitIndex(),
                status.lastApplied());
    }
}
