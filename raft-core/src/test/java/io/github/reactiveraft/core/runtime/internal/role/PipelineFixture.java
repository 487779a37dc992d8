package io.github.reactiveraft.core.runtime.internal.role;

import static io.github.reactiveraft.core.runtime.Words.N2;
import static io.github.reactiveraft.core.runtime.Words.entries;
import static io.github.reactiveraft.core.runtime.Words.leader;
import static reactor.core.publisher.Sinks.EmitFailureHandler.FAIL_FAST;

import io.github.reactiveraft.api.RaftLimits;
import io.github.reactiveraft.api.model.SnapshotMeta;
import io.github.reactiveraft.core.protocol.Event;
import io.github.reactiveraft.core.protocol.Event.AppendAnswered;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.Bench;
import io.github.reactiveraft.core.runtime.ScriptedPeer;
import io.github.reactiveraft.core.runtime.internal.log.LogCache;
import io.github.reactiveraft.core.runtime.internal.state.SnapshotCatalog;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Sinks;

/** One pipeline of the leader of term 7, with the peer in the hands of the test. */
class PipelineFixture {

    static final int WINDOW = 4;

    final Bench bench = new Bench();
    final ScriptedPeer peer = bench.n2;
    final LogCache tail = bench.logCache(1024 * 1024);
    final List<Event> events = new ArrayList<>();
    final List<Throwable> failures = new ArrayList<>();
    final Sinks.Many<RaftView> views = Sinks.many().multicast().directBestEffort();
    RaftView view = leader(0);
    SnapshotCatalog shelf = shelfWith(null);

    SnapshotCatalog shelfWith(@Nullable SnapshotMeta newest) {
        return bench.catalog(newest);
    }

    void log(long first, long last) {
        tail.append(entries(first, last));
        view = leader(last);
    }

    void append(long first, long last) {
        log(first, last);
        changed();
    }

    /** A burst of the loop ends, after which this is the view. */
    void changed() {
        views.emitNext(view, FAIL_FAST);
    }

    LeaderContext leadership(LogCache log) {
        QuorumCheck quorumCheck = new QuorumCheck(bench.group(), () -> view);
        Flux<RaftView> changes = Flux.defer(() -> views.asFlux().startWith(view));
        return new LeaderContext(4, () -> view, changes, changes, log, shelf, quorumCheck, other -> {});
    }

    /** Follows a pipeline with batches of so many entries. */
    ReplicationPipeline follow(int batch) {
        bench.limits = RaftLimits.defaults().withBatch(batch, 256 * 1024).withWindow(WINDOW, 1024 * 1024);
        ReplicationPipeline pipeline = pipeline();
        pipeline.answers().subscribe(events::add, failures::add);
        return pipeline;
    }

    ReplicationPipeline pipeline() {
        return new ReplicationPipeline(bench.group(), bench.peer(N2), leadership(tail));
    }

    ReplicationPipeline agreedAt(int batch, long match) {
        ReplicationPipeline pipeline = follow(batch);
        agree(match);
        return pipeline;
    }

    void agreed(long match) {
        pipeline().answers().subscribe(events::add, failures::add);
        agree(match);
    }

    void agree(long match) {
        if (match < view.log().lastIndex()) {
            peer.last().reject(match - 1);
        }
        peer.last().accept();
    }

    void acceptAll() {
        for (int i = 1; i < peer.calls().size(); i++) {
            peer.calls().get(i).accept();
            bench.io.runAll();
        }
    }

    /** Requests with entries that were neither answered nor given up. */
    long open() {
        return peer.appends().size()
                - events.stream()
                        .filter(event -> ((AppendAnswered) event).verifiedIndex() > 0)
                        .count();
    }

    List<String> ranges() {
        return peer.appends().stream().map(ScriptedPeer.Call::range).toList();
    }
}
