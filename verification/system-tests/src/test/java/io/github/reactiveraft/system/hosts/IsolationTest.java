package io.github.reactiveraft.system.hosts;

import static io.github.reactiveraft.system.hosts.LocalHosts.await;
import static io.github.reactiveraft.system.hosts.LocalHosts.until;
import static io.github.reactiveraft.system.hosts.LocalHosts.value;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.ApplyContext;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.host.GroupSpec;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Flux;
import reactor.test.StepVerifier;

/** A group that misbehaves, beside one that does not. */
class IsolationTest {
    private final AtomicBoolean isBroken = new AtomicBoolean(true);

    private LocalHosts start(Path root, Runnable inApply) {
        LocalHosts hosts = new LocalHosts(
                root,
                server -> server.threads(2, 2).memory(1 << 20).kind("bad", group -> new SumMachine() {
                    @Override
                    public Long apply(Long delta, ApplyContext<Long> context) {
                        inApply.run();
                        return super.apply(delta, context);
                    }
                }));
        await(hosts.admin
                .createGroup(GroupSpec.of("good", "sum"))
                .and(hosts.admin.createGroup(GroupSpec.of("bad", "bad").withHosts("h1"))));
        return hosts;
    }

    private static void awaitProblem(LocalHosts hosts, String text) {
        until(() -> hosts.host(2).placement().problems().stream()
                .anyMatch(problem -> problem.startsWith("Group bad on h1") && problem.contains(text)));
    }

    @Test
    void failedGroupIsReportedAndCanBeRestarted(@TempDir Path root) {
        try (LocalHosts hosts = start(root, () -> {
            if (isBroken.get()) {
                throw new IllegalStateException("out of order");
            }
        })) {
            CompletableFuture<Long> result = hosts.group("bad").submit(3L).toFuture();
            awaitProblem(hosts, "out of order");
            assertThat(value(hosts.group("good").submit(1L))).isEqualTo(1);
            until(() -> hosts.host(1).health().isReady());

            isBroken.set(false);
            await(hosts.admin.restartGroup("bad"));

            assertThat(result).succeedsWithin(LocalHosts.TIMEOUT).isEqualTo(3L);
        }
    }

    @Test
    @SuppressWarnings("unchecked")
    void groupThatNeverReturnsTakesOneThreadAndItsShareOfMemory(@TempDir Path root) {
        try (LocalHosts hosts = start(root, () -> {
            while (isBroken.get()) {
                // BlockHound would end any other way of waiting with an error.
            }
        })) {
            try {
                RaftNode<Long, Long, Long> bad = (RaftNode<Long, Long, Long>)
                        hosts.host(1).replica("bad").orElseThrow().node();
                CompletableFuture<Long> result = bad.submit(3L).toFuture();
                awaitProblem(hosts, "blocks");
                StepVerifier.create(Flux.range(0, 1_000).flatMap(i -> bad.submit(0L), 1_000))
                        .expectError(RaftException.Overloaded.class)
                        .verify(LocalHosts.TIMEOUT);

                hosts.stop(3);

                assertThat(value(hosts.group("good").submit(1L))).isEqualTo(1);
                assertThat(result).isNotDone();
            } finally {
                isBroken.set(false);
            }
        }
    }

    @Test
    void factoryThatBlocksStallsNoLogOfAnotherGroup(@TempDir Path root) {
        CompletableFuture<Boolean> entered = new CompletableFuture<>();
        CompletableFuture<SumMachine> machine = new CompletableFuture<>();
        // With one thread in each pool, the factory would take all of a pool that it shared.
        try (LocalHosts hosts = new LocalHosts(
                root,
                server -> server.threads(1, 1).kind("slow", group -> {
                    entered.complete(true);
                    return machine.join();
                }))) {
            try {
                await(hosts.admin.createGroup(GroupSpec.of("good", "sum").withHosts("h1")));
                CompletableFuture<?> created = hosts.admin
                        .createGroup(GroupSpec.of("slow", "slow").withHosts("h1"))
                        .toFuture();
                assertThat(entered).succeedsWithin(LocalHosts.TIMEOUT);

                assertThat(value(hosts.group("good").submit(1L))).isEqualTo(1);

                assertThat(created).isNotDone();
                machine.complete(new SumMachine());
                assertThat(created).succeedsWithin(LocalHosts.TIMEOUT);
            } finally {
                machine.complete(new SumMachine());
            }
        }
    }
}
