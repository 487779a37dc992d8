package io.github.reactiveraft.release;

import static io.github.reactiveraft.release.BankClients.value;
import static io.github.reactiveraft.release.NodeProcesses.COUNT;
import static io.github.reactiveraft.release.NodeProcesses.SOON;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.reactiveraft.api.NodeId;
import io.github.reactiveraft.api.host.GroupSpec;
import io.github.reactiveraft.api.host.HostClient;
import io.github.reactiveraft.tables.ServiceMessage;
import io.github.reactiveraft.transport.rsocket.RSocketRaftClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Real hosts of a release, with a {@link Bank} in each of several groups, are replaced by the present code. */
@Tag("sweep")
class HostUpgradeIT {

    private static final String PRESENT = Release.CLASS_PATH;

    /** Hosts of release 0.3 cannot keep rows in RocksDB. */
    private static final String[] HOSTING = {"--hosting", "true", "--store", "heap"};

    private static final String[] HELD = {"--hosting", "true", "--store", "heap", "--max-feature-level", "1"};

    private static final String[] HELD_AT_TWO = {"--hosting", "true", "--store", "heap", "--max-feature-level", "2"};

    private static final String[] HELD_AT_THREE = {"--hosting", "true", "--store", "heap", "--max-feature-level", "3"};

    private final List<BankClients> groups = new ArrayList<>();
    private final AtomicBoolean isOver = new AtomicBoolean();

    private String released = "";

    @SuppressWarnings("NullAway.Init")
    private NodeProcesses hosts;

    @SuppressWarnings("NullAway.Init")
    private HostClient client;

    private void start(Release release, Path directory) throws IOException {
        hosts = new NodeProcesses(directory, BankNode.class.getName());
        released = Release.classPathWith(release.build(directory));
        hosts.startAll(released, HOSTING);
        IntStream.range(0, COUNT).forEach(hosts::awaitReady);
        client = value(RSocketRaftClient.ofHosts("bank")
                .seeds(hosts.seeds())
                .timeout(SOON)
                .connectToHosts());
        for (String name : List.of("north", "east", "south", "west")) {
            client.admin().createGroup(GroupSpec.of(name, "bank")).block(SOON);
            groups.add(new BankClients(directory, () -> client.group(name, ServiceMessage.codecs())));
        }
        client.admin().awaitBalance().blockLast(SOON);
        client.admin().pauseBalancing().block(SOON);
    }

    @AfterEach
    void stop() {
        hosts.close();
        if (client != null) {
            client.close().block(SOON);
        }
    }

    @Test
    void lastReleaseAndThisOneReplayTheJournalsOfEachOther(@TempDir Path directory) throws IOException {
        start(Release.V0_6, directory);

        assertJournalsAreReplayedBothWays(directory, HOSTING);
    }

    @Test
    void release05AndThisOneReplayTheJournalsOfEachOther(@TempDir Path directory) throws IOException {
        start(Release.V0_5, directory);

        assertJournalsAreReplayedBothWays(directory, HELD_AT_THREE);
    }

    private void assertJournalsAreReplayedBothWays(Path directory, String... options) throws IOException {
        for (String next : List.of(PRESENT, released)) {
            Flux.fromIterable(groups)
                    .flatMap(group -> group.payment().repeat(200))
                    .blockLast(SOON);
            IntStream.range(0, COUNT).forEach(host -> hosts.process(host).close());
            try (Stream<Path> files = Files.walk(directory)) {
                assertThat(files).anyMatch(file -> file.endsWith("needs-journal"));
            }
            hosts.startAll(next, options);
            IntStream.range(0, COUNT).forEach(hosts::awaitReady);
            groups.forEach(BankClients::pay);
        }

        groups.forEach(BankClients::assertNothingIsLostDoubledOrChanged);
    }

    /** Both have the same feature level, so no setting has to keep the way back open. */
    @Test
    void hostsOfTheLastReleaseAreUpgradedAndRolledBack(@TempDir Path directory) throws IOException {
        start(Release.V0_6, directory);
        groups.forEach(group -> group.awaitCommandVersion(4));
        CompletableFuture<Void> load = startLoad();

        replace(0, PRESENT, HOSTING);
        kill(1);
        replace(1, PRESENT, HOSTING);
        replace(2, PRESENT, HOSTING);
        takeSnapshots(1);
        IntStream.range(0, COUNT).forEach(host -> replace(host, released, HOSTING));
        hosts.roll(PRESENT, HOSTING);
        assertEveryHostLeadsEveryGroup();

        finish(load);
    }

