package io.github.reactiveraft.core.runtime.internal.peer;

import io.github.reactiveraft.api.model.EntryBatch;
import io.github.reactiveraft.api.model.EntryId;
import io.github.reactiveraft.api.model.RaftRequest.GetEntries;
import io.github.reactiveraft.api.model.RaftResponse;
import io.github.reactiveraft.api.model.RaftResponse.Entries;
import io.github.reactiveraft.api.model.RaftResponse.Refused;
import io.github.reactiveraft.core.protocol.LogTerms;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.log.LogCache;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import reactor.core.publisher.Mono;

/**
 * Gives entries to members that lost theirs to damage, while there is no leader: those up to an entry that both logs
 * are known to have had, and that is on this node's disk. All entries before it are the same in both logs (§5.3).
 */
public final class RepairEntrySource {

    /** A member has one request under way: all members together never have more than this. */
    private static final int MAX_WAITING = 64;

    private final GroupContext group;
    private final Supplier<RaftView> views;
    private final LogCache log;
    private final AtomicInteger waitingCount = new AtomicInteger();

    public RepairEntrySource(GroupContext group, Supplier<RaftView> views, LogCache log) {
        this.group = group;
        this.views = views;
        this.log = log;
    }

    /** Answers a member; from any thread. */
    public Mono<RaftResponse> answer(GetEntries request) {
        return Mono.using(
                waitingCount::incrementAndGet,
                waiting -> waiting > MAX_WAITING
                        ? Mono.just(new Refused(Refused.Reason.OVERLOADED, MAX_WAITING + " requests are waiting"))
                        : Mono.defer(() -> entries(request))
                                .subscribeOn(group.loop())
                                .map(Entries::new),
                waiting -> waitingCount.decrementAndGet());
    }

    private Mono<EntryBatch> entries(GetEntries request) {
        RaftView view = views.get();
        long upTo = common(view, request);
        long from = request.after().index() + 1;
        if (upTo < from) {
            return Mono.just(EntryBatch.empty());
        }
        int maxBytes = Math.min(request.maxBytes(), group.limits().batchBytes());
        Mono<EntryBatch> read = log.hasInMemory(from)
                ? Mono.just(log.fromMemory(from, Integer.MAX_VALUE, maxBytes))
                : log.fromDisk(from, maxBytes);
        // The log may have changed while it was read: the entries count only if both logs still share the last one.
        return read.map(batch -> common(views.get(), request) >= upTo ? batch.upTo(upTo) : EntryBatch.empty());
    }

    /** The last index up to which both logs are known to be the same, and this one is on disk; 0 if there is none. */
    private static long common(RaftView view, GetEntries request) {
        if (!has(view.log(), request.after())) {
            return 0;
        }
        long common = 0;
        for (EntryId known : request.known()) {
            if (known.index() <= view.durableIndex() && has(view.log(), known)) {
                common = known.index();
            }
        }
        return common;
    }

    private static boolean has(LogTerms log, EntryId id) {
        return id.index() >= log.base().index() && id.index() <= log.lastIndex() && log.termAt(id.index()) == id.term();
    }
}
