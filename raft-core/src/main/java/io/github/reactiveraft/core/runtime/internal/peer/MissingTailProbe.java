package io.github.reactiveraft.core.runtime.internal.peer;

import io.github.reactiveraft.api.Role;
import io.github.reactiveraft.api.model.RaftRequest.GetStatus;
import io.github.reactiveraft.api.model.RaftResponse.Status;
import io.github.reactiveraft.api.spi.PeerReply;
import io.github.reactiveraft.core.protocol.Event;
import io.github.reactiveraft.core.protocol.Event.LeaderLogReported;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.group.GroupStorage;
import java.util.List;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Asks the leader how far its log reaches, if damage left this node's log without its end, so that nobody knows how far
 * it reached. Once the log lacks nothing, the storage is told so.
 */
public final class MissingTailProbe {

    private static final Logger LOG = LoggerFactory.getLogger(MissingTailProbe.class);

    private final GroupContext group;
    private final GroupStorage storage;
    private final Supplier<List<PeerClient>> peers;
    private final Supplier<RaftView> views;

    public MissingTailProbe(
            GroupContext group, GroupStorage storage, Supplier<List<PeerClient>> peers, Supplier<RaftView> views) {
        this.group = group;
        this.storage = storage;
        this.peers = peers;
        this.views = views;
    }

    /** Emits the answers of leaders; ends once the log lacks nothing. */
    public Flux<Event> answers() {
        return views.get().isRecovering() ? askLeaders().concatWith(settle()) : Flux.empty();
    }

    private Flux<Event> askLeaders() {
        return Flux.interval(group.timing().heartbeat(), group.loop())
                .onBackpressureDrop()
                .map(tick -> views.get())
                .takeWhile(RaftView::isRecovering)
                .filter(view -> view.lastKnown().index() == Long.MAX_VALUE)
                .concatMap(view -> Flux.fromIterable(peers.get())
                        .filter(peer -> peer.id().equals(view.leader()))
                        .flatMap(this::ask));
    }

    private Mono<Event> ask(PeerClient leader) {
        return leader.ask(new GetStatus(), group.timing().electionTimeoutMin())
                .filter(reply -> views.get().recognises(reply.from()))
                .flatMap(MissingTailProbe::event);
    }

    private static Mono<Event> event(PeerReply reply) {
        return reply.response() instanceof Status status && status.role() == Role.LEADER
                ? Mono.just(new LeaderLogReported(status.term(), status.lastIndex()))
                : Mono.empty();
    }

    private Mono<Event> settle() {
        return Mono.defer(() -> {
            LOG.info("node={} lacks no entries any more", group.logName());
            return storage.runOnIo(storage.log()::settled).then(Mono.empty());
        });
    }
}
