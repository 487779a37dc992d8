package io.github.reactiveraft.test.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.api.BlockingStateMachine;
import io.github.reactiveraft.api.Chunks;
import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.RaftSettings;
import io.github.reactiveraft.api.SnapshotPolicy;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.api.host.RaftHost;
import io.github.reactiveraft.core.HostServer;
import io.github.reactiveraft.core.RaftServer;
import io.github.reactiveraft.core.storage.RaftStorage;
import io.github.reactiveraft.core.storage.StorageSettings;
import io.github.reactiveraft.processes.FreePorts;
import io.github.reactiveraft.test.Sum;
import io.github.reactiveraft.test.disk.Quiet;
import io.github.reactiveraft.transport.rsocket.RSocketRaftTransport;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The only member, with real files, is started with one release after the other. */
@ExtendWith(Quiet.class)
@Tag("slow")
class ReplayCheckTest {

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final int ON = 10_000;

    private final int hostPort = FreePorts.find(1).get(0);
    private final Path directory;
    private @Nullable RaftNode<Long, String, Long> running;
    private SnapshotPolicy policy = SnapshotPolicy.never();

    /** Ignores what is above 10, from a command version on. */
    private static class Strict extends Sum {

        private final int version;

        Strict(int version) {
            this.version = version;
        }

        @Override
        public int commandVersion() {
            return version;
        }

        @Override
        public Long apply(Long delta, ApplyContext<Long> context) {
            return super.apply(delta > 10 && context.commandVersion() >= version ? 0 : delta, context);
        }
    }

    private static final class BlockingStrict extends Strict implements BlockingStateMachine<Long, String, Long> {

        BlockingStrict() {
            super(1);
        }

        @Override
        public void clear() {
            sum = 0;
        }
    }

