package io.github.reactiveraft.core.runtime.internal.peer;

import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.RaftRequest.GetEntries;
import io.github.reactiveraft.api.model.RaftResponse.Entries;
import io.github.reactiveraft.api.model.StrandedRun;
import io.github.reactiveraft.api.spi.PeerReply;
import io.github.reactiveraft.core.protocol.Event.EntriesFound;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.group.GroupStorage;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Supplier;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Restores entries that damage cost the log, while there is no leader to send them (after Alagappan et al., FAST '18).
 * They come from this node's disk, if entries behind the damage connect with the present end of the log; else from
 * peers whose logs have an entry that this one had. As a stream, until the log lacks nothing. Even if all logs are
 * damaged, at different places, one member after the other becomes whole, and can lead.
 */
public final class LogRepair {

    private final GroupContext group;
    private final GroupStorage storage;
    private final Supplier<List<PeerClient>> peers;
    private final Supplier<RaftView> views;
    private final List<StrandedRun> stranded;

    public LogRepair(
            GroupContext group,
            GroupStorage storage,
            Supplier<List<PeerClient>> peers,
            Supplier<RaftView> views,
            List<StrandedRun> stranded) {
        this.group = group;
        this.storage = storage;
        this.peers = peers;
        this.views = views;
        this.stranded = stranded;
    }

    /** Emits found entries on the loop; ends once the log lacks nothing. */
    public Flux<EntriesFound> found() {
        return Flux.interval(group.timing().heartbeat(), group.loop())
                .onBackpressureDrop()
                .takeWhile(tick -> views.get().isRecovering())
                .filter(tick -> views.get().leader() == null)
                .concatMap(tick -> next(views.get()), 1);
    }

    private Mono<EntriesFound> next(RaftView view) {
        EntryId last = view.log().lastEntry();
        // The one that was written last, because it may have replaced those in front of it.
        Optional<StrandedRun> own =
                stranded.stream().filter(run -> run.before().equals(last)).reduce((older, newer) -> newer);
        Mono<EntryBatch> entries = own.isPresent()
                ? storage.onIo(() -> storage.log()
                                .readStranded(
                                        own.get(),
                                        last.index() + 1,
                                        group.limits().batchBytes()))
                        .filter(batch -> !batch.isEmpty())
                        .switchIfEmpty(Mono.defer(() -> fromPeers(view, last)))
                : fromPeers(view, last);
        return entries.publishOn(group.loop()).map(batch -> new EntriesFound(last, batch));
    }

    /** The entries of the first peer that has some. */
    private Mono<EntryBatch> fromPeers(RaftView view, EntryId last) {
        List<EntryId> known = known(view, last);
        if (known.isEmpty()) {
            return Mono.empty();
        }
        GetEntries request = new GetEntries(last, known, group.limits().batchBytes());
        return Flux.fromIterable(peers.get())
                .concatMap(peer -> ask(peer, request), 1)
                .filter(batch -> isAsKnown(batch, request))
                .next();
    }

    /**
     * Asks a peer for entries. If the answer is sure to come, the timeout allows for its size, because a repetition
     * would take as long again.
     */
    private Mono<EntryBatch> ask(PeerClient peer, GetEntries request) {
        Duration timeout = peer.isReliable() && peer.contact().facts().silence() == null
                ? PeerRequestSizer.timeout(group.timing(), request.maxBytes())
                : group.timing().electionTimeoutMin();
        return peer.ask(request, timeout)
                .filter(reply -> views.get().recognises(reply.from()))
                .map(PeerReply::response)
                .ofType(Entries.class)
                .map(Entries::entries);
    }

    /** Entries that the log once had behind its end: those before stranded runs, and the last one if it is known. */
    private List<EntryId> known(RaftView view, EntryId last) {
        TreeSet<EntryId> ids = new TreeSet<>();
        stranded.forEach(run -> ids.add(run.before()));
        if (view.lastKnown().index() < Long.MAX_VALUE) {
            ids.add(view.lastKnown());
        }
        ids.removeIf(id -> id.index() <= last.index() || id.term() < last.term());
        TreeSet<Long> indexes = new TreeSet<>();
        return ids.stream()
                .filter(id -> indexes.isEmpty() || id.index() > indexes.last())
                .filter(id -> indexes.add(id.index()))
                .limit(GetEntries.MAX_KNOWN)
                .toList();
    }

    /** Whether the entries follow the log, and include the known ones where they overlap. */
    private static boolean isAsKnown(EntryBatch batch, GetEntries request) {
        return !batch.isEmpty()
                && batch.firstIndex() == request.after().index() + 1
                && batch.lastIndex()
                        <= request.known().get(request.known().size() - 1).index()
                && request.known().stream()
                        .filter(id -> id.index() <= batch.lastIndex())
                        .allMatch(id -> batch.term(id.index()) == id.term());
    }
}
