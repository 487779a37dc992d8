package io.github.reactiveraft.core.runtime;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.RaftLimits;
import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.api.SnapshotPolicy;
import io.github.reactiveraft.api.model.SnapshotMeta;
import io.github.reactiveraft.api.spi.LocalNode;
import io.github.reactiveraft.api.spi.NodeTime;
import io.github.reactiveraft.api.spi.RaftPeer;
import io.github.reactiveraft.api.spi.RaftTransport;
import io.github.reactiveraft.api.spi.RequestHandler;
import io.github.reactiveraft.core.protocol.RaftView;
import io.github.reactiveraft.core.runtime.internal.files.MachineFiles;
import io.github.reactiveraft.core.runtime.internal.group.FailingTasks;
import io.github.reactiveraft.core.runtime.internal.group.GroupContext;
import io.github.reactiveraft.core.runtime.internal.group.GroupHost;
import io.github.reactiveraft.core.runtime.internal.group.GroupStorage;
import io.github.reactiveraft.core.runtime.internal.group.HeapAccount;
import io.github.reactiveraft.core.runtime.internal.group.MachineThreads;
import io.github.reactiveraft.core.runtime.internal.group.MachineUse;
import io.github.reactiveraft.core.runtime.internal.group.OneWayPeers;
import io.github.reactiveraft.core.runtime.internal.group.ProcessHeap;
import io.github.reactiveraft.core.runtime.internal.group.QueueTime;
import io.github.reactiveraft.core.runtime.internal.group.SpeedMeter;
import io.github.reactiveraft.core.runtime.internal.leadership.LeaderPolicy;
import io.github.reactiveraft.core.runtime.internal.leadership.Succession;
import io.github.reactiveraft.core.runtime.internal.log.LogCache;
import io.github.reactiveraft.core.runtime.internal.loop.Throttle;
import io.github.reactiveraft.core.runtime.internal.peer.PeerClient;
import io.github.reactiveraft.core.runtime.internal.peer.PeerClients;
import io.github.reactiveraft.core.runtime.internal.state.SnapshotCatalog;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import reactor.test.StepVerifier;
import reactor.test.scheduler.VirtualTimeScheduler;

/** What n1 of three is plugged into, all in the test's hand: virtual time, a scheduler for files, two peers. */
public final class Bench {

    /** How long, in real time, a {@link #script} waits for a signal that does not come. */
    public static final Duration TIMEOUT = Duration.ofSeconds(10);

    public final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
    public final CountingScheduler loop = new CountingScheduler(clock);
    public final ManualScheduler io = new ManualScheduler();
    public final HookedStorage storage = new HookedStorage();
    public final ScriptedPeer n2 = new ScriptedPeer(Words.N2);
    public final ScriptedPeer n3 = new ScriptedPeer(Words.N3);
    public RaftLimits limits = RaftLimits.defaults();
    public SnapshotPolicy policy = SnapshotPolicy.defaults();
    public Duration maxQueueTime = Duration.ZERO;
    public boolean carriesMessages;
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

    public final SpeedMeter speed = new SpeedMeter(time);
    public final Succession succession = new Succession(time, LeaderPolicy.DEFAULTS);

    public NodeParts parts() {
        return new NodeParts(group().settings(), transport(), storage, loop, io, time, random, observer);
    }

    public GroupContext group() {
        RaftSettings settings = Words.settings(
                spec -> spec.limits(limits).snapshots(policy).digests(digestEntryCount), "n1", "n1", "n2", "n3");
        return new GroupContext(
                settings,
                loop,
                time,
                random,
                observer,
                MachineThreads.LOOP,
                new MachineFiles(),
                GroupHost.ALONE,
                new MachineUse(),
                Schedulers.immediate(),
                new FailingTasks("n1", time),
                new OneWayPeers(),
                new HeapAccount(ProcessHeap.simulated()),
                new QueueTime(time::nanos, maxQueueTime),
                speed);
    }

    public GroupStorage groupStorage() {
        return new GroupStorage(storage, io);
    }

    public RaftTransport transport() {
        return new Peers(List.of(n2, n3), carriesMessages);
    }

    public LogCache logCache(int maxBytes) {
        return new LogCache(group(), groupStorage(), maxBytes);
    }

    public SnapshotCatalog catalog(@Nullable SnapshotMeta newest) {
        return new SnapshotCatalog(group(), groupStorage(), newest, throttle());
    }

    public PeerClient peer(NodeId id) {
        return new PeerClient(group(), transport(), id, verdict -> {});
    }

    /** The client of a peer that is none of the scripted ones. */
    public PeerClient peer(RaftPeer other) {
        return new PeerClient(group(), new Peers(List.of(other), carriesMessages), other.id(), verdict -> {});
    }

    public List<PeerClient> peers() {
        return List.of(peer(Words.N2), peer(Words.N3));
    }

    /** The same two, as long as these views name them. */
    public PeerClients clients(Supplier<RaftView> views) {
        return new PeerClients(group(), transport(), views, verdict -> {}, null);
    }

    /** A script for a flow, in the virtual time of this bench. That time ends with the script. */
    public <T> StepVerifier.Step<T> script(Supplier<? extends Publisher<? extends T>> flow) {
        return StepVerifier.<T>withVirtualTime(flow, () -> clock, Long.MAX_VALUE)
                .expectSubscription();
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

    private record Peers(List<RaftPeer> peers, boolean carriesMessages) implements RaftTransport {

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
        return new Throttle(group(), groupStorage(), () -> appliedBytes);
    }
}