    ReplayCheckTest(@TempDir Path directory) {
        this.directory = directory;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void changedHandlerServesNothingAndTheFormerReleaseStillHasTheData(boolean blocks) {
        fill(new Sum());

        for (int attempt = 0; attempt < 2; attempt++) {
            RaftNode<Long, String, Long> node = start(blocks ? new BlockingStrict() : new Strict(1), ON);
            List<Object> served = new CopyOnWriteArrayList<>();
            Flux.<Object>merge(
                            node.watch(1).onErrorComplete(),
                            node.submit(1L).onErrorComplete(),
                            node.read("").onErrorComplete())
                    .subscribe(served::add);
            assertStops(node);
            assertThat(served).isEmpty();
        }

        assertThat(start(new Sum(), ON).read("").block(LIMIT)).isEqualTo(55);
    }

    @Test
    void replayThatIsNotCheckedYetTakesNoSnapshot() {
        fill(new Sum()).submitAll(Flux.just(1L).repeat(3_000)).blockLast(LIMIT);
        policy = new SnapshotPolicy(10, Long.MAX_VALUE, 0);
        AtomicBoolean isCaptured = new AtomicBoolean();
        Sum changed = new Strict(1) {
            @Override
            public Publisher<ByteBuffer> snapshot() {
                isCaptured.set(true);
                return super.snapshot();
            }
        };

        assertStops(start(changed, ON));

        assertThat(isCaptured).isFalse();
    }

    @Test
    void oneStartWithoutDigestsAcceptsTheNewState() {
        fill(new Sum());

        assertThat(start(new Strict(1), 0).read("").block(LIMIT)).isEqualTo(5);

        assertThat(start(new Strict(1), ON).read("").block(LIMIT)).isEqualTo(5);
        assertStops(start(new Sum(), ON));
    }

    @Test
    void snapshotOfTheFormerReleaseKeepsThePast() {
        fill(new Sum()).admin().takeSnapshot().block(LIMIT);

        assertThat(start(new Strict(1), ON).submit(50L).block(LIMIT)).isEqualTo(55);
    }

    @Test
    void commandVersionKeepsThePastAndIsInForceForTheFirstCommand() {
        fill(new Sum());

        assertThat(start(new Strict(2), ON).submit(50L).block(LIMIT)).isEqualTo(55);
    }

    @Test
    void digestMayBeAddedLater() {
        fill(new Sum() {
            @Override
            public long digest() {
                return 0;
            }
        });

        assertThat(start(new Sum(), ON).read("").block(LIMIT)).isEqualTo(55);
    }

    @Test
    void fixOfAnExceptionIsNotComparedWithTheHalfChangedState() {
        fill(new Sum());
        RaftNode<Long, String, Long> failing = start(
                new Sum() {
                    @Override
                    public Long apply(Long delta, ApplyContext<Long> context) {
                        Long result = super.apply(delta, context);
                        if (delta == 7) {
                            throw new IllegalStateException("half done");
                        }
                        return result;
                    }
                },
                ON);
        failing.submit(1L).block(LIMIT);
        failing.submit(7L).onErrorComplete().block(LIMIT);
        assertThatThrownBy(() -> failing.terminated().block(LIMIT)).hasMessageContaining("half done");

        Sum fixed = new Sum() {
            @Override
            public Long apply(Long delta, ApplyContext<Long> context) {
                return super.apply(delta == 7 ? 0 : delta, context);
            }
        };

        assertThat(start(fixed, ON).read("").block(LIMIT)).isEqualTo(56);
    }

    @Test
    void wrongSnapshotIsRepairedByAReplayOfTheWholeLog() throws IOException {
        Supplier<Sum> forgetful = () -> new Sum() {
            @Override
            public Publisher<ByteBuffer> snapshot() {
                return Chunks.of(Codec.int64().encode(1L));
            }
        };
        fill(forgetful.get()).admin().takeSnapshot().block(LIMIT);
        assertThatThrownBy(() -> start(forgetful.get(), ON).terminated().block(LIMIT))
                .hasMessageContaining("is not the one that was captured");

        try (DirectoryStream<Path> snapshots = Files.newDirectoryStream(directory, "*.snap")) {
            for (Path snapshot : snapshots) {
                Files.delete(snapshot);
            }
        }

        assertThat(start(new Sum(), ON).read("").block(LIMIT)).isEqualTo(55);
    }

    @Test
    void correctedRestoreStartsFromTheSameSnapshot() {
        RaftNode<Long, String, Long> node = fill(new Sum());
        node.admin().takeSnapshot().block(LIMIT);
        node.submit(1L).block(LIMIT);
        Sum forgetful = new Sum() {
            @Override
            public Mono<Void> restore(Flux<ByteBuffer> chunks) {
                return chunks.then();
            }
        };
        assertThatThrownBy(() -> start(forgetful, ON).terminated().block(LIMIT))
                .hasMessageContaining("is not the one that was captured");

        assertThat(start(new Sum(), ON).read("").block(LIMIT)).isEqualTo(56);
    }

    @Test
    void hostChecksTheReplayOfItsGroups() {
        onHost(
                Sum::new,
                ON,
                host -> host.admin()
                        .createGroup(GroupSpec.of("g", "sum").withReplicas(1))
                        .then(host.group("g", new Sum()).submit(50L)));
        Function<RaftHost, Mono<Long>> read = host -> host.group("g", new Sum()).read("");

        assertThatThrownBy(() -> onHost(
                        () -> new Strict(1),
                        ON,
                        host -> host.replicas()
                                .filter(replica -> replica.kind().equals("sum"))
                                .next()
                                .flatMap(replica -> replica.node().terminated())))
                .hasMessageContaining("the replay of its log");

        assertThat(onHost(Sum::new, ON, read)).isEqualTo(50);
        assertThat(onHost(() -> new Strict(1), 0, read)).isZero();
        assertThat(onHost(() -> new Strict(1), ON, read)).isZero();
    }

    private <T> @Nullable T onHost(Supplier<Sum> release, int digestEntryCount, Function<RaftHost, Mono<T>> use) {
        Mono<RaftHost> host = HostServer.of(RaftSettings.of(
                        spec -> spec.cluster("c").node("h1").members("h1").digests(digestEntryCount)))
                .kind("sum", group -> release.get())
                .transport(RSocketRaftTransport.listening("127.0.0.1:" + hostPort))
                .directory(directory)
                .warmUp(false)
                .start();
        return Mono.usingWhen(host, use, RaftHost::close).block(LIMIT);
    }

    private static void assertStops(RaftNode<?, ?, ?> node) {
        assertThatThrownBy(() -> node.terminated().block(Duration.ofSeconds(15)))
                .isInstanceOf(RaftException.Fatal.class)
                .hasMessageContainingAll("the replay of its log", "ran here last", "feature", "divergence.md");
    }

    private RaftNode<Long, String, Long> fill(Sum machine) {
        RaftNode<Long, String, Long> node = start(machine, ON);
        node.submit(5L).then(node.submit(50L)).block(LIMIT);
        return node;
    }

    private RaftNode<Long, String, Long> start(Sum machine, int digestEntryCount) {
        stop();
        RaftSettings settings = RaftSettings.of(spec ->
                spec.cluster("c").node("n1").members("n1").snapshots(policy).digests(digestEntryCount));
        running = Objects.requireNonNull(RaftServer.of(machine, settings)
                .transport(RSocketRaftTransport.listening("127.0.0.1:0"))
                .storage(RaftStorage.in(directory)
                        .with(new StorageSettings(4_096))
                        .log())
                .warmUp(false)
                .start()
                .block(LIMIT));
        return running;
    }

    @AfterEach
    void stop() {
        if (running != null) {
            running.close().block(LIMIT);
        }
    }
}
