package io.github.reactiveraft.core.runtime;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftLimits;
import io.github.reactiveraft.api.SnapshotPolicy;
import io.github.reactiveraft.api.spi.LocalNode;
import io.github.reactiveraft.api.spi.NodeTime;
import io.github.reactiveraft.api.spi.RaftPeer;
import io.github.reactiveraft.api.spi.RaftTransport;
import io.github.reactiveraft.api.spi.RequestHandler;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.log.LogCache;
import io.github.reactiveraft.core.runtime.loop.Throttle;
import io.github.reactiveraft.core.runtime.peer.PeerClient;
import io.github.reactiveraft.core.runtime.peer.PeerClients;
import io.github.reactiveraft.core.runtime.peer.RequestSize;
import io.github.reactiveraft.core.runtime.role.ReplicationCursor;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import reactor.core.publisher.Mono;
import reactor.test.scheduler.VirtualTimeScheduler;

/** What n1 of three is plugged into, all in the test's hand: virtual time, a lane for files, two peers. */
public final class Bench {

    public final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
    public final CountedLane loop = new CountedLane(clock);
    public final HandLane io = new HandLane();
    public final HookedStorage storage = new HookedStorage();
    public final ScriptedPeer n2 = new ScriptedPeer(Words.N2);
    public final ScriptedPeer n3 = new ScriptedPeer(Words.N3);
    public RaftLimits limits = RaftLimits.defaults();
    public SnapshotPolicy policy = SnapshotPolicy.defaults();
    public int digestEntryCount;
    public long appliedBytes;
    public RandomGenerator random = new SplittableRandom(42);
    public StepObserver observer = StepObserver.NONE;
    private Duration stoodStill = Duration.ZERO;

    public final NodeTime time = new NodeTime() {
        @Override
        public long nanos() {
            return clock.now(TimeUnit.NANOSECONDS) + stoodStill.toNanos();
        }

        @Override
        public long wallMillis() {
            return clock.now(TimeUnit.MILLISECONDS) + stoodStill.toMillis();
        }
    };

    public NodeParts parts() {
        return parts(n2, n3);
    }

    private NodeParts parts(RaftPeer... peers) {
        return new NodeParts(
                Words.settings(
                        spec -> spec.limits(limits).snapshots(policy).digests(digestEntryCount),
                        "n1",
                        "n1",
                        "n2",
                        "n3"),
                new Peers(List.of(peers)),
                storage,
                loop,
                io,
                time,
                random,
                observer);
    }

    public PeerClient peer(NodeId id) {
        return new PeerClient(parts(), id, verdict -> {});
    }

    /** The client of a peer that is none of the scripted ones. */
    public PeerClient peer(RaftPeer other) {
        return new PeerClient(parts(other), other.id(), verdict -> {});
    }

    public List<PeerClient> peers() {
        return List.of(peer(Words.N2), peer(Words.N3));
    }

    /** The same two, as long as these views name them. */
    public PeerClients clients(Supplier<RaftView> views) {
        return new PeerClients(parts(), views, verdict -> {}, null);
    }

    /** A cursor in front of so much of a log. */
    public ReplicationCursor cursor(LogCache tail, RaftView view) {
        NodeParts parts = parts();
        RequestSize size = new RequestSize(
                limits.batchBytes(), limits.windowCount(), parts.settings().timing(), time);
        return new ReplicationCursor(limits, size, tail, view);
    }

    public void pass(Duration duration) {
        clock.advanceTimeBy(duration);
    }

    public void passMillis(long millis) {
        pass(Duration.ofMillis(millis));
    }

    /** Time passes in which nothing runs here, so that whatever is due by the clock comes late. */
    public void standStill(long millis) {
        stoodStill = stoodStill.plusMillis(millis);
    }

    private record Peers(List<RaftPeer> peers) implements RaftTransport {

        @Override
        public Mono<Void> start(LocalNode local, RequestHandler handler) {
            return Mono.empty();
        }

        @Override
        public String address() {
            return "address-of-n1";
        }

        @Override
        public RaftPeer peer(NodeId id) {
            return peers.stream()
                    .filter(peer -> peer.id().equals(id))
                    .findFirst()
                    .orElseThrow();
        }

        @Override
        public Mono<Void> stop() {
            return Mono.empty();
        }
    }

    /** A throttle that sees {@link #appliedBytes}. */
    public Throttle throttle() {
        return new Throttle(parts(), () -> appliedBytes);
    }
}
