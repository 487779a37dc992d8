package io.github.reactiveraft.system.embedded;

import static io.github.reactiveraft.system.embedded.SingleNode.LIMIT;
import static io.github.reactiveraft.system.embedded.SingleNode.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.reactiveraft.api.BlockingStateMachine;
import io.github.reactiveraft.api.Codec;
import io.github.reactiveraft.api.RaftException;
import io.github.reactiveraft.api.RaftNode;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.api.host.RaftHost;
import io.github.reactiveraft.core.RaftServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;
import reactor.util.retry.Retry;

/** What a second start may use of the first one. */
class StartAgainTest {

    @TempDir
    Path directory;

    private static ServerSocket busyPort() throws IOException {
        return new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    }

    /** Removes the obstacle after the second failure. */
    private static Retry twiceThen(Mono<?> remedy) {
        return Retry.max(2).doAfterRetryAsync(signal -> signal.totalRetries() == 1 ? remedy.then() : Mono.empty());
    }

    private static Mono<?> freeing(ServerSocket port) {
        return Mono.fromCallable(() -> {
            port.close();
            return true;
        });
    }

    private static void assertServes(RaftNode<String, String, String> node) {
        assertThat(await(node.submit("new"))).isEqualTo("new");
        node.close().block(LIMIT);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void retryOutlastsABusyPort(int workerCount) throws IOException {
        try (ServerSocket port = busyPort()) {
            assertServes(await(SingleNode.server(LastValue.ofText(), directory, 0)
                    .transport(SingleNode.transport(port.getLocalPort()).workers(workerCount))
                    .start()
                    .retryWhen(twiceThen(freeing(port)))));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void retryOutlastsALockedDirectory(boolean hasSchedulers) {
        RaftNode<String, String, String> owner = SingleNode.started(LastValue.ofText(), directory);
        RaftServer<String, String, String> server = SingleNode.server(LastValue.ofText(), directory, 0);
        Scheduler loop = Schedulers.newSingle("loop", true);
        Scheduler io = Schedulers.newBoundedElastic(1, 1_000, "io", 60, true);

        assertServes(await(
                (hasSchedulers ? server.schedulers(loop, io) : server).start().retryWhen(twiceThen(owner.close()))));

        loop.dispose();
        io.dispose();
    }

    @Test
    void retryOfAHostOutlastsABusyPortAndALockedDirectory() throws IOException {
        try (ServerSocket port = busyPort()) {
            RaftHost first = await(
                    SingleNode.host(directory, port.getLocalPort()).start().retryWhen(twiceThen(freeing(port))));
            RaftHost second = await(
                    SingleNode.host(directory, port.getLocalPort()).start().retryWhen(twiceThen(first.close())));

            second.admin()
                    .createGroup(GroupSpec.of("one", "text").withReplicas(1))
                    .block(LIMIT);

            assertThat(await(second.group("one", LastValue.ofText()).submit("new")))
                    .isEqualTo("new");
            second.close().block(LIMIT);
        }
    }

    @Test
    void machineThatHasAppliedACommandIsRefused() {
        LastValue<String> machine = LastValue.ofText();
        assertServes(SingleNode.started(machine, directory));

        assertThatThrownBy(() -> SingleNode.started(machine, directory))
                .isInstanceOf(RaftException.Fatal.class)
                .hasMessageContainingAll("state machine", "earlier node", "create a new instance");
    }

    @Test
    void machineThatHasOnlyRestoredASnapshotIsRefused() {
        RaftNode<String, String, String> first = SingleNode.started(LastValue.ofText(), directory);
        first.submit("old")
                .then(first.admin().takeSnapshot())
                .then(first.close())
                .block(LIMIT);
        LastValue<String> machine = LastValue.ofText();
        RaftNode<String, String, String> second = SingleNode.started(machine, directory);
        second.read("").then(second.close()).block(LIMIT);

        assertThatThrownBy(() -> SingleNode.started(machine, directory)).hasMessageContaining("earlier node");
    }

    @Test
    void machineServesOneNodeAtATimeAndAnotherIfItWasNotChanged() {
        LastValue<String> machine = LastValue.ofText();
        RaftNode<String, String, String> first = SingleNode.started(machine, directory.resolve("a"));

        assertThatThrownBy(() -> SingleNode.started(machine, directory.resolve("b")))
                .hasMessageContaining("in use by another node");

        first.close().block(LIMIT);
        assertServes(SingleNode.started(machine, directory.resolve("b")));
    }

    @Test
    void machineThatIsClearedAtEachStartServesOneNodeAfterAnother() {
        class Cleared extends LastValue<String> implements BlockingStateMachine<String, String, String> {
            Cleared() {
                super(Codec.utf8(), "");
            }

            @Override
            public void clear() {
                last = "";
            }
        }
        Cleared machine = new Cleared();

        assertServes(SingleNode.started(machine, directory));
        assertServes(SingleNode.started(machine, directory));
    }

    @Test
    void hostReportsAMachineThatItsKindReturnsTwice() {
        LastValue<String> machine = LastValue.ofText();
        RaftHost host = await(
                SingleNode.host(directory, 0).kind("shared", group -> machine).start());
        host.admin().createGroup(GroupSpec.of("one", "shared").withReplicas(1)).block(LIMIT);

        host.admin()
                .createGroup(GroupSpec.of("two", "shared").withReplicas(1))
                .onErrorComplete()
                .subscribe();

        await(Flux.interval(Duration.ofMillis(50))
                .filter(tick -> host.placement().toString().contains("in use by another node"))
                .next());
        host.close().block(LIMIT);
    }
}
