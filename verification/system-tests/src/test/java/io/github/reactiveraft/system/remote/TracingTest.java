package io.github.reactiveraft.system.remote;

import static org.assertj.core.api.Assertions.assertThat;

import brave.Tracing;
import brave.handler.MutableSpan;
import brave.handler.SpanHandler;
import brave.propagation.TraceContext;
import io.github.reactiveraft.api.RaftClient;
import io.github.reactiveraft.examples.members.Member;
import io.github.reactiveraft.examples.members.Nodes;
import io.github.reactiveraft.examples.readme.Tally;
import io.github.reactiveraft.micrometer.RaftObservations;
import io.github.reactiveraft.transport.rsocket.RSocketRaftClient;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.observation.contextpropagation.ObservationThreadLocalAccessor;
import io.micrometer.tracing.brave.bridge.BraveCurrentTraceContext;
import io.micrometer.tracing.brave.bridge.BravePropagator;
import io.micrometer.tracing.brave.bridge.BraveTracer;
import io.micrometer.tracing.handler.DefaultTracingObservationHandler;
import io.micrometer.tracing.handler.PropagatingReceiverTracingObservationHandler;
import io.micrometer.tracing.handler.PropagatingSenderTracingObservationHandler;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Mono;
import reactor.util.context.Context;

/** A real tracer, and two members on real sockets: only the headers tie their spans together. */
class TracingTest {

    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final List<MutableSpan> spans = new CopyOnWriteArrayList<>();
    private final ObservationRegistry registry = ObservationRegistry.create();
    private final RaftObservations observations = new RaftObservations(registry);
    private final Deque<Mono<Void>> closing = new ArrayDeque<>();

    @BeforeEach
    void trace() {
        Tracing tracing = Tracing.newBuilder()
                .localIp("127.0.0.1")
                .supportsJoin(false)
                .addSpanHandler(new SpanHandler() {
                    @Override
                    public boolean end(TraceContext context, MutableSpan span, Cause cause) {
                        return spans.add(span);
                    }
                })
                .build();
        closing.push(Mono.fromRunnable(tracing::close));
        BraveTracer tracer =
                new BraveTracer(tracing.tracer(), new BraveCurrentTraceContext(tracing.currentTraceContext()));
        BravePropagator propagator = new BravePropagator(tracing);
        registry.observationConfig()
                .observationHandler(new ObservationHandler.FirstMatchingCompositeObservationHandler(
                        new PropagatingSenderTracingObservationHandler<>(tracer, propagator),
                        new PropagatingReceiverTracingObservationHandler<>(tracer, propagator),
                        new DefaultTracingObservationHandler(tracer)));
    }

    @AfterEach
    void stop() {
        closing.forEach(close -> close.block(LIMIT));
    }

    @Test
    void spanOnTheLeaderIsAChildOfTheSubmitWhereverThatWas(@TempDir Path directory) {
        List<Member> members = Member.onLoopback("traced", 2, 17_900, directory);
        Nodes<Long, String, Long> nodes =
                Nodes.start(members, Tally::new).blockOptional(LIMIT).orElseThrow();
        closing.push(nodes.close());
        nodes.all().forEach(observations::bindTo);
        RaftClient<Long, String, Long> remote = RSocketRaftClient.of(new Tally(), "traced")
                .seeds(members.get(0).listen().toString())
                .connect()
                .blockOptional(LIMIT)
                .orElseThrow();
        closing.push(remote.close());
        remote.submit(1L).block(LIMIT);
        assertThat(spans).as("without a trace").isEmpty();

        for (RaftClient<Long, String, Long> client :
                List.of(remote, nodes.all().get(0), nodes.all().get(1))) {
            Observation request = Observation.start("request", registry);
            client.submit(1L)
                    .as(observations::submit)
                    .contextWrite(Context.of(ObservationThreadLocalAccessor.KEY, request))
                    .block(LIMIT);
            request.stop();

            MutableSpan command = child(child(spans.get(spans.size() - 1), "raft.submit"), "raft.command");
            assertThat(command.tag("node")).isIn("n1", "n2");
        }
    }

    private MutableSpan child(MutableSpan parent, String name) {
        return spans.stream()
                .filter(span -> parent.id().equals(span.parentId()) && name.equals(span.name()))
                .findFirst()
                .orElseThrow(() -> new AssertionError("No " + name + " below " + parent + " in " + spans));
    }
}
