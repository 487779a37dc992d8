package io.github.reactiveraft.core.warmup.internal;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.LeaderChange;
import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftLimits;
import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.api.ReadMode;
import io.github.reactiveraft.api.StateMachine;
import io.github.reactiveraft.api.model.Bytes;
import io.github.reactiveraft.api.model.Membership;
import io.github.reactiveraft.api.model.Recovered;
import io.github.reactiveraft.api.model.Ticket;
import io.github.reactiveraft.api.spi.BatchItem;
import io.github.reactiveraft.api.spi.BatchOutcome;
import io.github.reactiveraft.api.spi.ClientGateway;
import io.github.reactiveraft.api.spi.StorageIdentity;
import io.github.reactiveraft.core.runtime.NodeParts;
import io.github.reactiveraft.core.runtime.StepObserver;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.group.MachineThreads;
import io.github.reactiveraft.core.runtime.internal.identity.ClusterOptions;
import io.github.reactiveraft.core.runtime.internal.identity.StoredBinding;
import io.github.reactiveraft.core.runtime.internal.leadership.LeaderPolicy;
import io.github.reactiveraft.core.runtime.internal.node.NodeHost;
import io.github.reactiveraft.core.storage.MemoryStorage;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.helpers.NOPLoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * A fail-over among three nodes in memory, so that the JVM loads and links the code for it (ADR 0036). Otherwise a
 * follower does that when it first leads, while clients wait. It runs in virtual time on the subscriber's thread, is
 * the same each time, logs nothing, and leaves only garbage.
 */
public final class FailOverWarmUp {

    /** Classes are loaded once in a JVM, so only the first subscriber runs it. */
    public static final Mono<Void> ONCE =
            Mono.<Void>fromRunnable(FailOverWarmUp::runOrWarn).cache();

    private static final Logger LOG = LoggerFactory.getLogger(FailOverWarmUp.class);
    private static final String NAME = "warm-up";
    private static final List<NodeId> NODES = List.of(NodeId.of("a"), NodeId.of("b"), NodeId.of("c"));
    /** Enough for all to know the leader, and for a few heartbeats. */
    private static final Duration CALM = Duration.ofMillis(300);

    private static final Duration LIMIT = Duration.ofSeconds(10);

    private final VirtualScheduler scheduler = new VirtualScheduler();
    private final MemoryNetwork network = new MemoryNetwork();
    private final RandomGenerator random = new SplittableRandom(1);

    private FailOverWarmUp() {}

    /** Catches a LinkageError, which Reactor would not signal: later nodes would wait for ever. */
    private static void runOrWarn() {
        try {
            failOver().toFuture().getNow(null);
        } catch (RuntimeException | LinkageError failure) {
            LOG.warn("The first fail-over may be slower, because the warm-up failed", failure);
        }
    }

    /** Emits the second leader when it has served a client. */
    static Mono<LeaderChange> failOver() {
        return Mono.defer(() -> new FailOverWarmUp().run());
    }

    private Mono<LeaderChange> run() {
        Mono<LeaderChange> script = Flux.fromIterable(NODES)
                .concatMap(this::start)
                .then(Mono.defer(() -> nextLeader(NODES.get(0), 0)))
                .delayUntil(first -> serve(follower(first)))
                .flatMap(first -> {
                    network.disconnect(first.leader().orElseThrow());
                    return nextLeader(follower(first), first.term());
                })
                .delayUntil(second -> serve(second.leader().orElseThrow()))
                .doOnTerminate(scheduler::stop);
        Mono<LeaderChange> timeOver = Mono.fromRunnable(() -> scheduler.runFor(LIMIT))
                .then(Mono.error(() -> new IllegalStateException("The fail-over did not end in " + LIMIT)));
        return Mono.firstWithSignal(script, timeOver);
    }

    private Mono<Void> start(NodeId node) {
        RaftSettings settings = RaftSettings.of(spec -> spec.cluster(NAME)
                .node(node.value())
                .members(NODES.stream().map(NodeId::value).toArray(String[]::new)));
        MemoryStorage storage = new MemoryStorage();
        Recovered recovered = storage.open(new StorageIdentity(
                NAME,
                settings.group(),
                node,
                new Membership(settings.members()),
                random.nextLong(1, Long.MAX_VALUE),
                RaftLimits.MOST_ENTRY_BYTES));
        NodeParts parts = new NodeParts(
                settings, network.transport(node), storage, scheduler, scheduler, scheduler, random, StepObserver.NONE);
        return new NodeHost<>(
                        parts,
                        recovered,
                        StoredBinding.read(parts, recovered, ClusterOptions.DEFAULTS),
                        new Echo(),
                        GroupContext.of(parts, MachineThreads.LOOP),
                        LeaderPolicy.DEFAULTS,
                        new NOPLoggerFactory())
                .start();
    }

    private Mono<LeaderChange> nextLeader(NodeId asked, long afterTerm) {
        return network.clients(asked)
                .leaders()
                .filter(change -> change.term() > afterTerm && change.leader().isPresent())
                .next();
    }

    private static NodeId follower(LeaderChange change) {
        return NODES.get((NODES.indexOf(change.leader().orElseThrow()) + 1) % NODES.size());
    }

    /** A session, a command and a read, and then both in batches. */
    private Mono<Void> serve(NodeId node) {
        ClientGateway gateway = network.clients(node);
        return Mono.delay(CALM, scheduler)
                .flatMap(calm -> gateway.openSession())
                .flatMap(session -> Flux.concat(
                                gateway.submit(new Ticket(session, 1, 0), Bytes.empty()),
                                gateway.read(Bytes.empty(), ReadMode.LINEARIZABLE),
                                inBatch(gateway, new Ticket(session, 2, 0)),
                                inBatch(gateway, null))
                        .then());
    }

    private static Mono<Bytes> inBatch(ClientGateway gateway, @Nullable Ticket ticket) {
        return gateway.batch(List.of(new BatchItem(ticket, Bytes.empty())))
                .flatMap(outcomes -> outcomes.get(0) instanceof BatchOutcome.Failed failed
                        ? Mono.error(failed.cause())
                        : Mono.empty());
    }

    private static final class Echo implements StateMachine<byte[], byte[], byte[]> {

        @Override
        public byte[] apply(byte[] command, ApplyContext<byte[]> context) {
            return command;
        }

        @Override
        public byte[] query(byte[] query) {
            return query;
        }

        @Override
        public Publisher<ByteBuffer> snapshot() {
            return Flux.empty();
        }

        @Override
        public Mono<Void> restore(Flux<ByteBuffer> chunks) {
            return chunks.then();
        }

        @Override
        public Codec<byte[]> commandCodec() {
            return Codec.bytes();
        }

        @Override
        public Codec<byte[]> queryCodec() {
            return Codec.bytes();
        }

        @Override
        public Codec<byte[]> resultCodec() {
            return Codec.bytes();
        }
    }
}