    @Test
    void hostsOfRelease05AreUpgradedRolledBackAndSwitched(@TempDir Path directory) throws IOException {
        start(Release.V0_5, directory);
        CompletableFuture<Void> load = startLoad();

        replace(0, PRESENT, HELD_AT_THREE);
        kill(1);
        replace(1, PRESENT, HELD_AT_THREE);
        replace(2, PRESENT, HELD_AT_THREE);
        takeSnapshots(1);
        IntStream.range(0, COUNT).forEach(host -> replace(host, released, HOSTING));
        hosts.roll(PRESENT, HOSTING);
        groups.forEach(group -> group.awaitCommandVersion(4));
        assertEveryHostLeadsEveryGroup();

        finish(load);
    }

    @Test
    void hostsOfRelease04AreUpgradedAndRolledBack(@TempDir Path directory) throws IOException {
        start(Release.V0_4, directory);
        CompletableFuture<Void> load = startLoad();

        replace(0, PRESENT, HOSTING);
        kill(1);
        replace(1, PRESENT, HOSTING);
        replace(2, PRESENT, HELD_AT_TWO);
        takeSnapshots(1);
        replace(1, released, HOSTING);
        hosts.roll(PRESENT, HOSTING);
        assertEveryHostLeadsEveryGroup();

        finish(load);
    }

    @Test
    void everyCommandCountsOnceThroughUpgradeKillRollbackAndSwitch(@TempDir Path directory) throws IOException {
        start(Release.V0_3, directory);
        CompletableFuture<Void> load = startLoad();
        assertEveryHostLeadsEveryGroup();

        replace(0, PRESENT, HELD);
        kill(1);
        replace(1, PRESENT, HELD);
        takeSnapshots(2);
        replace(2, PRESENT, HELD);

        // From here on, only the setting holds the switch.
        takeSnapshots(2);
        replace(2, released, HOSTING);
        replace(2, PRESENT, HELD);
        assertThat(groups)
                .allMatch(group -> value(group.admin().commandVersions()).inForce() == 1, "is held");

        hosts.roll(PRESENT, HOSTING);
        groups.forEach(BankClients::awaitSwitch);
        assertEveryHostLeadsEveryGroup();

        finish(load);
    }

    private CompletableFuture<Void> startLoad() {
        return Flux.fromIterable(groups)
                .flatMap(group -> group.payment()
                        .delayElement(Duration.ofMillis(100), Schedulers.single())
                        .repeat(() -> !isOver.get()))
                .then()
                .toFuture();
    }

    private void finish(CompletableFuture<Void> load) {
        isOver.set(true);
        Mono.fromFuture(load).block(SOON);
        groups.forEach(BankClients::assertNothingIsLostDoubledOrChanged);
    }

    /** Kills a host like {@code kill -9} while it leads every group. */
    private void kill(int host) {
        assertLeadsEveryGroup(host);
        hosts.process(host).close();
    }

    /** Every group must serve both without the host and with its replacement. */
    private void replace(int host, String classPath, String... options) {
        hosts.stop(host);
        groups.forEach(BankClients::pay);
        hosts.start(host, classPath, options);
        hosts.awaitReady(host);
        assertEveryHostLeadsEveryGroup();
    }

    /** Otherwise, two hosts of one release could serve without the third. */
    private void assertEveryHostLeadsEveryGroup() {
        IntStream.range(0, COUNT).forEach(this::assertLeadsEveryGroup);
    }

    private void assertLeadsEveryGroup(int host) {
        for (BankClients group : groups) {
            value(group.admin().transferLeadership(NodeId.of("n" + host)));
            assertThat(group.pay()).as("a payment with n%d as the leader", host).isOne();
        }
    }

    private void takeSnapshots(int host) {
        groups.forEach(group -> value(group.admin().takeSnapshot(NodeId.of("n" + host))));
    }
}
