package io.github.reactiveraft.core.runtime.internal.role;

import static io.github.reactiveraft.core.runtime.Words.N2;
import static io.github.reactiveraft.core.runtime.Words.entries;
import static io.github.reactiveraft.core.runtime.Words.leader;
import static java.time.Duration.ofMillis;
import static reactor.core.publisher.Sinks.EmitFailureHandler.FAIL_FAST;

import io.github.reactiveraft.api.RaftLimits;
import io.github.reactiveraft.api.model.RaftRequest.AppendEntries;
import io.github.reactiveraft.api.model.RaftRequest.InstallSnapshot;
import io.github.reactiveraft.api.model.SnapshotMeta;
import io.github.reactiveraft.core.protocol.Event;
import io.github.reactiveraft.core.protocol.Event.AppendAnswered;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.Bench;
import io.github.reactiveraft.core.runtime.ScriptedPeer;
import io.github.reactiveraft.core.runtime.internal.log.LogCache;
import io.github.reactiveraft.core.runtime.internal.state.SnapshotCatalog;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.test.StepVerifier;

/** One pipeline of the leader of term 7, with the peer in the hands of the test. */
class PipelineFixture {

    static final int WINDOW = 4;
    /** Too short for a heartbeat to be due. */
    static final Duration MOMENT = ofMillis(1);

    final Bench bench = new Bench();
    final ScriptedPeer peer = bench.n2;
    final LogCache tail = bench.logCache(1024 * 1024);
    final List<Event> events = new ArrayList<>();
    final List<Throwable> failures = new ArrayList<>();
    final Sinks.Many<RaftView> views = Sinks.many().multicast().directBestEffort();
    RaftView view = leader(0);
    SnapshotCatalog shelf = shelfWith(null);
    private final Sinks.Empty<Void> leadershipEnd = Sinks.empty();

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
        return new LeaderContext(bench.group(), 4, () -> view, changes, changes, log, shelf, quorumCheck, other -> {});
    }

    /** A script of the requests that the peer gets, in batches of so many entries. Its answers go to the events. */
    StepVerifier.Step<String> requests(int batch) {
        limit(batch);
        return bench.script(() -> Flux.merge(
                peer.arrivals().map(PipelineFixture::describe),
                pipeline()
                        .answers()
                        .takeUntilOther(leadershipEnd.asMono())
                        .doOnNext(events::add)
                        .then(Mono.empty())));
    }

    /** Likewise, from the moment at which the peer has accepted a probe at this index. */
    StepVerifier.Step<String> requestsAfterMatch(int batch, long match) {
        long last = view.log().lastIndex();
        StepVerifier.Step<String> script = requests(batch).expectNext("append " + last + ".." + last);
        if (match < last) {
            script = script.then(() -> peer.last().reject(match - 1)).expectNext("append " + match + ".." + match);
        }
        return script.then(() -> peer.last().accept());
    }

    /** A script of what the pipeline reports to the core. */
    StepVerifier.Step<AppendAnswered> answers() {
        return bench.script(() -> pipeline().answers());
    }

    /** Cancels the pipeline of {@link #requests}, as a change of role does. */
    void endLeadership() {
        leadershipEnd.emitEmpty(FAIL_FAST);
    }

    private static String describe(ScriptedPeer.Call call) {
        if (call.request() instanceof AppendEntries append) {
            return append.entries().isEmpty()
                    ? "heartbeat after " + append.previous().index()
                    : "append " + call.range();
        }
        return call.request() instanceof InstallSnapshot offer
                ? "offer snapshot " + offer.snapshot().index()
                : call.request().getClass().getSimpleName();
    }

    private void limit(int batch) {
        bench.limits = RaftLimits.defaults().withBatch(batch, 256 * 1024).withWindow(WINDOW, 1024 * 1024);
    }

    /** Follows a pipeline with batches of so many entries. */
    ReplicationPipeline follow(int batch) {
        limit(batch);
        ReplicationPipeline pipeline = pipeline();
        pipeline.answers().subscribe(events::add, failures::add);
        return pipeline;
    }

    ReplicationPipeline pipeline() {
        return new ReplicationPipeline(bench.peer(N2), leadership(tail));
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
